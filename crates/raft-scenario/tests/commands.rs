//! Commands of an operator and of clients: what the parser accepts, refuses and prints.

use raft_scenario::Scenario;

/// The error message for a command.
fn refusal(line: &str) -> String {
    let error = Scenario::parse(&format!("raft 1\nservers 3\nclients 1\n{line}\n")).expect_err(line);
    error.to_string().replace("line 4, ", "")
}

/// The canonical form of a command.
fn printed(command: &str) -> String {
    let scenario = Scenario::default();
    let printed = scenario
        .parse_command(command)
        .unwrap_or_else(|error| panic!("{error}"))
        .to_string();
    assert_eq!(scenario.parse_command(&printed), scenario.parse_command(command));
    printed
}

#[test]
fn servers_are_wiped_and_recovered_by_name_and_only_with_raft() {
    let servers = "expected a server (S1 to S3)";
    assert_eq!(
        refusal("@0ms wipe"),
        format!("column 10: found nothing, {servers}")
    );
    assert_eq!(
        refusal("@0ms recover C1"),
        format!("column 14: found \"C1\", {servers}")
    );
    assert_eq!(
        refusal("@0ms recover S1 S1"),
        "column 17: found \"S1\", expected each name only once"
    );
    for command in ["wipe", "recover"] {
        assert_eq!(printed(&format!("{command}  S2 S1")), format!("{command} S2 S1"));
        let text = format!("raft 1\nprotocol two-phase-commit\n@0ms {command} S1");
        let error = Scenario::parse(&text).expect_err(command).to_string();
        assert!(error.ends_with("this exists only in protocol raft"), "{error}");
    }
}

#[test]
fn a_command_can_name_the_leader_where_a_leader_can_be() {
    for command in [
        "crash leader S2",
        "stall leader 2000ms",
        "timeout leader",
        "partition leader C1 | S1 S2",
        "transfer leader->S2",
        "remove leader via S1",
        "drop AppendEntries S2->leader",
        "C1 put x=1 via leader",
        "set fsync leader 400ms",
        "set latency leader->S2 5ms",
    ] {
        assert_eq!(printed(command), command);
    }
    assert_eq!(printed("cut Leader -> s2"), "cut leader->S2");
    let early = "expected a server (S1 to S3): only a command with a time can name the leader";
    for (line, column) in [
        ("set fsync leader 5ms", 11),
        ("set loss leader->S1 5%", 10),
        ("expect term 1 on leader", 18),
        ("@0ms say \"x\" while leader leader", 27),
    ] {
        assert_eq!(
            refusal(line),
            format!("column {column}: found \"leader\", {early}")
        );
    }
    for (command, why) in [
        ("restart", "whoever leads is already running"),
        ("power-on", "whoever leads is already running"),
        ("resume", "whoever leads is already running"),
    ] {
        let error = refusal(&format!("@0ms {command} leader"));
        assert!(
            error.ends_with(&format!("expected a server (S1 to S3): {why}")),
            "{error}"
        );
    }
    assert_eq!(
        refusal("@0ms stall laeder 5ms"),
        "column 12: found \"laeder\", expected a server or leader; did you mean \"leader\"?"
    );
    assert_eq!(
        refusal("@0ms cut leader->leader"),
        "column 18: found \"leader\", expected a receiver other than leader"
    );
    assert!(refusal("@0ms crash leader..S3").contains("found \"leader\""));
}

#[test]
fn a_disk_or_link_can_sometimes_be_slow() {
    for command in [
        "set fsync 1ms..3ms sometimes 2000ms..5000ms 0.1%",
        "set write S1 5ms sometimes 100ms 1%",
        "set latency S1->S2 5ms sometimes 100ms..200ms 0%",
    ] {
        assert_eq!(printed(command), command);
    }
    assert_eq!(
        printed("set fsync 1ms Sometimes 0.1% 2s"),
        "set fsync 1ms sometimes 2000ms 0.1%"
    );
    let text = "raft 1\nvary fsync S1 1ms, 1ms sometimes 1000ms 1%, 5ms\nruns 5\nmeasure elections\n";
    let printed = Scenario::parse(text).unwrap().to_string();
    assert!(printed.contains(text.lines().nth(1).unwrap()), "{printed}");
    assert_eq!(
        refusal("set fsync 1ms sometimes 2s"),
        "column 27: found nothing, expected a percentage from 0% to 100%, such as 10% or 200ppm"
    );
    assert_eq!(
        refusal("set fsync 1ms sometimes 2m 1%"),
        "column 25: found \"2m\", expected a time from 0ms to 60s"
    );
    assert_eq!(
        refusal("set fsync 1ms somtimes 2s 1%"),
        "column 15: found \"somtimes\", expected sometimes or the end of the line; did you mean \"sometimes\"?"
    );
}

#[test]
fn a_write_names_who_acknowledges_it_before_the_server_that_gets_it() {
    for command in [
        "C1 put x=1 acknowledged-by leader",
        "C1 del x acknowledged-by leader via S1 within 500ms",
        "load C1 put every 50ms on x acknowledged-by leader via S1",
        "load C1 mixed 50% after 10ms acknowledged-by leader",
    ] {
        assert_eq!(printed(command), command);
    }
    assert_eq!(
        refusal("@0ms C1 put x=1 acknowledged-by majority"),
        "column 33: found \"majority\", expected leader: without this, a majority acknowledges"
    );
    assert_eq!(
        refusal("@0ms C1 put x=1 acknowleged-by leader"),
        "column 17: found \"acknowleged-by\", expected acknowledged-by, via, within or the end of the line; did you mean \"acknowledged-by\"?"
    );
    let reads = [
        "C1 get x acknowledged-by leader",
        "load C1 get every 50ms acknowledged-by leader",
    ];
    for command in reads {
        assert!(
            refusal(&format!("@0ms {command}")).contains("found \"acknowledged-by\""),
            "{command}"
        );
    }
    for command in ["C1 put x=1", "load C1 put every 50ms"] {
        let text = format!("raft 1\nprotocol two-phase-commit\n@0ms {command} acknowledged-by leader");
        let error = Scenario::parse(&text).expect_err(command).to_string();
        assert!(error.ends_with("this exists only in protocol raft"), "{error}");
    }
}

#[test]
fn a_caption_can_be_about_servers_clients_links_and_entries() {
    assert_eq!(
        printed("say \"x\" about s1..s2, S2 C1 leader S1<->S3 leader->C1 S2:4 entry 5 while leader S1"),
        "say \"x\" about S1 S2 C1 leader S1->S3 S3->S1 leader->C1 S2:4 entry 5 while leader S1"
    );
    for (about, expected) in [
        ("", "a server, client, link or entry"),
        ("B", "a server, client, link or entry"),
        ("while leader S1", "a server, client, link or entry"),
        ("S4", "S1 to S3"),
        ("C1:2", "S1 to S3"),
        ("S1:0", "from 1 to"),
        ("entry", "from 1 to"),
    ] {
        let error = refusal(&format!("@0ms say \"x\" about {about}"));
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_caption_stays_when_its_subjects_leave_the_cluster() {
    let mut scenario = Scenario::parse("raft 1;@0ms say \"x\" about S1 S5 S1->S4 S4:1").unwrap();
    scenario.servers = 3;
    assert_eq!(
        scenario.fit_to_header().unwrap().script[0].command.to_string(),
        "say \"x\" about S1"
    );
}
