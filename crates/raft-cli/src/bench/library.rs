//! How fast a library runs behind its adapter, beside a pipe that does nothing.

use super::row;
use crate::library::Library;
use crate::out::outln;
use std::io::{self, BufRead, BufReader, Write};
use std::process::{Command, Stdio};
use std::time::Instant;

/// As long as a usual event.
const LINE: &str =
    "{\"server\":1,\"event\":\"Message\",\"now\":1234,\"from\":2,\"body\":\"CAgQARgCIAMoATAHWAc=\"}\n";

/// Takes turns: a random scenario with its verdict, and then as many round trips to `cat` as it had events. Both wait for another process, so
/// the time is that of the clock.
pub(super) fn measure(Library { command, mut adapter }: Library, quick: bool) -> Result<(), String> {
    let of_cat = |error: io::Error| format!("cat: {error}");
    let mut cat = Command::new("cat")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(of_cat)?;
    let mut input = cat.stdin.take().expect("a pipe");
    let mut output = BufReader::new(cat.stdout.take().expect("a pipe"));
    let (mut events, mut in_world, mut in_pipe, mut line) = (0, 0.0, 0.0, String::new());
    for seed in 1..=if quick { 10 } else { 100 } {
        let begun = Instant::now();
        let run = adapter.try_out(&adapter.random_scenario(seed));
        let count = run
            .map_err(|error| format!("seed {seed}: {error}"))?
            .exchanges
            .len();
        in_world += begun.elapsed().as_secs_f64();
        let begun = Instant::now();
        for _ in 0..count {
            line.clear();
            input
                .write_all(LINE.as_bytes())
                .and_then(|()| output.read_line(&mut line))
                .map_err(of_cat)?;
        }
        in_pipe += begun.elapsed().as_secs_f64();
        events += count;
    }
    drop(input);
    cat.wait().map_err(of_cat)?;
    outln!("{command}, {events} events in random scenarios, one process:");
    row("events", events as f64 / in_world, "per second");
    row("round trips to cat", events as f64 / in_pipe, "per second");
    row("events per round trip", in_pipe / in_world, "");
    Ok(())
}
