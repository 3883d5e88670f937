//! The built-in scenarios, for the tests of this crate and of raft-lab.

use std::fs;
use std::path::PathBuf;

/// The name and text of every scenario file, sorted by name. The scenario of a lesson has the name of its folder.
pub(crate) fn files() -> Vec<(String, String)> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let mut files: Vec<_> = fs::read_dir(folder)
        .expect("the folder of scenarios")
        .map(|entry| entry.expect("a file").path())
        .filter(|path| path.is_file())
        .map(|path| {
            let name = path.file_name().expect("a name").to_string_lossy().into_owned();
            (name, fs::read_to_string(path).expect("a text"))
        })
        .collect();
    let lessons = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    for entry in fs::read_dir(lessons).expect("the folder of lessons") {
        let folder = entry.expect("a lesson").path();
        if folder.is_dir() {
            let name = folder.file_name().expect("a name").to_string_lossy();
            let text = fs::read_to_string(folder.join("scenario.raft")).expect("a text");
            files.push((format!("{name}.raft"), text));
        }
    }
    files.sort();
    assert!(!files.is_empty());
    files
}
