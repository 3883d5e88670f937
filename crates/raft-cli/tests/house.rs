//! The rules of the architecture as tests: allowed dependencies, the length of files, the names of types, and words that must not appear
//! in the code. `docs/ARCHITECTURE.md` explains them.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A source file with more lines probably has two jobs. If it has one, such as a long table, its first comment says so after [`LONG`].
const MAX_LINES: usize = 600;
const LONG: &str = "This file is long because ";

/// The dependencies that each crate may have. Crates depend only on crates above them in this list.
/// `ts-rs` is optional everywhere. Only the tests that generate the page's types use it.
const MAY_DEPEND_ON: &[(&str, &[&str])] = &[
    ("raft-playground-core", &["serde", "ts-rs"]),
    ("two-phase", &["raft-playground-core", "serde", "ts-rs"]),
    (
        "raft-trace",
        &["raft-playground-core", "two-phase", "serde", "ts-rs"],
    ),
    (
        "raft-import",
        &["raft-playground-core", "raft-trace", "serde", "serde_json"],
    ),
    ("raft-import-wasm", &["raft-import", "serde_json", "wasm-bindgen"]),
    (
        "raft-scenario",
        &["raft-playground-core", "raft-trace", "percent-encoding", "strsim"],
    ),
    (
        "raft-outlook",
        &["raft-playground-core", "raft-trace", "raft-scenario", "serde"],
    ),
    (
        "raft-outlook-wasm",
        &["raft-outlook", "serde", "serde-wasm-bindgen", "wasm-bindgen"],
    ),
    (
        "raft-sim",
        &[
            "raft-playground-core",
            "two-phase",
            "raft-trace",
            "raft-scenario",
            "rand",
            "rand_pcg",
        ],
    ),
    (
        "raft-session",
        &[
            "raft-playground-core",
            "two-phase",
            "raft-trace",
            "raft-scenario",
            "raft-outlook",
            "raft-sim",
            "serde",
            "ts-rs",
        ],
    ),
    (
        "raft-program",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "rquickjs",
            "wasm-bindgen",
        ],
    ),
    ("raft-explore", &["raft-playground-core", "raft-trace"]),
    (
        "raft-lab",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-sim",
            "raft-session",
            "serde",
        ],
    ),
    (
        "raft-retell",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-sim",
            "raft-session",
        ],
    ),
    (
        "raft-hunt",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-sim",
            "raft-lab",
            "serde",
            "ts-rs",
        ],
    ),
    (
        "raft-own",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-import",
            "raft-sim",
            "raft-lab",
            "raft-hunt",
            "raft-program",
            "serde",
            "serde_json",
            "rustix",
            "shlex",
            "tempfile",
        ],
    ),
    (
        "raft-wasm",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-session",
            "raft-program",
            "wasm-bindgen",
            "js-sys",
            "web-sys",
            "serde",
            "serde-wasm-bindgen",
            "getrandom",
            "console_error_panic_hook",
        ],
    ),
    (
        "raft-worker-wasm",
        &[
            "raft-playground-core",
            "raft-hunt",
            "raft-lab",
            "raft-own",
            "raft-retell",
            "raft-scenario",
            "raft-trace",
            "serde",
            "serde-wasm-bindgen",
            "wasm-bindgen",
        ],
    ),
    (
        "raft-cli",
        &[
            "raft-playground-core",
            "raft-trace",
            "raft-scenario",
            "raft-sim",
            "raft-explore",
            "raft-hunt",
            "raft-lab",
            "raft-own",
            "raft-retell",
            "raft-import",
            "clap",
            "clap_complete",
            "data-encoding",
            "flate2",
            "miniz_oxide",
            "pulldown-cmark",
            "rquickjs",
            "rustix",
            "serde",
            "serde_json",
            "shlex",
            "signal-hook",
            "tempfile",
        ],
    ),
];

/// The lower level. All other crates are tools.
const PLAYGROUND: &[&str] = &[
    "raft-playground-core",
    "two-phase",
    "raft-trace",
    "raft-scenario",
    "raft-outlook",
    "raft-outlook-wasm",
    "raft-sim",
    "raft-session",
    "raft-program",
    "raft-wasm",
];

