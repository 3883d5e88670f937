//! Puts the scenarios of the playground into the program, so that `raft run leader-crash` works everywhere, and the address of the
//! playground, so that pictures can link to it.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

fn main() {
    let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.git");
    if let Some(home) = homepage(&repository) {
        println!("cargo::rustc-env=RAFT_PLAYGROUND={home}");
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    println!("cargo::rerun-if-changed={}", root.display());
    let mut list = String::from("&[\n");
    for path in scenarios_in(&root) {
        let name = path
            .strip_prefix(&root)
            .expect("a file below the folder")
            .with_extension("");
        let name = name.to_string_lossy().replace('\\', "/");
        let path = path.canonicalize().expect("an existing file");
        writeln!(list, "({name:?}, include_str!({path:?})),").expect("text");
    }
    list.push(']');
    let out = std::env::var_os("OUT_DIR").expect("set by Cargo");
    std::fs::write(Path::new(&out).join("scenarios.rs"), list).expect("a writable folder");
}

/// All `.raft` files in a folder and its subfolders, in alphabetical order.
fn scenarios_in(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("the scenarios of the playground");
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    let of = |path: PathBuf| match path.is_dir() {
        true => scenarios_in(&path),
        false => vec![path],
    };
    let all = paths.into_iter().flat_map(of);
    all.filter(|path| path.extension().is_some_and(|end| end == "raft"))
        .collect()
}

/// The website of the project, for a clone from GitHub (like `scripts/site/project-address.mjs`).
fn homepage(repository: &Path) -> Option<String> {
    let config = repository.join("config");
    if !config.exists() {
        return None; // Git would find a repository further up
    }
    println!("cargo::rerun-if-changed={}", config.display());
    let git = Command::new("git")
        .arg("--git-dir")
        .arg(repository)
        .args(["remote", "get-url", "origin"])
        .output()
        .ok()?;
    let address = String::from_utf8(git.stdout).ok()?;
    let (_, path) = address.trim().split_once("github.com")?;
    let (owner, name) = path
        .strip_prefix([':', '/'])?
        .trim_end_matches('/')
        .split_once('/')?;
    let name = name.trim_end_matches(".git");
    let is_plain = |part: &str| {
        !part.is_empty()
            && part
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
    };
    if !is_plain(owner) || !is_plain(name) {
        return None;
    }
    let host = format!("{}.github.io", owner.to_lowercase());
    // GitHub publishes the repository with the name of the host at its root.
    Some(match name.eq_ignore_ascii_case(&host) {
        true => format!("https://{host}/"),
        false => format!("https://{host}/{name}/"),
    })
}
