//! Parses `note`, and checks how many notes show at once.

use super::parser::{Parser, limited};
use crate::text::cursor::Token;
use crate::text::values::{self, Arrow, named_server, starts_with_endpoint};
use crate::{AnnotationTarget, Command, ParseError, ShownAnnotations, ToldStep, limits};
use raft_core::{Index, NodeId};
use raft_trace::WorldTime;

const TARGET: &str = "a quoted text, or one target before it: S2, C1, S1->S3, S2:4..5 or entry 4";

impl Parser<'_> {
    pub(super) fn annotation(&mut self) -> Result<Command, ParseError> {
        if !self.has_steps {
            self.no_leader = Some("a note in a timed text names its server");
        }
        let target = self.annotation_target()?;
        if starts_with_endpoint(self.cursor.peek()) {
            return Err(self
                .token()
                .unexpected("a quoted text, because a note has only one target"));
        }
        let (text, token) = self.cursor.quoted()?;
        if !text.is_empty() {
            limited(token, &text, limits::NOTE)?;
            self.annotation_count += 1;
        }
        if self.annotation_count > limits::ALL_NOTES {
            return Err(self.over_limit(token, format!("at most {} notes in a text", limits::ALL_NOTES)));
        }
        Ok(Command::Annotate(target, text.into()))
    }

    fn annotation_target(&mut self) -> Result<AnnotationTarget, ParseError> {
        if self.cursor.is_at_quotation() {
            return Ok(AnnotationTarget::Instant);
        }
        if self.cursor.name(&["entry", "entries"]).is_some() {
            return entries(None, self.cursor.token_before_quotation());
        }
        let (participants, token) = (self.participants(), self.cursor.token_before_quotation());
        if !starts_with_endpoint(token) {
            return Err(token.unexpected(TARGET));
        }
        if let Some((server, range)) = token.split_once(":") {
            return entries(Some(participants.server(server)?), range);
        }
        // A colon ends a token, unless it stands between digits.
        if self.cursor.rest().starts_with(':')
            && self.cursor.peek().text.starts_with(|c: char| c.is_ascii_digit())
        {
            return entries(
                Some(participants.server(token)?),
                self.cursor.token_before_quotation(),
            );
        }
        if named_server(token).is_some() || Arrow::of(token).is_none() {
            return Ok(AnnotationTarget::Endpoint(participants.endpoint(token)?));
        }
        match participants.links(token)?[..] {
            [link] => Ok(AnnotationTarget::Link(link)),
            // Pictures draw both directions between the same two places.
            [link, back] if (link.from, link.to) == (back.to, back.from) => Ok(AnnotationTarget::Link(link)),
            _ => Err(token.unexpected(TARGET)),
        }
    }

    /// Checks a step that follows the steps so far.
    pub(super) fn check_annotation_step(
        &mut self,
        command: &Command,
        token: Token<'_>,
    ) -> Result<(), ParseError> {
        // Steps have no times yet, so count 1 µs for each that takes any.
        let is_note = |command: &Command| matches!(command, Command::Annotate(..));
        let takes_time =
            |step: &&ToldStep| !step.action.is_marker() && !step.action.command().is_some_and(is_note);
        let before = self.scenario.steps.iter().filter(takes_time).count() as u64;
        let at = WorldTime(before + u64::from(!is_note(command)));
        self.annotations.apply(at, command);
        let checked = check_count(&self.annotations, token);
        self.annotations.notes.truncate(limits::NOTES); // so that the next steps are not wrong too
        checked
    }

    /// Timed lines come in any order, so only the whole script can be checked.
    pub(super) fn check_timed_annotations(&self) -> Result<(), ParseError> {
        let (script, mut shown) = (&self.scenario.script, ShownAnnotations::default());
        for (n, (timed, token)) in script.iter().zip(&self.command_times).enumerate() {
            shown.apply(timed.at, &timed.command);
            // A line at the same time can still end older notes.
            if script.get(n + 1).is_none_or(|next| next.at > timed.at) {
                check_count(&shown, *token)?;
            }
        }
        Ok(())
    }
}

fn check_count(shown: &ShownAnnotations, token: Token<'_>) -> Result<(), ParseError> {
    if shown.notes.len() <= limits::NOTES {
        return Ok(());
    }
    Err(token.unexpected(format!(
        "at most {} notes at once. A later say ends all notes, and note S1 \"\" ends that of S1",
        limits::NOTES
    )))
}

/// Parses `4` or `4..5`.
fn entries(server: Option<NodeId>, range: Token<'_>) -> Result<AnnotationTarget, ParseError> {
    let ends = ["..", "-", "~"].iter().find_map(|sign| range.split_once(sign));
    let (first, last) = ends.unwrap_or((range, range));
    let first = values::number(first, 1..=u32::MAX.into())?;
    let last = values::number(last, first..=u32::MAX.into())?;
    Ok(AnnotationTarget::Entries(server, Index(first), Index(last)))
}