/// The crates that compute a run, in the order of their dependencies.
const ENGINE: &[&str] = &[
    "raft-playground-core",
    "two-phase",
    "raft-trace",
    "raft-import",
    "raft-scenario",
    "raft-sim",
    "raft-outlook",
    "raft-session",
    "raft-explore",
    "raft-lab",
    "raft-retell",
    "raft-hunt",
];

/// Words that must not appear in the code of some crates, each with the reason.
const FORBIDDEN: &[(&[&str], &[&str], &str)] = &[
    (ENGINE.split_at(2).0, &["std"], "the protocol cores are no_std"),
    (
        ENGINE,
        &["SystemTime", "thread", "getrandom", "println", "eprintln"],
        "a run depends only on its scenario, and only raft-cli and raft-wasm perform input and output",
    ),
    (
        ENGINE,
        &["HashMap", "HashSet", "RandomState", "DefaultHasher"],
        "their order differs between runs",
    ),
    (
        ENGINE.split_at(6).0,
        &["f32", "f64"],
        "floats can differ between machines, so the trace contains only integers",
    ),
    (
        ENGINE.split_at(5).0,
        &["rand", "rand_pcg"],
        "only the simulation draws random numbers",
    ),
    (
        &["raft-wasm"],
        &["World", "Raft"],
        "raft-wasm only converts values and calls raft-session",
    ),
];

/// Names of types that have one meaning, each with the only file that may declare it. `docs/GLOSSARY.md` explains most of them.
const OWNED_NAMES: &[(&str, &str)] = &[
    ("Server", "crates/raft-sim/src/server.rs"),
    ("Step", "crates/raft-trace/src/step.rs"),
    ("Violation", "crates/raft-trace/src/violation.rs"),
    ("Departure", "crates/raft-trace/src/referee/mod.rs"),
    ("Outcome", "crates/raft-trace/src/types.rs"),
    ("Verdict", "crates/raft-trace/src/linearizability/mod.rs"),
    ("Trouble", "crates/raft-lab/src/diagnosis/trouble.rs"),
    ("Cause", "crates/raft-lab/src/diagnosis/cause.rs"),
    ("Mechanism", "crates/raft-lab/src/diagnosis/mechanism.rs"),
    ("Finding", "crates/raft-hunt/src/finding.rs"),
    ("Stage", "crates/raft-own/src/course/stages.rs"),
    ("State", "www/stage/state/state.ts"),
    ("Narration", "www/run/explain/steps.ts"),
    ("Move", "www/stage/moves/typed/kinds.ts"),
    ("RoleChange", "www/diagrams/past.ts"),
    ("StepButton", "www/stage/panels/playback.ts"),
    ("FigurePanel", "www/features/figures/layout/panels.ts"),
    ("ChartPanel", "www/diagrams/chart/types.ts"),
    ("StoryboardPanel", "www/tools/storyboard/storyboard.ts"),
    ("ControlsProps", "www/stage/panels/controls/panel.ts"),
    ("WithoutRule", "www/stage/state/state.ts"),
];

/// Names that no type may have. The first three say too little. The glossary has other words for the rest.
const RETIRED_NAMES: &[&str] = &[
    "Search", "Story", "Panel", "Harm", "Flaw", "Alarm", "Mistake", "Failure",
];

