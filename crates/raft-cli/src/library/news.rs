//! Tells on standard error how a search with a library goes, also if that is no terminal. One run can take long, so a thread does it.

use super::report::with_margin;
use crate::progress::{INTERVAL, StatusLine};
use std::io::{IsTerminal, Write, stderr};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

/// Without a terminal, the first line about the progress comes after this time. The gaps then double up to the longest one.
const FIRST_GAP: Duration = Duration::from_secs(2);
const LONGEST_GAP: Duration = Duration::from_secs(10);

/// Dropping it clears the line of a terminal.
pub(super) struct NewsLine {
    sender: Sender<Item>,
    thread: Option<JoinHandle<()>>,
}

enum Item {
    Progress(String),
    Urgent(String),
    End,
}

impl NewsLine {
    pub(super) fn new() -> NewsLine {
        let (sender, items) = channel();
        let thread = Some(std::thread::spawn(move || print(&items)));
        NewsLine { sender, thread }
    }

    /// Replaces the text about the progress.
    pub(super) fn show(&self, text: String) {
        let _ = self.sender.send(Item::Progress(text));
    }

    /// Prints a line that stays, at once.
    pub(super) fn say(&self, text: String) {
        let _ = self.sender.send(Item::Urgent(text));
    }
}

impl Drop for NewsLine {
    fn drop(&mut self) {
        let _ = self.sender.send(Item::End);
        self.thread.take().map(JoinHandle::join);
    }
}

fn print(items: &Receiver<Item>) {
    let (began, mut line, mut progress) = (Instant::now(), StatusLine::new(), String::new());
    let is_terminal = stderr().is_terminal();
    // As comments, these lines leave a find readable if both outputs go to one file.
    let comment = |text: &str| {
        let text = format!("{} s: {text}", began.elapsed().as_secs());
        let _ = stderr().write_all(with_margin("# ", [text]).as_bytes());
    };
    let mut due = if is_terminal { INTERVAL } else { FIRST_GAP };
    loop {
        match items.recv_timeout(due.saturating_sub(began.elapsed())) {
            Ok(Item::Progress(text)) => progress = text,
            Ok(Item::Urgent(text)) => {
                line.clear();
                comment(&text);
            }
            Ok(Item::End) | Err(RecvTimeoutError::Disconnected) => return,
            Err(RecvTimeoutError::Timeout) => {}
        }
        let now = began.elapsed();
        if now >= due && is_terminal {
            line.show(&progress);
            due = now + INTERVAL;
        } else if now >= due {
            comment(&progress);
            due = now + now.min(LONGEST_GAP);
        }
    }
}
