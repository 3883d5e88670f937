//! Panics, hangs and data races of Go: the program's own frames are quoted.

use super::{run, trace};

/// The output and the observations of a test that prints this.
fn told(output: &str) -> (String, String) {
    let cluster = trace("1 L 1 1 1 1; 2 F 1 1 1 1; 3 F 1 1 1 1");
    let run = run(&format!("=== RUN   TestIt\n{cluster}\n{output}"));
    let (failure, ending) = (run.failure.expect("a failure"), run.ending.expect("an ending"));
    (failure.output.join("\n"), ending.observations.join("\n"))
}

/// A goroutine with these functions and files.
fn stack(header: &str, frames: &[(&str, &str)]) -> String {
    let frame = |(function, file): &(&str, &str)| format!("{function}\n\t/home/a b/src/{file} +0x1d\n");
    let frames: String = frames.iter().map(frame).collect();
    format!(
        "goroutine {header}:\n{frames}created by 6.5840/raft1.Make in goroutine 1\n\t/src/raft.go:9 +0x2\n\n"
    )
}

const OF_NETWORK: (&str, &str) = (
    "6.5840/labrpc.(*Network).processReq(0xc0, {0x1, 0x2})",
    "labrpc/labrpc.go:240",
);

#[test]
fn a_hang_names_who_waits_for_the_lock_and_who_may_hold_it() {
    let locks = [
        ("sync.runtime_SemacquireMutex(0x0?, 0x0?)", "runtime/sema.go:77"),
        ("sync.(*Mutex).lockSlow(0xc000120000)", "sync/mutex.go:171"),
        ("6.5840/raft1.(*Raft).GetState(0xc000120000)", "raft1/raft.go:61"),
        ("6.5840/raft1.(*Test).one(0xc0)", "raft1/test.go:30"),
    ];
    let sends = stack(
        "9 [chan send, 9 minutes]",
        &[("6.5840/raft1.(*Raft).apply(...)", "raft1/apply.go:12")],
    );
    for state in ["semacquire, 9 minutes", "sync.Mutex.Lock"] {
        let (output, observations) = told(&format!(
            "panic: test timed out after 10m0s\n\n{}{}{}{sends}exit status 2\nFAIL\t6.5840/raft1\t600s",
            stack(
                "5 [running]",
                &[("testing.(*M).startAlarm.func1()", "testing/testing.go:2036")]
            ),
            stack("6 [select]", &[OF_NETWORK]).repeat(3000),
            stack(&format!("7 gp=0xc0 m=nil [{state}]"), &locks).repeat(40),
        ));
        assert!(
            output.lines().count() < 12 && !output.contains("labrpc"),
            "{output}"
        );
        assert!(output.contains(
            "(and 39 more like it)\n6.5840/raft1.(*Raft).GetState()\n    /home/a b/src/raft1/raft.go:61"
        ));
        assert!(observations.starts_with(
            "40 goroutines wait for the lock at 0xc000120000 in `(*Raft).GetState` (raft.go:61)."
        ));
        assert!(
            observations
                .contains("One goroutine waits to send on a channel in `(*Raft).apply` (apply.go:12).")
        );
    }
}

#[test]
fn a_panic_is_named_by_its_first_own_frame_and_is_not_about_applying() {
    let frames = [
        ("panic({0x5c, 0xc0})", "runtime/panic.go:884"),
        (
            "_/home/src/raft.(*Raft).AppendEntries(0xc0, 0xc1)",
            "raft/raft.go:212",
        ),
        (
            "reflect.Value.call({0x1?, 0x2?}, {0x5f, 0x4})",
            "reflect/value.go:584",
        ),
        OF_NETWORK,
    ];
    let sleeps = stack(
        "8 [sleep]",
        &[("_/home/src/raft.(*Raft).ticker(0xc0)", "raft/raft.go:300")],
    );
    let (output, observations) = told(&format!(
        "panic: index out of range\n\n{}{sleeps}",
        stack("7 [running]", &frames)
    ));
    assert!(
        output.contains("raft.go:212") && !output.contains("ticker") && !output.contains("reflect"),
        "{output}"
    );
    assert!(observations.starts_with("The program crashed in `(*Raft).AppendEntries` (raft.go:212)."));
    assert!(!observations.contains("applied"));
    // Without frames of its own, those of its tests are quoted.
    assert!(
        told(&format!("panic: x\n{}", stack("7 [running]", &[OF_NETWORK])))
            .0
            .contains("labrpc.go:240")
    );
}

#[test]
fn data_races_and_debug_prints_do_not_hide_why_the_test_failed() {
    let race = "==================
WARNING: DATA RACE
Write at 0x00c000124 by goroutine 12:
  lab.(*Raft).send()
      /src/raft.go:40 +0x4c

Previous read at 0x00c000124 by main goroutine:
  lab.(*Raft).tick()
      /src/raft.go:70 +0x8

Goroutine 12 (running) created at:
  lab.Make()
      /src/raft.go:9 +0x1
==================
";
    let end = "    raft_test.go:9: no agreement\n    testing.go:1319: race detected during execution of test\n--- FAIL: TestIt (9s)";
    let later = trace("1 L 1 1 1 11; 2 F 1 1 1 11");
    let (output, observations) = told(&format!(
        "{}{}{later}\n{end}",
        race.repeat(30),
        "S1 sends\n".repeat(99)
    ));
    assert!(output.ends_with(end) && output.lines().count() < 15, "{output}");
    assert!(
        observations.starts_with(
            "Go found a data race in `(*Raft).send` (raft.go:40) and `(*Raft).tick` (raft.go:70)."
        )
    );
    assert!(observations.contains("A majority has entry 2"), "{observations}");
    let crash = stack("7 [running]", &[("lab.(*Raft).send(0xc0)", "raft.go:41")]);
    assert!(
        told(&format!("{race}panic: x\n{crash}"))
            .1
            .starts_with("The program crashed in")
    );
    let (output, _) = told(&format!(
        "Fatal: no leader\n{}panic: later",
        "S1 sends\n".repeat(99)
    ));
    assert!(output.ends_with("…\npanic: later"), "{output}");
}
