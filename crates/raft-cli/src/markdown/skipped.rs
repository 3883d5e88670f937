//! Finds the code blocks that their author has labelled `raft`, but in a dialect of Markdown that the command does not read.

use super::blocks::{Block, line_number};
use super::fences;

const OTHER_LABEL: &str = "This block is not drawn. Begin it with ```raft.";
const NESTED: &str = "This block is not drawn, because it is indented or inside other markup. Move it to the margin, after an empty line.";

/// The line of each such block, and the warning.
pub(super) fn find(file: &str, blocks: &[Block]) -> Vec<(usize, &'static str)> {
    let mut skipped = Vec::new();
    for fence in fences::scan(file, blocks).fences {
        if fence.is_raft() {
            let has_label = fence.info.split_whitespace().next() == Some("raft");
            let warning = if has_label { NESTED } else { OTHER_LABEL };
            skipped.push((line_number(file, fence.start), warning));
        }
    }
    skipped
}