#[test]
fn crates_have_only_the_allowed_dependencies() {
    let dependencies = dependencies();
    let known: BTreeSet<&str> = MAY_DEPEND_ON.iter().map(|(name, _)| *name).collect();
    let found: BTreeSet<&str> = dependencies.keys().map(String::as_str).collect();
    assert_eq!(known, found, "every crate is in the list of allowed dependencies");
    let mut wrong = Vec::new();
    for (name, allowed) in MAY_DEPEND_ON {
        let allowed: BTreeSet<&str> = allowed.iter().copied().collect();
        for dependency in &dependencies[*name] {
            if !allowed.contains(dependency.as_str()) {
                wrong.push(format!("{name} must not depend on {dependency}"));
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

/// This holds for every crate of the playground, so `raft-wasm` has no indirect dependency on a tool either.
#[test]
fn the_playground_depends_on_no_tool() {
    let dependencies = dependencies();
    for name in PLAYGROUND {
        for dependency in &dependencies[*name] {
            let is_tool = dependencies.contains_key(dependency) && !PLAYGROUND.contains(&dependency.as_str());
            assert!(!is_tool, "{name} must not depend on the tool {dependency}");
        }
    }
}

#[test]
fn a_long_file_gives_its_reason() {
    let mut long = Vec::new();
    for folder in ["crates", "www", "scripts", "xtask", "bench", "fuzz"] {
        for file in files(&root().join(folder), &["rs", "ts", "css", "mjs"]) {
            let source = read(&file);
            let lines = source.lines().count();
            let first_paragraph = source.split("\n\n").next().unwrap_or_default();
            if lines > MAX_LINES && !first_paragraph.contains(LONG) {
                let file = shown(&file);
                long.push(format!(
                    "{file} has {lines} lines. Split it by its jobs, or write in its first comment: {LONG}…"
                ));
            }
        }
    }
    assert_eq!(long, Vec::<String>::new());
}

/// A crate's tests are the modules of `tests/all.rs`, because a program for each file would take minutes to build.
#[test]
fn every_test_file_is_part_of_a_program() {
    let mut forgotten = Vec::new();
    for (name, _) in MAY_DEPEND_ON {
        let folder = root().join("crates").join(name);
        let Ok(entries) = std::fs::read_dir(folder.join("tests")) else {
            continue;
        };
        let all = folder.join("tests/all.rs");
        let is_program = read(&folder.join("Cargo.toml")).contains("[[test]]\nname = \"all\"");
        if !is_program && !read(&folder.join("src/lib.rs")).contains("../tests/all.rs") {
            forgotten.push(shown(&all));
        }
        for path in entries.map(|entry| entry.expect("entry").path()) {
            let is_module = path.extension().is_some_and(|end| end == "rs") || path.join("mod.rs").exists();
            let stem = path.file_stem().unwrap_or_default().to_string_lossy();
            if is_module && path != all && !read(&all).contains(&format!("mod {stem};")) {
                forgotten.push(shown(&path));
            }
        }
    }
    assert_eq!(forgotten, Vec::<String>::new());
}

/// A manifest may say that a crate's source has no tests. Cargo then compiles it once less.
#[test]
fn no_test_in_a_source_file_is_left_out() {
    let mut left_out = Vec::new();
    for (name, _) in MAY_DEPEND_ON {
        let folder = root().join("crates").join(name);
        let manifest = read(&folder.join("Cargo.toml"));
        for file in files(&folder.join("src"), &["rs"]) {
            let source = read(&file);
            let unit = manifest.contains("\ntest = false") && source.contains("#[test]");
            let example = manifest.contains("doctest = false")
                && (source.contains("//! ```") || source.contains("/// ```"));
            if unit || example {
                left_out.push(shown(&file));
            }
        }
    }
    assert_eq!(left_out, Vec::<String>::new());
}

#[test]
fn no_crate_contains_a_forbidden_word() {
    let mut wrong = Vec::new();
    for (crates, words, reason) in FORBIDDEN {
        for name in *crates {
            for file in files(&root().join("crates").join(name).join("src"), &["rs"]) {
                for (number, line) in without_tests(&read(&file)).lines().enumerate() {
                    let code = line.split("//").next().unwrap_or_default();
                    if let Some(word) = words.iter().find(|w| tokens(code).any(|t| t == **w)) {
                        wrong.push(format!("{}:{}: {word}: {reason}", shown(&file), number + 1));
                    }
                }
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
fn the_name_of_a_type_has_one_meaning() {
    let sources = MAY_DEPEND_ON.iter().map(|(name, _)| format!("crates/{name}/src"));
    let mut declared = BTreeSet::new();
    for folder in sources.chain(["www".into()]) {
        for file in files(&root().join(folder), &["rs", "ts"]).filter(|file| !is_test(file)) {
            let source = read(&file);
            let types = without_tests(&source).lines().filter_map(declared_type);
            let is_reserved = |name: &&str| {
                RETIRED_NAMES.contains(name) || OWNED_NAMES.iter().any(|(owned, _)| owned == name)
            };
            declared.extend(
                types
                    .filter(is_reserved)
                    .map(|name| format!("{name} in {}", shown(&file))),
            );
        }
    }
    let owned = OWNED_NAMES.iter().map(|(name, file)| format!("{name} in {file}"));
    let owned: BTreeSet<String> = owned.collect();
    let wrong: Vec<_> = declared.symmetric_difference(&owned).collect();
    assert!(
        wrong.is_empty(),
        "these types need another name, or have moved: {wrong:#?}"
    );
}

#[test]
fn only_seeded_rng_uses_the_random_number_generator() {
    let users: Vec<String> = files(&root().join("crates/raft-sim/src"), &["rs"])
        .filter(|file| !file.ends_with("seeded_rng.rs"))
        .filter(|file| tokens(&read(file)).any(|t| t == "rand" || t == "rand_pcg"))
        .map(|file| shown(&file))
        .collect();
    assert_eq!(users, Vec::<String>::new());
}

#[test]
fn only_one_module_of_the_command_line_writes_files() {
    let calls = [
        "fs::write",
        "fs::rename",
        "fs::copy",
        "File::create",
        "File::options",
        "OpenOptions",
    ];
    let writers: Vec<String> = files(&root().join("crates/raft-cli/src"), &["rs"])
        .filter(|file| calls.iter().any(|call| read(file).contains(call)))
        .map(|file| shown(&file))
        .collect();
    assert_eq!(writers, ["crates/raft-cli/src/output.rs"]);
}

/// The type that a line of Rust or TypeScript declares outside all blocks.
fn declared_type(line: &str) -> Option<&str> {
    let mut words = tokens(line).skip_while(|word| ["pub", "crate", "super", "export"].contains(word));
    let declares = ["struct", "enum", "trait", "type", "interface", "class"].contains(&words.next()?);
    words
        .next()
        .filter(|_| declares && line.starts_with(char::is_alphabetic))
}

fn is_test(file: &Path) -> bool {
    file.ends_with("tests.rs") || file.starts_with(root().join("www/test"))
}

/// The dependencies of each crate, on all targets and for its build script. Dependencies of tests have no rules.
fn dependencies() -> BTreeMap<String, Vec<String>> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--no-deps", "--format-version", "1"])
        .current_dir(root())
        .output()
        .expect("Cargo starts");
    assert!(output.status.success(), "{output:?}");
    let metadata: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let name = |item: &Value| item["name"].as_str().expect("a name").to_owned();
    let mut crates = BTreeMap::new();
    for package in metadata["packages"].as_array().expect("a list") {
        let all = package["dependencies"].as_array().expect("a list");
        let shipped = all.iter().filter(|dependency| dependency["kind"] != "dev");
        crates.insert(name(package), shipped.map(name).collect());
    }
    crates
}

/// The file itself, or all files in a folder, with one of these endings. Generated files are left out.
pub(crate) fn files(folder: &Path, endings: &[&str]) -> impl Iterator<Item = PathBuf> {
    let mut found = Vec::new();
    let mut open = vec![folder.to_path_buf()];
    while let Some(path) = open.pop() {
        if path.is_dir() {
            let skip = ["target", "pkg", "generated", "node_modules"]
                .iter()
                .any(|s| path.ends_with(s));
            if !skip {
                open.extend(
                    std::fs::read_dir(&path)
                        .expect("a folder")
                        .map(|e| e.expect("entry").path()),
                );
            }
        } else if path
            .extension()
            .is_some_and(|e| endings.iter().any(|wanted| e == *wanted))
        {
            found.push(path);
        }
    }
    found.sort();
    found.into_iter()
}

/// A source file without its unit tests, which are at its end.
pub(crate) fn without_tests(source: &str) -> &str {
    source.split("#[cfg(test)]\nmod ").next().unwrap_or(source)
}

fn tokens(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !(c.is_alphanumeric() || c == '_'))
        .filter(|t| !t.is_empty())
}

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .canonicalize()
        .expect("the workspace")
}

fn shown(file: &Path) -> String {
    file.strip_prefix(root()).unwrap_or(file).display().to_string()
}

pub(crate) fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|e| panic!("{}: {e}", shown(file)))
}
