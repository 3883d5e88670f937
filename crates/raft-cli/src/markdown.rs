//! `raft markdown`

mod alt;
mod blocks;
mod fences;
mod flags;
mod image;
mod live;
mod pictures;
mod scenarios;
mod skipped;
mod solutions;

pub(crate) use scenarios::{PostBlock, scenarios_in};

use crate::mistakes;
use crate::picture::{self, Figure, Picture, Problem, View};
use crate::{link, output};
use blocks::{Block, line_number};
use image::{Edit, NewImage};
use pictures::{PictureFiles, Shown};
use raft_scenario::{ParseError, Scenario, decode, utf8};
use solutions::Published;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Replace the scenarios in a Markdown file with pictures that link to the playground
#[derive(clap::Args)]
#[command(override_usage = "raft markdown [OPTIONS] <POST>", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// The Markdown file, or `-` for standard input
    post: PathBuf,
    /// Write the result to this file instead of standard output. It can be the input file.
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true)]
    output: Option<PathBuf>,
    /// The playground URL that the pictures link to. Leave it empty for no links.
    #[arg(long, value_name = "URL")]
    home: Option<String>,
    /// Mark each figure's link, so that markdown.js replaces the picture with the live figure. Later runs keep the marks.
    #[arg(long)]
    live: bool,
    /// Publish each puzzle's `solve`, `impossible` and `point` in its link, so that readers can look up the solution
    #[arg(long)]
    solutions: bool,
    /// Write the pictures to this directory instead of next to the output file
    #[arg(long, value_name = "DIR", requires = "pictures_url")]
    pictures: Option<PathBuf>,
    /// The URL at which your site serves the pictures' directory, such as `/images/`
    #[arg(long, value_name = "URL")]
    pictures_url: Option<String>,
}

const AFTER_HELP: &str = "\
A scenario is a code block tagged `raft`. Its `#|` lines say what is shown, and `#| figure: false` leaves
it alone. Flags of `raft picture` can follow the word `raft`:

  ```raft --width 500
  raft 1
  #| show: cluster logs
  #| alt: S1 wins the election
  @0ms timeout S1
  @1s end
  ```

A comment in the output keeps the scenario, so it can be edited and drawn again. Captions and any other
text that you add stay as they are.

Example:
  raft markdown README.md -o README.md
  raft markdown content/post.md -o content/post.md --live --pictures static/images --pictures-url /images/";

/// Drawing this many takes a few seconds.
const FIGURES_PER_REPORT: usize = 10;

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let Arguments {
        post,
        output,
        home,
        live,
        solutions,
        pictures: directory,
        pictures_url,
    } = arguments;
    let home = checked_home(home.as_deref())?;
    if *live && home.is_empty() {
        return Err("--live needs the pictures' links, so --home cannot be empty".into());
    }
    let is_piped = post.as_os_str() == "-";
    let name = if is_piped {
        "standard input".into()
    } else {
        post.display().to_string()
    };
    let bytes = read(post, is_piped).map_err(|error| format!("{name}: {error}"))?;
    // A post is written back, so UTF-16 is refused too.
    let saved = utf8(&bytes).map_err(|error| format!("{name}: {error}"))?;
    let file = decode(&bytes).map_err(|error| format!("{name}: {error}"))?;
    let output = output.as_deref().unwrap_or(Path::new("-"));
    let is_stream = output::is_stdout(output) || output.exists() && !output.is_file();
    if is_piped && is_stream {
        return Err("there is nowhere to write the pictures: name the output file with -o".into());
    }
    let url = checked_prefix(pictures_url.as_deref().unwrap_or_default())?;
    let files_of = |post| PictureFiles::new(post, directory.as_deref(), &url);
    let source = Post {
        name: &name,
        file: &file,
        home,
        is_live: *live,
        has_solutions: *solutions,
        old_pictures: files_of(if is_piped { output } else { post }),
        pictures: files_of(if is_stream { post } else { output }),
    };
    let Drawn { edits, pictures } = source.draw(is_stream || output::is_same_file(post, output))?;
    let content = saved_like(saved, edited(&file, edits));
    // Nothing is written if there is an error in any scenario.
    if let Some(directory) = directory
        && !pictures.is_empty()
    {
        output::create_directory(directory)?;
    }
    for (path, svg) in pictures {
        output::write(path, svg)?;
    }
    output::write(output, content)?;
    Ok(ExitCode::SUCCESS)
}

