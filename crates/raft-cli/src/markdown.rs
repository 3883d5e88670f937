//! `raft markdown`

mod blocks;

use crate::input;
use crate::link;
use crate::out::out;
use crate::picture::{self, Look, Picture, View};
use blocks::Block;
use clap::Parser;
use raft_scenario::{Command, ParseError, Scenario, decode};
use raft_trace::WorldTime;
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
}

const AFTER_HELP: &str = "\
A scenario is a code block tagged `raft`. Flags of `raft picture` can follow this word:

  ```raft --view cluster --at 600ms
  raft 1
  @0ms timeout S1
  @1s end
  ```

The pictures are written next to the output file. A comment in it keeps the scenario, so it can be edited
and drawn again.

Example:
  raft markdown README.md -o README.md";

/// The flags after the word `raft`.
#[derive(Parser)]
#[command(no_binary_name = true, disable_help_flag = true)]
struct Flags {
    #[command(flatten)]
    look: Look,
}

/// The longest description of a picture, in bytes. Only whole captions are left out.
const LONGEST_DESCRIPTION: usize = 400;

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let Arguments { post, output, home } = arguments;
    let home = checked_home(home.as_deref())?;
    let is_piped = post.as_os_str() == "-";
    let name = if is_piped {
        "standard input".into()
    } else {
        post.display().to_string()
    };
    let mut bytes = Vec::new();
    let read = if is_piped {
        std::io::stdin().read_to_end(&mut bytes).map(|_| bytes)
    } else {
        std::fs::read(post)
    };
    let bytes = read.map_err(|error| format!("{name}: {error}"))?;
    let file = decode(&bytes).ok_or_else(|| format!("{name}: this is not a text file"))?;
    let target = match output {
        None if is_piped => {
            return Err("there is nowhere to write the pictures: name the output file with -o".into());
        }
        output => output.as_ref().unwrap_or(post),
    };
    let (mut text, mut copied, mut pictures) = (String::new(), 0, Vec::new());
    for (i, block) in blocks::find(&file).iter().enumerate() {
        let path = picture_path(target, i + 1);
        let (svg, shown) = draw(block, &file, &path, home).map_err(|error| format!("{name}: {error}"))?;
        text += &file[copied..block.range.start];
        text += &block.with_picture(&file, &shown);
        copied = block.range.end;
        pictures.push((path, svg));
    }
    text += &file[copied..];
    // Nothing is written if there is an error in any scenario.
    let write = |path: &Path, text: &str| {
        std::fs::write(path, text).map_err(|error| format!("{}: {error}", path.display()))
    };
    for (path, svg) in &pictures {
        write(path, svg)?;
    }
    match output {
        Some(output) => write(output, &text)?,
        None => out!("{text}"),
    }
    Ok(ExitCode::SUCCESS)
}

/// The address of the playground: the given one, or else that of the project's website.
fn checked_home(given: Option<&str>) -> Result<&str, String> {
    let home = given.or(link::HOME).ok_or(
        "the playground's URL is unknown: add --home https://…/, or --home '' for pictures without links",
    )?;
    if home.contains(|c: char| c.is_whitespace() || c.is_control() || "<>()#".contains(c)) {
        return Err(format!(
            "--home {home}: expected a URL without #, spaces or brackets"
        ));
    }
    Ok(home)
}

/// `post.1.svg` next to `post.md`.
fn picture_path(target: &Path, number: usize) -> PathBuf {
    let stem = target.file_stem().unwrap_or_default().to_string_lossy();
    target.with_file_name(format!("{stem}.{number}.svg"))
}

/// Draws a block. Returns the picture, and the Markdown that shows it.
fn draw(block: &Block, file: &str, path: &Path, home: &str) -> Result<(String, String), String> {
    let in_line = |error| format!("line {}: {error}", block.line(file));
    let words = shlex::split(&block.flags).ok_or_else(|| in_line("a quotation mark is not closed".into()))?;
    let flags = Flags::try_parse_from(words);
    let Flags { look } = flags.map_err(|error| in_line(input::problem(&error)))?;
    let scenario = Scenario::parse(&block.text).map_err(|error| {
        let (line, column) = block.place(file, error.line, error.column);
        let (line, column) = (line as u32, column as u32);
        ParseError {
            line,
            column,
            ..error
        }
        .to_string()
    })?;
    let Picture {
        svg,
        at,
        scene,
        fingerprint,
    } = picture::draw(&scenario, &look).map_err(in_line)?;
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_plain = name.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
    let address = if is_plain {
        name.into()
    } else {
        format!("<{name}>")
    };
    let picture = format!("![{}]({address})", escape(&describe(&scenario, &look, at)));
    if home.is_empty() {
        return Ok((svg, picture));
    }
    let plays = look.view() == View::Stage && look.at.is_none();
    let moment = (!plays && at < scenario.ends_at()).then_some(at);
    let fragment = link::fragment(&scenario, fingerprint.as_deref(), moment, &scene).map_err(in_line)?;
    Ok((svg, format!("[{picture}]({home}#{fragment})")))
}

/// The title and the captions: for one moment the latest caption, otherwise all of them.
fn describe(scenario: &Scenario, look: &Look, at: WorldTime) -> String {
    let captions = scenario.script.iter().filter(|timed| timed.at <= at);
    let mut captions: Vec<&str> = captions
        .filter_map(|timed| match &timed.command {
            Command::Say(text, ..) if !text.is_empty() => Some(&**text),
            _ => None,
        })
        .collect();
    if matches!(look.view(), View::Cluster | View::Stage) {
        captions.drain(..captions.len().saturating_sub(1));
    }
    let title = if scenario.title.is_empty() {
        "A run of Raft"
    } else {
        &scenario.title
    };
    let mut description = title.to_string();
    for caption in captions {
        if description.len() + caption.len() > LONGEST_DESCRIPTION {
            break;
        }
        let end = if description.ends_with(['.', '!', '?', '…']) {
            " "
        } else {
            ". "
        };
        description = description + end + caption;
    }
    description
}

/// Marks the characters that have a meaning in Markdown or MDX.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for sign in text.chars() {
        if "\\[]{}*_`<&~$".contains(sign) {
            escaped.push('\\');
        }
        escaped.push(sign);
    }
    escaped
}
