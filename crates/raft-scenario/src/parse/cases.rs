//! Parses `case`. At each such line the parser returns to where the shared lines ended, so it reads a case as if it were the only one.

use super::line::LINES;
use super::parser::{Parser, SharedPart, limited, names};
use crate::cases::CaseBody;
use crate::{ParseError, ToldStep, limits};

impl Parser<'_> {
    pub(super) fn is_at_case(&self) -> bool {
        self.cursor.is_at_case(self.cursor.names)
    }

    /// The position of the case that is being read.
    pub(super) fn current_case(&self) -> Option<usize> {
        self.case_lines.list.labels.len().checked_sub(1)
    }

    /// Parses `case "Raft"`. Even a wrong line begins a case, so that the lines below it get no errors of their own.
    pub(super) fn case(&mut self) -> Result<(), ParseError> {
        let word = self.cursor.peek_word();
        if !self.has_steps {
            return Err(
                word.unexpected("a command with a time, because only a text with steps can have cases")
            );
        }
        if self.scenario.past().is_some() {
            return Err(word.unexpected("a step, because a text with times cannot have cases"));
        }
        let case = self.case_lines.list.labels.len();
        let surveyed = self.case_lines.surveyed.get(case).copied().unwrap_or_default();
        self.begin_case(surveyed.clients);
        if case >= limits::CASES {
            return Err(self.over_limit(word, format!("at most {} cases", limits::CASES)));
        }
        if self.scenario.experiment.is_some() {
            return Err(word.unexpected("no case in an experiment, which varies a single run"));
        }
        self.cursor.name(&["case"]);
        self.case_lines.list.labels[case] = self.label()?;
        let mark = self.cursor.peek();
        if self.cursor.keyword("shown") {
            self.only_once(mark, "shown".into())?;
            self.case_lines.list.shown = case;
        }
        self.cursor.end_of_line()?;
        if !surveyed.has_steps {
            return Err(self
                .token()
                .unexpected("a step below this line, such as \"leader S1\""));
        }
        Ok(())
    }

    fn label(&mut self) -> Result<String, ParseError> {
        const LABEL: &str = "a label in quotes, as in case \"Raft\"";
        if !self.cursor.is_at_quotation() {
            return Err(self.cursor.rest_of_line().unexpected(LABEL));
        }
        let (label, token) = self.cursor.quoted()?;
        if label.trim().is_empty() {
            return Err(token.unexpected(LABEL));
        }
        if self.case_lines.list.labels.contains(&label) {
            return Err(token.unexpected("a label that no other case has"));
        }
        limited(token, &label, limits::TITLE)
    }

    fn begin_case(&mut self, named_clients: u32) {
        let (cases, mut body) = (&mut self.case_lines, CaseBody::default());
        self.scenario.swap_body(&mut body);
        if cases.list.labels.is_empty() {
            cases.list.shared_steps = body.steps.len();
            cases.shared = SharedPart {
                body,
                annotations: self.annotations.clone(),
                added_servers: self.added_servers.len(),
                added_clients: self.added_clients.len(),
            };
        } else {
            cases.other_steps += body.steps.len() - cases.list.shared_steps;
            cases.list.bodies.push(body);
        }
        cases.list.labels.push(String::new());
        self.scenario.swap_body(&mut cases.shared.body.clone());
        self.scenario.clients = self.scenario.clients.max(named_clients);
        self.annotations = cases.shared.annotations.clone();
        self.added_servers.truncate(cases.shared.added_servers);
        self.added_clients.truncate(cases.shared.added_clients);
    }

    /// Whether a case has a `set`, `off` or `on` here that applies from the start.
    pub(super) fn is_at_setting_of_case(&self) -> bool {
        self.current_case().is_some()
            && self.cursor.clone().name(&["set", "off", "on"]).is_some()
            && !self.scenario.steps.iter().any(ToldStep::ends_header)
    }

    /// Refuses a line of the header inside a case.
    pub(super) fn check_line_of_case(&self) -> Result<(), ParseError> {
        if self.current_case().is_none() {
            return Ok(());
        }
        let words = [names(LINES), vec!["raft"]].concat();
        match self.cursor.clone().name(&words).map(|n| words[n]) {
            None | Some("set" | "off" | "on" | "expect") => Ok(()),
            Some("servers" | "clients" | "voters")
                if self.scenario.steps.iter().any(ToldStep::ends_header) =>
            {
                Ok(())
            }
            Some(word) => {
                let expected = format!("{word} above the first case, because all cases share the header");
                Err(self.cursor.peek_word().unexpected(expected))
            }
        }
    }

    /// Ends the last case, and makes the scenario play the shown one.
    pub(super) fn finish_cases(&mut self) {
        let Some(last) = self.current_case() else { return };
        let mut list = std::mem::take(&mut self.case_lines.list);
        list.bodies.push(CaseBody::default());
        self.scenario.swap_body(&mut list.bodies[last]);
        self.scenario.swap_body(&mut list.bodies[list.shown]);
        self.scenario.cases = Some(Box::new(list));
    }
}
