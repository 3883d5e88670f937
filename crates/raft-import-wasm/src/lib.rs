//! The JavaScript interface of the reader of traces. The page loads it only for a trace, and runs it in a worker.

use raft_import::{Lines, Reader, Recordings};
use std::mem;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// Reads one file, piece by piece.
#[wasm_bindgen]
pub struct Import {
    lines: Lines,
    reader: Reader,
    recordings: Recordings,
}

#[wasm_bindgen]
impl Import {
    /// Begins the file with this name.
    #[wasm_bindgen(constructor)]
    pub fn new(file: &str) -> Import {
        Import {
            lines: Lines::default(),
            reader: Reader::default(),
            recordings: Recordings::new(file),
        }
    }

    /// Reads the next bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        let mut lines = mem::take(&mut self.lines);
        lines.push(bytes, |line| self.read(line));
        self.lines = lines;
        self.record();
    }

    /// Ends the file. Returns its `Recordings` as JSON.
    pub fn finish(mut self) -> Result<String, JsError> {
        mem::take(&mut self.lines).finish(|line| self.read(line));
        self.reader.finish();
        self.record();
        Ok(serde_json::to_string(&self.recordings)?)
    }

    fn read(&mut self, line: &str) {
        self.recordings.line(line);
        self.reader.line(line);
    }

    fn record(&mut self) {
        for line in self.reader.broken_lines() {
            self.recordings.add_broken(&line);
        }
        for run in self.reader.ended() {
            self.recordings.add(&run);
        }
    }
}
