//! The scenarios that a command works on: from files, folders, standard input, links or the command line itself.

use crate::{mistakes, packed};
use raft_own::js;
use raft_scenario::{Outline, Permalink, Program, Scenario, decode, nearest};
use raft_trace::WorldTime;
use std::io::Read;
use std::path::{Path, PathBuf};

/// At most this much of a file is read. The parser has a smaller limit and a clearer error for scenarios that exceed it.
pub(crate) const MAX_BYTES: u64 = 1 << 20;

/// The scenarios of the playground: their names, such as `broken/one-vote`, and their texts.
const BUILT_IN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

const MARKDOWN: [&str; 5] = ["md", "markdown", "mdx", "qmd", "rmd"];

/// The arguments that name scenarios.
#[derive(clap::Args)]
pub(crate) struct Files {
    /// Scenarios: files, directories, names such as `leader-crash`, links, or `-` for standard input
    #[arg(value_name = "FILE")]
    names: Vec<String>,
}

/// A scenario with the name of its source.
#[derive(Clone)]
pub(crate) struct Named {
    pub(crate) name: String,
    pub(crate) scenario: Scenario,
    /// As it was written, with its comments.
    pub(crate) text: String,
    pub(crate) outline: Outline,
    pub(crate) link: Option<Permalink>,
    /// The beginning of the fingerprint that the run had when its link was made.
    pub(crate) expected_fingerprint: Option<String>,
    /// The release that made the link.
    pub(crate) release: Option<String>,
    /// Whether its link was cut off or changed.
    pub(crate) is_cut_off: bool,
}

impl Named {
    /// One for each case, which its name includes.
    pub(crate) fn into_cases(self) -> Vec<Named> {
        let Some(cases) = &self.scenario.cases else {
            return vec![self];
        };
        let mut all = Vec::new();
        for (position, label) in cases.labels().iter().enumerate() {
            let mut case = self.clone();
            case.name = format!("{}, case \"{label}\"", self.name);
            if position != cases.shown() {
                case.scenario = case.scenario.with_case(position);
                raft_lab::resolve_steps(&mut case.scenario);
                case.expected_fingerprint = None; // a link has that of the shown case
            }
            all.push(case);
        }
        all
    }

    /// The first line of a report.
    pub(crate) fn heading(&self) -> String {
        match (self.scenario.title.as_str(), self.scenario.case_label()) {
            ("", _) => self.name.clone(),
            (title, None) => title.to_owned(),
            (title, Some(label)) => format!("{title}, case \"{label}\""),
        }
    }

    /// Fails if it has several cases.
    fn into_single_run(mut self) -> Result<Named, String> {
        let (name, count) = (&self.name, self.scenario.case_count());
        if count > 1 {
            return Err(format!(
                "{name}: this command needs a single run, but this scenario has {count} cases: keep only one of them"
            ));
        }
        self.scenario = self.scenario.without_other_cases();
        Ok(self)
    }

    /// Prints the warnings that need a run. Reading the text has printed the others.
    pub(crate) fn warn_of_doubtful_commands(&self) {
        mistakes::warn_of(
            &self.name,
            &raft_lab::doubtful_commands(&self.scenario, &self.outline),
        );
    }
}

/// A text that an argument names.
pub(crate) struct Source {
    /// What messages call it.
    pub(crate) name: String,
    /// The file that has the text. `None` for pipes and arguments.
    pub(crate) path: Option<PathBuf>,
    pub(crate) bytes: Vec<u8>,
}

