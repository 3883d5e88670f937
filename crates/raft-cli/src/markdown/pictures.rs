//! The picture files of a post: which one belongs to which block, and which may be replaced.

use super::alt;
use super::blocks::Block;
use super::image::Image;
use raft_scenario::decode;
use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// How a post shows the picture of a block.
pub(super) enum Shown<'a> {
    NotYet,
    Image(&'a Image),
    /// In the author's own markup, such as `<img src="post.1.svg" width="300">`.
    ByAuthor,
    /// From a directory that this run was not told about.
    Elsewhere,
}

/// `post.1.svg`, `post.2.svg` and so on, for `post.md`.
pub(super) struct PictureFiles<'a> {
    post: &'a Path,
    stem: String,
    /// Where they are, if not next to the post.
    directory: Option<&'a Path>,
    /// What precedes a name in its URL.
    prefix: &'a str,
}

impl<'a> PictureFiles<'a> {
    pub(super) fn new(post: &'a Path, directory: Option<&'a Path>, prefix: &'a str) -> Self {
        let stem = post.file_stem().unwrap_or_default().to_string_lossy().into();
        PictureFiles {
            post,
            stem,
            directory,
            prefix,
        }
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        match self.directory {
            Some(directory) => directory.join(name),
            None => self.post.with_file_name(name),
        }
    }

    pub(super) fn url(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    /// The picture that an image shows so far. An earlier run may have put it next to the post.
    pub(super) fn shown_by(&self, image: &Image) -> Option<String> {
        let (prefix, name) = image.prefix_and_name();
        let directory = if prefix.is_empty() { None } else { self.directory };
        PictureFiles::new(self.post, directory, prefix)
            .existing(name)
            .ok()?
    }

    /// The picture with this name, if `raft` has drawn it. Fails if another file has the name.
    pub(super) fn existing(&self, name: &str) -> Result<Option<String>, String> {
        let path = self.path(name);
        let problem = match fs::metadata(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            Err(error) => error.to_string(),
            Ok(file) if file.len() == 0 => return Ok(None),
            Ok(_) => match fs::read_to_string(&path) {
                Ok(svg) if is_drawn_by_raft(&svg) => return Ok(Some(svg)),
                Err(error) if error.kind() != ErrorKind::InvalidData => error.to_string(),
                _ => "raft did not draw this file, so nothing was written: rename or delete it".into(),
            },
        };
        Err(format!("{}: {problem}", path.display()))
    }

    /// The file name for each block. A picture keeps its name, because other pages may refer to it.
    ///
    /// `is_processed`: the post may be a result of this command, so a picture that it shows without a block has no other source. Otherwise it
    /// can refer to the picture that an earlier run drew for one of its blocks.
    pub(super) fn assign<'i>(
        &self,
        file: &str,
        blocks: &[Block],
        images: &'i [Image],
        is_processed: bool,
    ) -> Vec<(String, Shown<'i>)> {
        let mut taken = BTreeSet::new();
        let mut kept = Vec::new();
        for block in blocks {
            let (number, shown) = self.shown(file, block, images, &taken);
            let is_free = number.is_some_and(|number| taken.insert(number));
            kept.push((if is_free { number } else { None }, shown));
        }
        let must_stay = |number: &usize| match self.existing(&self.name(*number)) {
            Ok(Some(svg)) => is_processed || !alt::has_record(&svg),
            _ => false,
        };
        taken.extend(self.mentioned(file).filter(must_stay));
        // Posts that share a directory can have the same name, such as `index.md`. A picture there is this post's only if it shows it.
        let earlier = self.directory.map(|_| fs::read(self.post).unwrap_or_default());
        let earlier = earlier.as_deref().map(|bytes| decode(bytes).unwrap_or_default());
        let is_foreign = |name: String| {
            earlier
                .as_ref()
                .is_some_and(|post| self.path(&name).exists() && !post.contains(&self.url(&name)))
        };
        let mut free = (1..).filter(|number| !taken.contains(number) && !is_foreign(self.name(*number)));
        let mut assigned = Vec::new();
        for (number, shown) in kept {
            let number = number.or_else(|| free.next()).expect("an endless range");
            assigned.push((self.name(number), shown));
        }
        assigned
    }

    /// Finds a block's picture among those that the author may have put beside it.
    fn shown<'i>(
        &self,
        file: &str,
        block: &Block,
        images: &'i [Image],
        taken: &BTreeSet<usize>,
    ) -> (Option<usize>, Shown<'i>) {
        let mut candidates = Vec::new();
        let mut otherwise = Shown::ByAuthor;
        for image in images {
            let is_inside = block.body.iter().any(|part| part.contains(&image.alt.start));
            let (prefix, name) = image.prefix_and_name();
            if is_inside && let Some((stem, number)) = split_name(name) {
                let is_ours = stem == self.stem;
                if prefix == self.prefix {
                    if is_ours {
                        candidates.push((Some(number), image));
                    } else if self.existing(name).is_ok() {
                        candidates.push((None, image)); // the post had another name
                    }
                } else if self.prefix.is_empty() {
                    if is_ours {
                        otherwise = Shown::Elsewhere;
                    }
                } else if is_ours || image.run_url().is_some() {
                    // The picture moves, and its name may be taken in the new directory.
                    let keeps_name = is_ours && (self.directory.is_none() || !self.path(name).exists());
                    candidates.push((keeps_name.then_some(number), image));
                }
            }
        }
        let best = candidates.into_iter().min_by_key(|(number, image)| {
            let is_taken = number.is_some_and(|number| taken.contains(&number));
            (image.run_url().is_none(), number.is_none(), is_taken, *number)
        });
        if let Some((number, image)) = best {
            return (number, Shown::Image(image));
        }
        let mut mentioned = block
            .body
            .iter()
            .flat_map(|part| self.mentioned(&file[part.clone()]));
        match mentioned.find(|number| !taken.contains(number)) {
            Some(number) => (Some(number), otherwise),
            None => (None, Shown::NotYet),
        }
    }

    fn name(&self, number: usize) -> String {
        format!("{}.{number}.svg", self.stem)
    }

    /// The numbers of the pictures whose names occur in a text.
    fn mentioned(&self, text: &str) -> impl Iterator<Item = usize> {
        text.match_indices(".svg").filter_map(|(at, _)| {
            let (before, number) = text[..at].rsplit_once('.')?;
            before.strip_suffix(&self.stem)?;
            number.parse().ok()
        })
    }
}

/// `post` and 1 for `post.1.svg`.
fn split_name(name: &str) -> Option<(&str, usize)> {
    let (stem, number) = name.strip_suffix(".svg")?.rsplit_once('.')?;
    Some((stem, number.parse().ok()?))
}

/// The pictures of all releases begin with these lines (`www/features/figures/export/renderer.ts`). A drawing program that saves one changes them.
fn is_drawn_by_raft(svg: &str) -> bool {
    let mut lines = svg.lines();
    [
        ("<svg xmlns=", r#"desc">"#),
        (" <title id=", "</title>"),
        (" <desc id=", "</desc>"),
        (" <style>", "</style>"),
        (" <rect class=", r#" width="100%" height="100%"/>"#),
    ]
    .iter()
    .all(|(start, end)| {
        lines
            .next()
            .is_some_and(|line| line.starts_with(start) && line.ends_with(end))
    })
}
