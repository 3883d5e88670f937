//! The mark in a picture's link with which `markdown.js` replaces the picture by the live figure (`www/embed/live-pictures.ts`).

use super::blocks::Block;
use super::pictures::Shown;
use crate::picture::{Look, Picture, View};

const MARK: &str = "/live=1";

/// Whether the link of a block's picture has the mark, from an earlier run or from the author.
pub(super) fn is_marked(file: &str, block: &Block, shown: &Shown) -> bool {
    match shown {
        Shown::NotYet => false,
        Shown::Image(image) => image.run_url().is_some_and(|url| file[url].contains(MARK)),
        Shown::ByAuthor | Shown::Elsewhere => block.body.iter().any(|part| file[part.clone()].contains(MARK)),
    }
}

/// Whether the link around a picture is one that this command does not write.
pub(super) fn has_authors_link(shown: &Shown) -> bool {
    match shown {
        Shown::NotYet => false,
        Shown::Image(image) => image.has_authors_link(),
        Shown::ByAuthor | Shown::Elsewhere => true,
    }
}

/// Adds the mark, the moment and the theme to the picture's link. Returns false for a plain diagram, which no figure looks like.
pub(super) fn mark(picture: &mut Picture, look: &Look) -> bool {
    if picture.view != View::Stage {
        return false;
    }
    let notes = &mut picture.notes;
    notes.insert("live".into(), "1".into());
    notes.insert("figure".into(), "1".into());
    // Unlike `at`, this leaves the moment at which a loop and Reset begin.
    notes.insert("seen".into(), format!("{}ms", picture.drawn_at.0 as f64 / 1000.0));
    // The theme of a `#|` line is in the link already.
    notes.extend(look.fixed_theme().map(|theme| ("theme".into(), theme)));
    true
}
