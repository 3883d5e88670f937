//! Imports point one way: between the top-level modules of every crate, and between the files of the largest modules.
//!
//! A re-export is an import too. So a file that its parent imports must take a sibling's items from that sibling, not from the parent.

use crate::house::{files, read, root, without_tests};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The modules that are checked file by file, each with its crate.
const CHECKED_BY_FILE: &[(&str, &str)] = &[
    ("raft-trace", "facts"),
    ("raft-session", "view"),
    ("raft-lab", "diagnosis"),
    ("raft-cli", "library"),
];

/// The source of each file by the path of its module, such as `view::facts`.
type Sources = BTreeMap<String, String>;
/// The modules that each module imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

#[test]
fn modules_of_a_crate_have_no_import_cycles() {
    for entry in std::fs::read_dir(root().join("crates")).expect("a folder") {
        let folder = entry.expect("an entry").path();
        let mut merged = Imports::new();
        for (module, imported) in imports(&sources(&folder)) {
            let tops = imported.iter().map(|other| top_level(other).to_owned());
            merged.entry(top_level(&module).into()).or_default().extend(tops);
        }
        assert_eq!(cycle(merged), None, "in {}", folder.display());
    }
}

#[test]
fn files_of_a_module_have_no_import_cycles() {
    for (name, module) in CHECKED_BY_FILE {
        let mut sources = sources(&root().join("crates").join(name));
        sources.retain(|path, _| top_level(path) == *module);
        assert!(sources.len() > 1, "{name} has no folder {module}");
        assert_eq!(cycle(imports(&sources)), None, "in {name}");
    }
}

#[test]
fn a_cycle_is_found_however_the_import_is_written() {
    let direct = Some("m::a → m::b → m::a");
    let through_parent = Some("m → m::a → m::b → m");
    for (source, expected) in [
        ("use super::a::A;", direct),
        ("use super::a;", direct),
        ("use crate::m::{\n    c::{C, D},\n    a::*,\n};", direct),
        ("fn f() { super::a::g::<u8>() }", direct),
        ("use super::A;", through_parent),
        ("use super::*;", through_parent),
        ("use crate::m::{A, c};", through_parent),
        ("use super::{c}; // not super::a", None),
        ("use other::{m::a};", None),
    ] {
        let files = [
            ("m", "mod a; mod b; mod c; pub use a::A;"),
            ("m::a", "use super::b::B;"),
            ("m::b", source),
            ("m::c", "pub(super) struct C;"),
        ];
        let sources = Sources::from(files.map(|(module, source)| (module.into(), source.into())));
        assert_eq!(cycle(imports(&sources)).as_deref(), expected, "{source}");
    }
}

fn sources(crate_folder: &Path) -> Sources {
    let folder = crate_folder.join("src");
    let mut sources = Sources::new();
    for file in files(&folder, &["rs"]) {
        let path = file
            .strip_prefix(&folder)
            .expect("a file of this folder")
            .with_extension("");
        let parts: Vec<_> = path.iter().map(|part| part.to_string_lossy()).collect();
        let module = parts.join("::").trim_end_matches("::mod").to_owned();
        sources.insert(module, without_tests(&read(&file)).into());
    }
    sources
}

fn top_level(module: &str) -> &str {
    module.split("::").next().unwrap_or(module)
}

fn imports(sources: &Sources) -> Imports {
    let mut imports = Imports::new();
    for (module, source) in sources {
        let imported = paths(source)
            .into_iter()
            .filter_map(|path| resolve(&path, module, sources));
        imports.insert(module.clone(), imported.collect());
    }
    imports
}

/// Every path with `::` outside comments. `a::{b, c}` gives `a::b` and `a::c`.
fn paths(source: &str) -> Vec<String> {
    let mut paths = Vec::new();
    let mut open_groups: Vec<String> = Vec::new();
    let ends_path = |c: char| !(c.is_alphanumeric() || c == '_' || c == ':');
    for line in source.lines() {
        let code = line.split("//").next().unwrap_or_default();
        for piece in code.split_inclusive(ends_path) {
            let word = piece.trim_end_matches(ends_path);
            if piece.ends_with("::{") {
                open_groups.push(word.into());
            } else if word.contains("::") || (!word.is_empty() && !open_groups.is_empty()) {
                paths.push(open_groups.concat() + word);
            }
            if piece.ends_with('}') {
                open_groups.pop();
            }
        }
    }
    paths
}

/// The innermost file on a path, seen from a module. A path into another crate gives that module itself.
fn resolve(path: &str, from: &str, sources: &Sources) -> Option<String> {
    let mut parts: Vec<&str> = from.split("::").collect();
    for part in path.split("::") {
        match part {
            "crate" => parts.clear(),
            "super" => {
                parts.pop();
            }
            "self" => {}
            name => parts.push(name),
        }
    }
    while !sources.contains_key(&parts.join("::")) {
        parts.pop()?;
    }
    Some(parts.join("::"))
}

/// One cycle, if there is any: `a → b → a`.
fn cycle(mut imports: Imports) -> Option<String> {
    // A module without imports is in no cycle, and neither is one that imports only such modules.
    loop {
        let left: BTreeSet<String> = imports.keys().cloned().collect();
        imports.retain(|module, imported| {
            imported.retain(|other| other != module && left.contains(other));
            !imported.is_empty()
        });
        if imports.len() == left.len() {
            break;
        }
    }
    // Each remaining module imports another one, so any walk ends in a cycle.
    let mut walk = Vec::new();
    let mut module = imports.keys().next()?.as_str();
    while !walk.contains(&module) {
        walk.push(module);
        module = imports[module].first()?;
    }
    let start = walk.iter().position(|seen| *seen == module)?;
    Some(format!("{} → {module}", walk[start..].join(" → ")))
}