impl Files {
    pub(crate) fn one(name: &str) -> Files {
        let names = vec![name.to_owned()];
        Files { names }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    pub(crate) fn names(&self) -> &[String] {
        &self.names
    }

    /// Reads every named scenario. A folder stands for its `.raft` files in alphabetical order; if it has none, for those of its
    /// subfolders. Prints the warnings that need no run.
    pub(crate) fn read_with_cases(&self) -> Result<Vec<Named>, String> {
        let all = self.read_without_warnings()?;
        for named in &all {
            mistakes::warn_of(&named.name, &named.outline.warnings);
        }
        Ok(all)
    }

    /// Reads the scenarios as single runs: each case counts as a scenario of its own.
    pub(crate) fn read(&self) -> Result<Vec<Named>, String> {
        let mut runs = Vec::new();
        for mut run in self.read_with_cases()?.into_iter().flat_map(Named::into_cases) {
            run.scenario = run.scenario.without_other_cases();
            runs.push(run);
        }
        Ok(runs)
    }

    pub(crate) fn read_without_warnings(&self) -> Result<Vec<Named>, String> {
        let sources = self.sources()?;
        sources.iter().map(parse).collect()
    }

    /// The same arguments, in which a folder is replaced by all `.raft` files below it.
    pub(crate) fn with_all_subfolders(&self) -> Result<Files, String> {
        let mut names = Vec::new();
        for name in &self.names {
            let mut found = Vec::new();
            if Path::new(name).is_dir() {
                scenarios_below(Path::new(name), &mut found)?;
            }
            names.extend(found.is_empty().then(|| name.clone()));
            names.extend(found.iter().map(|path| path.display().to_string()));
        }
        Ok(Files { names })
    }

    /// Reads the only scenario.
    pub(crate) fn read_one(&self) -> Result<Named, String> {
        only(self.read_with_cases()?)?.into_single_run()
    }

    /// Reads the text of every named scenario.
    pub(crate) fn sources(&self) -> Result<Vec<Source>, String> {
        if self.names.is_empty() {
            return Err(
                "expected at least one scenario: a file, a directory, a link, or `-` for standard input"
                    .into(),
            );
        }
        let source = |name: &str, bytes| Source {
            name: name.into(),
            path: None,
            bytes,
        };
        let mut all = Vec::new();
        for name in &self.names {
            if name == "-" {
                all.push(source(
                    "standard input",
                    bytes(std::io::stdin()).map_err(|e| e.to_string())?,
                ));
            } else if is_scenario(name) {
                all.push(source("the command line", name.clone().into_bytes()));
            } else if let Some(text) = built_in(name) {
                all.push(source(name, text.into()));
            } else {
                for path in expand(Path::new(name))? {
                    let shown = path.display().to_string();
                    let read = std::fs::File::open(&path).and_then(bytes);
                    all.push(Source {
                        bytes: read.map_err(|e| format!("{shown}: {e}{}", suggestion(&shown)))?,
                        name: shown,
                        path: path.is_file().then_some(path),
                    });
                }
            }
        }
        Ok(all)
    }
}

pub(crate) fn only(mut all: Vec<Named>) -> Result<Named, String> {
    match all.len() {
        1 => Ok(all.remove(0)),
        several => Err(format!("expected one scenario, found {several}")),
    }
}

impl Source {
    pub(crate) fn is_markdown(&self) -> bool {
        let extension = self.path.as_deref().and_then(Path::extension).unwrap_or_default();
        MARKDOWN.iter().any(|known| extension.eq_ignore_ascii_case(known))
    }

    /// A Markdown file can also be a scenario itself, such as a list of steps, and then its syntax errors are useful.
    fn is_post(&self, text: &str) -> bool {
        self.is_markdown()
            && Scenario::parse_with(text, js::engine).is_err()
            && !text.trim_start().starts_with("raft 1")
    }

    /// The text of the scenario. A link is decoded.
    pub(crate) fn text(&self) -> Result<(String, Option<Permalink>), String> {
        let in_place = |error: &dyn std::fmt::Display| format!("{}: {error}", self.name);
        let text = decode(&self.bytes).map_err(|error| in_place(&error))?;
        let Some(link) = Permalink::read(&text).map_err(|e| in_place(&e))? else {
            if self.is_post(&text) {
                return Err(in_place(
                    &"this is a Markdown file, not a scenario: use `raft check` to run its `raft` blocks, or `raft markdown` to draw them",
                ));
            }
            return Ok((text, None));
        };
        if has_moves(&link) {
            return Err(in_place(
                &"only the playground can replay the moves in this URL: open it, press Share, and use that link instead",
            ));
        }
        let text = match packed::text(&link).map_err(|e| in_place(&e))? {
            Some(unpacked) => unpacked,
            None => linked_text(&link).map_err(|e| in_place(&e))?.into(),
        };
        Ok((text, Some(link)))
    }
}

/// Whether the page shows a reader's variation instead of the link's scenario. `www/features/what-if/attempts.ts` defines the format.
fn has_moves(link: &Permalink) -> bool {
    let variations = link.note("variations").unwrap_or_default().replace('+', " ");
    let words: Vec<&str> = variations.split_whitespace().collect();
    // A fork without moves shows the story itself, and so does the initial cluster of *Your own case*.
    !matches!(words[..], [] | [.., "at", _, _] | ["own", "5", "paper", "0"])
}

/// The scenario of a link. A short link names a built-in one.
fn linked_text(link: &Permalink) -> Result<&str, String> {
    let Some(name) = link.note("scenario") else {
        return Ok(&link.text);
    };
    let name = name.replace(".s", "/");
    match built_in_text(&name) {
        Some(text) => Ok(text),
        None => Err(format!(
            "this link names the scenario {name:?}, which this release does not have"
        )),
    }
}

/// Tells whether an argument is a link or a scenario on one line instead of a file name. To read a file with such a name, write `./` before
/// it.
fn is_scenario(name: &str) -> bool {
    name.contains("://")
        || ["raft ", "raft+", "raft%2", "#"]
            .iter()
            .any(|start| name.trim_start_matches('<').starts_with(start))
        || name.contains([';', '\n']) && !Path::new(name).exists()
}

/// The scenario of the playground with this name. A file with the same name comes first.
fn built_in(name: &str) -> Option<&'static str> {
    built_in_text(name).filter(|_| !Path::new(name).exists())
}

pub(crate) fn built_in_text(name: &str) -> Option<&'static str> {
    let (_, text) = BUILT_IN.iter().find(|(known, _)| *known == name)?;
    Some(text)
}