/// Restores what decoding has taken from a post: its byte order mark, and the line ends of a file that has only `\r`.
fn saved_like(saved: &str, mut text: String) -> String {
    if saved.contains('\r') && !saved.contains('\n') {
        text = text.replace('\n', "\r");
    }
    if saved.starts_with('\u{feff}') {
        text.insert(0, '\u{feff}');
    }
    text
}

fn read(post: &Path, is_piped: bool) -> std::io::Result<Vec<u8>> {
    if !is_piped {
        return std::fs::read(post);
    }
    let mut bytes = Vec::new();
    std::io::stdin().read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// The address of the playground: the given one, or else that of the project's website.
fn checked_home(given: Option<&str>) -> Result<&str, String> {
    let home = given.or(link::HOME).ok_or(
        "the playground's URL is unknown: add --home https://…/, or --home '' for pictures without links",
    )?;
    check_url("--home", home)?;
    Ok(home)
}

/// What precedes the name of a picture in its URL.
fn checked_prefix(given: &str) -> Result<String, String> {
    check_url("--pictures-url", given)?;
    let slash = if given.is_empty() || given.ends_with('/') {
        ""
    } else {
        "/"
    };
    Ok(format!("{given}{slash}"))
}

fn check_url(flag: &str, url: &str) -> Result<(), String> {
    if url.contains(|c: char| c.is_whitespace() || c.is_control() || "<>()#".contains(c)) {
        return Err(format!(
            "{flag} {url}: expected a URL without #, spaces or brackets"
        ));
    }
    Ok(())
}

struct Post<'a> {
    /// What messages call it.
    name: &'a str,
    file: &'a str,
    home: &'a str,
    /// Whether all figures get the mark for `markdown.js`.
    is_live: bool,
    /// Whether the links of puzzles have their solutions.
    has_solutions: bool,
    /// Those of the input.
    old_pictures: PictureFiles<'a>,
    /// Those of the output.
    pictures: PictureFiles<'a>,
}

#[derive(Default)]
struct Drawn {
    edits: Vec<Edit>,
    pictures: Vec<(PathBuf, String)>,
}

