//! The Markdown that shows a picture: `[![alt](post.1.svg)](link)`. An update replaces its parts one by one, so that whatever the author
//! has added around or between them stays.

use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};
use std::ops::Range;

/// A part of the file, and the text that replaces it.
pub(super) type Edit = (Range<usize>, String);

/// What an image should say.
pub(super) struct NewImage<'a> {
    /// As Markdown.
    pub(super) alt: &'a str,
    pub(super) url: &'a str,
    pub(super) link: Option<&'a str>,
}

impl NewImage<'_> {
    pub(super) fn markdown(&self) -> String {
        let image = format!("![{}]({})", self.alt, self.source());
        match self.link {
            Some(link) => format!("[{image}]({link})"),
            None => image,
        }
    }

    fn source(&self) -> String {
        let url = self.url;
        if url.chars().all(|c| c.is_alphanumeric() || "._-/:".contains(c)) {
            url.into()
        } else {
            format!("<{url}>")
        }
    }
}

/// An image in the file.
pub(super) struct Image {
    pub(super) url: String,
    pub(super) alt: Range<usize>,
    source: Range<usize>,
    whole: Range<usize>,
    link: Option<Link>,
}

/// The link around an image.
#[derive(Clone)]
enum Link {
    ToRun { whole: Range<usize>, url: Range<usize> },
    Other,
}

impl Image {
    /// `/images/` and `post.1.svg` for `/images/post.1.svg`.
    pub(super) fn prefix_and_name(&self) -> (&str, &str) {
        self.url
            .split_at(self.url.rfind('/').map_or(0, |slash| slash + 1))
    }

    /// Where the link around the image has its URL, if it leads to a run.
    pub(super) fn run_url(&self) -> Option<Range<usize>> {
        match &self.link {
            Some(Link::ToRun { url, .. }) => Some(url.clone()),
            _ => None,
        }
    }

    pub(super) fn has_authors_link(&self) -> bool {
        matches!(self.link, Some(Link::Other))
    }

    /// The edits that turn this image into the new one. A link of the author's stays.
    pub(super) fn update(&self, new: &NewImage) -> Vec<Edit> {
        let Range { start, end } = self.whole;
        let mut edits = vec![(self.alt.clone(), new.alt.into())];
        if self.url != new.url {
            edits.push((self.source.clone(), new.source()));
        }
        match (&self.link, new.link) {
            (None, Some(link)) => {
                edits.extend([(start..start, "[".into()), (end..end, format!("]({link})"))]);
            }
            (Some(Link::ToRun { url, .. }), Some(link)) => edits.push((url.clone(), link.into())),
            // A link to which the author has added a title stays.
            (Some(Link::ToRun { whole, url }), None) if whole.end == url.end + ")".len() => {
                edits.push((whole.start..whole.start + "[".len(), String::new()));
                edits.push((url.start - "](".len()..whole.end, String::new()));
            }
            _ => {}
        }
        edits
    }
}

/// The images in a file, in their order.
pub(super) fn find(file: &str) -> Vec<Image> {
    let mut found = Vec::new();
    let mut link = None;
    for (event, whole) in Parser::new(file).into_offset_iter() {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                link = Some(match destination(file, &whole, &dest_url) {
                    Some(url) if dest_url.contains("#raft+1") => Link::ToRun { whole, url },
                    _ => Link::Other,
                });
            }
            Event::End(TagEnd::Link) => link = None,
            Event::Start(Tag::Image {
                link_type: LinkType::Inline,
                dest_url,
                ..
            }) => {
                let Some(source) = destination(file, &whole, &dest_url) else {
                    continue;
                };
                found.push(Image {
                    url: dest_url.into_string(),
                    alt: whole.start + "![".len()..source.start - "](".len(),
                    source,
                    whole,
                    link: link.clone(),
                });
            }
            _ => {}
        }
    }
    found
}

/// Where a link or an image has its URL, including any angle brackets. `None` if it is not written as this command writes it.
fn destination(file: &str, whole: &Range<usize>, url: &str) -> Option<Range<usize>> {
    for written in [format!("]({url}"), format!("](<{url}>")] {
        if let Some(at) = file[whole.clone()].rfind(&written) {
            let start = whole.start + at;
            return Some(start + "](".len()..start + written.len());
        }
    }
    None
}