/// The names of the built-in scenarios in a folder such as `experiments/`, without it.
pub(crate) fn built_in_names(folder: &str) -> Vec<&'static str> {
    BUILT_IN
        .iter()
        .filter_map(|(name, _)| name.strip_prefix(folder))
        .collect()
}

/// The scenario of the playground that the author of an unknown name probably meant, as the end of an error message.
fn suggestion(name: &str) -> String {
    let name = name.strip_prefix("scenarios/").unwrap_or(name);
    let name = name.strip_suffix(".raft").unwrap_or(name);
    let known: Vec<&str> = BUILT_IN.iter().map(|(known, _)| *known).collect();
    let in_folder = |known: &&str| known.rsplit('/').next() == Some(name);
    let meant = known
        .iter()
        .copied()
        .find(in_folder)
        .or_else(|| nearest(name, &known));
    meant.map_or_else(String::new, |meant| format!("; did you mean \"{meant}\"?"))
}

fn expand(path: &Path) -> Result<Vec<PathBuf>, String> {
    if !path.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }
    let mut found = scenarios_in(path)?;
    if found.is_empty() {
        for folder in list(path)?.into_iter().filter(|p| p.is_dir()) {
            found.extend(scenarios_in(&folder)?);
        }
    }
    if found.is_empty() {
        return Err(format!("{}: no .raft file in this directory", path.display()));
    }
    Ok(found)
}

/// Adds the `.raft` files in a folder and in all folders below it. It follows no link to a folder, which could lead in a circle.
fn scenarios_below(folder: &Path, found: &mut Vec<PathBuf>) -> Result<(), String> {
    found.extend(scenarios_in(folder)?.into_iter().filter(|path| !path.is_dir()));
    let mut folders = list(folder)?
        .into_iter()
        .filter(|path| path.is_dir() && !path.is_symlink());
    folders.try_for_each(|folder| scenarios_below(&folder, found))
}

/// Returns the `.raft` files in a folder.
fn scenarios_in(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let is_scenario = |path: &PathBuf| path.extension().is_some_and(|e| e == "raft");
    Ok(list(folder)?.into_iter().filter(is_scenario).collect())
}

/// Returns the entries of a folder in alphabetical order.
fn list(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = std::fs::read_dir(folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let mut found: Vec<PathBuf> = entries.flatten().map(|e| e.path()).collect();
    found.sort();
    Ok(found)
}

fn bytes(source: impl Read) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(MAX_BYTES).read_to_end(&mut bytes)?;
    Ok(bytes)
}

pub(crate) fn parse(source: &Source) -> Result<Named, String> {
    let (text, link) = source.text()?;
    let scenario = Scenario::parse_with(&text, js::engine);
    let is_cut_off = link.as_ref().is_some_and(|link| !link.is_whole());
    let reason = if is_cut_off {
        "this link was cut off or changed: "
    } else {
        ""
    };
    let mut scenario = scenario.map_err(|first| {
        mistakes::errors(&text, first, |error| format!("{}: {reason}{error}", source.name))
    })?;
    raft_lab::resolve_steps(&mut scenario);
    scenario.program = scenario
        .program
        .map(|program| with_deadline(program, source.name.clone()));
    Ok(Named {
        scenario,
        name: source.name.clone(),
        expected_fingerprint: link.as_ref().and_then(expected_fingerprint),
        release: link.as_ref().and_then(|link| link.note("by")).map(printable),
        is_cut_off,
        outline: Outline::of(&text),
        text,
        link,
    })
}

/// A scenario whose program takes too long is input that cannot be used: the status is 2.
fn with_deadline(program: Program, name: String) -> Program {
    js::with_deadline(program, js::DEADLINE, move |refusal| {
        eprintln!("raft: {name}: {refusal}");
        2
    })
}

/// Returns the beginning of the fingerprint that a link carries, if it is valid.
fn expected_fingerprint(link: &Permalink) -> Option<String> {
    let digits = link.note("is")?;
    let are_hex = digits.len() <= 16 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    are_hex.then(|| digits.to_ascii_lowercase())
}

/// The release that a link names, without characters that no version has.
fn printable(release: &str) -> String {
    release
        .chars()
        .filter(|c| c.is_ascii_alphanumeric() || *c == '.')
        .take(20)
        .collect()
}

/// Parses a time as the scenario language writes it.
pub(crate) fn time(text: &str) -> Result<WorldTime, String> {
    match Scenario::parse(&format!("raft 1;@{text} end")) {
        Ok(scenario) if !text.contains([' ', ';', '#']) => Ok(scenario.ends_at()),
        _ => Err("expected a time such as 1500ms or 1.5s".into()),
    }
}

/// What is wrong with arguments, on one line: the first paragraph of clap's message. The usage follows it.
pub(crate) fn problem(error: &clap::Error) -> String {
    let message = error.render().to_string();
    let problem = message.split("\n\n").next().unwrap_or_default();
    let lines: Vec<&str> = problem.lines().map(str::trim).collect();
    lines.join(" ").trim_start_matches("error: ").into()
}
