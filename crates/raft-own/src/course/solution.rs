//! A complete Raft, and the program after each stage, which is a part of it.

use serde::Serialize;

/// Above its lines stands why they are there, and since which stage: `// 3: One vote a term.`
const COMPLETE: &str = include_str!("solution.js");

/// A program that passes a stage and all before it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Solution {
    /// Its text.
    pub program: String,
    /// The lines that the program of the stage before does not have, from 1 on.
    pub added: Vec<usize>,
    /// The same lines with their reasons, from top to bottom. A new function comes before its parts.
    pub parts: Vec<SolutionPart>,
}

/// Lines that a stage adds.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SolutionPart {
    /// The first of them, from 1 on.
    pub first: usize,
    /// The last of them.
    pub last: usize,
    /// What they do, as one or two sentences.
    pub why: &'static str,
}

/// Lines of the complete program that belong together.
struct Part {
    stage: usize,
    added: SolutionPart,
}

/// The program after this stage.
#[must_use]
pub fn solution(stage: usize) -> Solution {
    let mut parts: Vec<Part> = Vec::new();
    let mut program: Vec<&str> = Vec::new();
    // The part of the next line, and those of the blocks around it.
    let (mut current, mut around) = (0, Vec::new());
    for line in COMPLETE.lines() {
        let text = line.trim();
        if let Some(comment) = text.strip_prefix("//") {
            if let Some((since, why)) = part_begins(comment) {
                current = parts.len();
                let added = SolutionPart {
                    first: usize::MAX,
                    last: 0,
                    why,
                };
                parts.push(Part { stage: since, added });
            }
            continue;
        }
        if text.is_empty() {
            if program.last().is_some_and(|last| !last.is_empty()) {
                program.push("");
            }
            continue;
        }
        if text.starts_with('}') {
            current = around.pop().unwrap_or(current);
        }
        if text.ends_with('{') {
            around.push(current);
        }
        let part = &mut parts[current];
        if part.stage <= stage {
            program.push(line);
            part.added.first = part.added.first.min(program.len());
            part.added.last = program.len();
        }
    }
    parts.retain(|part| part.stage == stage);
    let parts: Vec<SolutionPart> = parts.into_iter().map(|part| part.added).collect();
    let is_added = |line: &usize| parts.iter().any(|part| (part.first..=part.last).contains(line));
    Solution {
        program: program.join("\n").trim_end().to_owned() + "\n",
        added: (1..=program.len()).filter(is_added).collect(),
        parts,
    }
}

/// Reads `3: One vote a term.`
fn part_begins(comment: &'static str) -> Option<(usize, &'static str)> {
    let (stage, why) = comment.split_once(": ")?;
    Some((stage.trim().parse().ok()?, why))
}
