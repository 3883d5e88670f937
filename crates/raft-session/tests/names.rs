//! Lists the content of the repository by name.

use std::fs;

/// The names of the files in a folder of the repository that have this ending, without it, and sorted.
pub(crate) fn names_in(folder: &str, ending: &str) -> Vec<String> {
    let path = format!("{}/../../{folder}", env!("CARGO_MANIFEST_DIR"));
    let mut names = Vec::new();
    for entry in fs::read_dir(path).expect(folder) {
        let name = entry.expect("a file").file_name().into_string().expect("a name");
        names.extend(name.strip_suffix(ending).map(str::to_owned));
    }
    names.sort();
    names
}

/// The names of the built-in scenarios, such as `leader-crash`. Those such as `broken/one-vote` come last.
pub(crate) fn scenario_names() -> Vec<String> {
    let mut names = names_in("scenarios", ".raft");
    for rule in names_in("scenarios/broken", ".raft") {
        names.push(format!("broken/{rule}"));
    }
    names
}
