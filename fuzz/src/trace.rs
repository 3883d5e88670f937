//! What must hold for every trace. `crates/raft-import/tests/fuzz.rs` runs the seeds.

use raft_import::{Lines, Options, Reader, Recorder};

/// Any bytes are read, judged and recorded for the page, and each finding has a line. A form feed begins the next file.
pub(crate) fn read(bytes: &[u8]) {
    let files: Vec<&[u8]> = bytes.split(|byte| *byte == 0x0c).collect();
    let names: Vec<String> = (0..files.len()).map(|file| file.to_string()).collect();
    let mut recorder = Recorder::new(&names);
    let mut reader = Reader::new(Options {
        quotes: true,
        files: names,
        ..Options::default()
    });
    for file in files {
        let mut lines = Lines::default();
        lines.push(file, |line| reader.line(line)).expect("a small file");
        lines.finish(|line| reader.line(line));
        reader.end_file();
    }
    reader.finish();
    for run in reader.ended() {
        for found in &run.findings {
            assert!(
                run.line_of(found.seq) > 0 && run.step(found.seq).is_some(),
                "{found:?}"
            );
        }
        recorder.add(&run);
    }
    recorder.take_from(&mut reader);
    assert!(!recorder.finish().is_empty());
}