impl Post<'_> {
    /// `has_own_pictures`: the pictures are named after the post itself, not after another output file.
    fn draw(&self, has_own_pictures: bool) -> Result<Drawn, String> {
        let (blocks, images) = (blocks::find(self.file), image::find(self.file));
        for (at, missing) in &blocks.unpaired {
            eprintln!(
                "raft: {}",
                self.located(
                    *at,
                    &format!("this figure was skipped, because it lacks {missing}")
                )
            );
        }
        for (line, why) in skipped::find(self.file, &blocks.all) {
            mistakes::warn(&format!("{}: line {line}", self.name), why, None);
        }
        let has_comments =
            !blocks.unpaired.is_empty() || blocks.all.iter().any(|block| !block.body.is_empty());
        let (mut chosen, mut figures) = (Vec::new(), Vec::new());
        for block in blocks.all {
            if let Some(figure) = Figure::of_block(&block.text)? {
                figures.push((self.scenario_of(&block)?, figure));
                chosen.push(block);
            }
        }
        let assigned = self
            .pictures
            .assign(self.file, &chosen, &images, has_own_pictures || has_comments);
        let mut drawn = Drawn::default();
        for ((block, (scenario, figure)), (file_name, shown)) in chosen.iter().zip(&figures).zip(&assigned) {
            self.pictures.existing(file_name)?;
            let (svg, edits) = self.draw_block(block, scenario, figure, file_name, shown)?;
            drawn.edits.extend(edits);
            drawn.pictures.push((self.pictures.path(file_name), svg));
            let (done, all) = (drawn.pictures.len(), chosen.len());
            if done.is_multiple_of(FIGURES_PER_REPORT) && done < all {
                eprintln!("raft: {}: drew {done} of {all} figures", self.name);
            }
        }
        Ok(drawn)
    }

    fn scenario_of(&self, block: &Block) -> Result<Scenario, String> {
        let in_file = |mut error: ParseError| {
            let (line, column) = block.place(self.file, error.line, error.column);
            (error.line, error.column) = (line as u32, column as u32);
            format!("{}: {error}", self.name)
        };
        let mut scenario =
            Scenario::parse(&block.text).map_err(|first| mistakes::errors(&block.text, first, in_file))?;
        raft_lab::resolve_steps(&mut scenario);
        Ok(scenario)
    }

    /// Draws a block, and prints its warnings.
    fn picture_of(
        &self,
        block: &Block,
        scenario: &Scenario,
        published: &Published,
        shown: &Shown,
    ) -> Result<Picture, String> {
        let place = |line: Option<u32>| {
            let in_file = match line {
                Some(line) => block.place(self.file, line, 1).0,
                None => line_number(self.file, block.range.start),
            };
            format!("{}: line {in_file}", self.name)
        };
        let (mut look, ignored) =
            flags::parse(&block.flags).map_err(|error| self.located(block.range.start, &error))?;
        for word in ignored {
            mistakes::warn(
                &place(None),
                &format!("“{word}” is ignored, because it is not a flag of `raft picture`."),
                None,
            );
        }
        if matches!(shown, Shown::Elsewhere) {
            let message = "The post shows this picture from another directory. To update it there, add --pictures and --pictures-url.";
            mistakes::warn(&place(None), message, None);
        }
        let is_marked = !self.home.is_empty() && live::is_marked(self.file, block, shown);
        look.is_live = is_marked || self.is_live && !live::has_authors_link(shown);
        let mut picture = picture::draw(&published.scenario, &published.figure, &look)
            .map_err(|Problem { line, message }| format!("{}: {message}", place(line)))?;
        let stays = |why| {
            mistakes::warn(
                &place(None),
                &format!("This picture will not come alive, because {why}."),
                None,
            );
        };
        if look.is_live && !live::mark(&mut picture, &look) {
            stays("it is not a figure. Add `--view stage` after the word `raft`");
        } else if self.is_live && !look.is_live {
            stays("you have written its link or its markup yourself");
        }
        picture::warn(&block.text, scenario, &published.figure, &look, &place)?;
        Ok(picture)
    }

    /// Returns the picture, and the edits that make the post show it.
    fn draw_block(
        &self,
        block: &Block,
        scenario: &Scenario,
        figure: &Figure,
        file_name: &str,
        shown: &Shown,
    ) -> Result<(String, Vec<Edit>), String> {
        let in_line = |error: String| self.located(block.range.start, &error);
        let published = Published::new(scenario, figure, self.has_solutions);
        let picture = self.picture_of(block, scenario, &published, shown)?;
        let link = self.link(&published.scenario, &picture).map_err(in_line)?;
        let describe = |title: &str| alt::describe(title, scenario, &picture);
        let stated_alt = figure.value("alt").filter(|alt| !alt.is_empty());
        let alt = stated_alt.map_or_else(|| describe(&scenario.title), alt::as_markdown);
        let mut new = NewImage {
            alt: &alt,
            url: &self.pictures.url(file_name),
            link: link.as_deref(),
        };
        let edits = match shown {
            Shown::NotYet if block.body.is_empty() => {
                vec![(
                    block.range.clone(),
                    block.with_picture(self.file, &new.markdown()),
                )]
            }
            Shown::NotYet => {
                let paragraph = block.indented(self.file, &format!("\n\n{}", new.markdown()));
                vec![(block.range.end..block.range.end, paragraph)]
            }
            Shown::Image(image) => {
                let old_alt = &self.file[image.alt.clone()];
                let old_svg = self.old_pictures.shown_by(image);
                if stated_alt.is_none() && !alt::is_generated(old_alt, &old_svg.unwrap_or_default(), describe)
                {
                    new.alt = old_alt;
                }
                image.update(&new)
            }
            Shown::ByAuthor | Shown::Elsewhere => Vec::new(),
        };
        Ok((alt::record(&picture.svg, &alt), edits))
    }

    fn link(&self, scenario: &Scenario, picture: &Picture) -> Result<Option<String>, String> {
        if self.home.is_empty() {
            return Ok(None);
        }
        let plays = picture.view == View::Stage && !picture.is_at_stated;
        let is_in_notes = picture.notes.contains_key("at");
        let moment = (!plays && !is_in_notes && picture.at < scenario.ends_at()).then_some(picture.at);
        let fragment = link::fragment(scenario, picture.fingerprint.as_deref(), moment, &picture.notes)?;
        Ok(Some(format!("{}#{fragment}", self.home)))
    }

    fn located(&self, at: usize, message: &str) -> String {
        format!("{}: line {}: {message}", self.name, line_number(self.file, at))
    }
}

fn edited(file: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_key(|(range, _)| (range.start, range.end));
    let (mut text, mut copied) = (String::new(), 0);
    for (range, new) in edits {
        // Overlaps need contrived Markdown, such as one link around two figures.
        if range.start >= copied {
            text += &file[copied..range.start];
            text += &new;
            copied = range.end;
        }
    }
    text + &file[copied..]
}
