//! The JavaScript interface of the reader of traces. The page loads it only for a trace, and runs it in a worker.

use raft_import::{Answer, Lines, Options, Reader, Recorder};
use std::mem;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// Reads files one after the other, piece by piece.
#[wasm_bindgen]
pub struct Import {
    lines: Lines,
    reader: Reader,
    recorder: Recorder,
}

#[wasm_bindgen]
impl Import {
    /// Begins the first of the files with these names. `answers` are what the user has said about their form.
    #[wasm_bindgen(constructor)]
    pub fn new(files: Vec<String>, answers: Vec<String>) -> Result<Import, JsError> {
        let answers = answers.into_iter().map(|answer| answer.parse::<Answer>());
        Ok(Import {
            lines: Lines::default(),
            recorder: Recorder::new(&files),
            reader: Reader::new(Options {
                answers: answers.collect::<Result<_, _>>()?,
                quotes: true,
                files,
                ..Options::default()
            }),
        })
    }

    /// Reads the next bytes.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), JsError> {
        self.lines.push(bytes, |line| self.reader.line(line))?;
        self.recorder.take_from(&mut self.reader);
        Ok(())
    }

    /// Ends a file. The next bytes belong to the next one.
    #[wasm_bindgen(js_name = endFile)]
    pub fn end_file(&mut self) {
        mem::take(&mut self.lines).finish(|line| self.reader.line(line));
        self.reader.end_file();
    }

    /// After the end of the last file: the `Recordings` of all, as JSON.
    pub fn finish(mut self) -> Result<String, JsError> {
        self.reader.finish();
        self.recorder.take_from(&mut self.reader);
        Ok(serde_json::to_string(&self.recorder.finish())?)
    }
}
