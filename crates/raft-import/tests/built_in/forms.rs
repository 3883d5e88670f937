//! Prints a run in the forms in which people keep their logs.

use super::record::Shot;
use raft_core::Role;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Clean,
    /// The log begins with an entry without a command.
    Placeholder,
    /// After a snapshot, the log begins with the snapshot's last entry.
    KeepsLastEntry,
    FromZero,
    /// `base` is `[-1,-1]` before the first snapshot.
    MinusOne,
    CommitAfterSnapshot,
    NumberedRoles,
    /// A placeholder that keeps its command, `[-1,-1]`, a commit index after the snapshot, and roles as numbers.
    AllAtOnce,
    /// Only the entries that have changed, with `same`.
    OnlyChanges,
    InString,
    InGroup,
    Indented,
    GoTestJson,
    FileForEachServer,
    /// Those files one after the other.
    Concatenated,
}

impl Form {
    #[rustfmt::skip]
    pub(crate) const ALL: [Form; 15] = {
        use Form::*;
        [
            Clean, Placeholder, KeepsLastEntry, FromZero, MinusOne, CommitAfterSnapshot, NumberedRoles, AllAtOnce, OnlyChanges, InString,
            InGroup, Indented, GoTestJson, FileForEachServer, Concatenated,
        ]
    };

    pub(crate) fn keeps_order(self) -> bool {
        !matches!(self, Form::FileForEachServer | Form::Concatenated)
    }

    /// The files of a run. The seed chooses the numbers of the roles.
    pub(crate) fn print(self, shots: &[Shot], seed: u64) -> Vec<String> {
        let mut files: BTreeMap<u32, String> = BTreeMap::new();
        let mut last: BTreeMap<(u32, u32), &Shot> = BTreeMap::new();
        for shot in shots {
            let before = last.insert((shot.server, shot.life), shot);
            let file = files
                .entry(if self.keeps_order() { 0 } else { shot.server })
                .or_default();
            *file += &self.wrapped(&self.line(shot, before, seed));
            file.push('\n');
        }
        match self {
            Form::Concatenated => vec![files.into_values().collect()],
            _ => files.into_values().collect(),
        }
    }

    fn line(self, shot: &Shot, before: Option<&Shot>, seed: u64) -> String {
        let is = |form| self == form || self == Form::AllAtOnce;
        let Shot {
            server,
            life,
            term,
            voters,
            ..
        } = shot;
        let (mut commit, mut base) = (shot.commit as i64, [shot.base.0 as i64, shot.base.1 as i64]);
        let mut log: Vec<String> = shot
            .log
            .iter()
            .map(|(term, command)| format!("[{term},{command}]"))
            .collect();
        if self == Form::Placeholder {
            log.insert(0, format!("[{},null]", base[1]));
        }
        if is(Form::KeepsLastEntry) && (base[0] > 0 || self == Form::AllAtOnce) {
            log.insert(0, format!("[{},{}]", base[1], shot.base_command));
        }
        if is(Form::CommitAfterSnapshot) {
            commit = (commit - base[0]).max(0);
        }
        if self == Form::FromZero {
            (commit, base[0]) = (commit - 1, base[0] - 1);
        }
        if is(Form::MinusOne) && base[0] == 0 {
            base = [-1, -1];
        }
        let before = before
            .filter(|_| self == Form::OnlyChanges)
            .map_or(&[][..], |before| &before.log);
        let same = before
            .iter()
            .zip(&shot.log)
            .take_while(|(old, new)| old == new)
            .count();
        let roles = [Role::Follower, Role::Candidate, Role::Leader, Role::PreCandidate];
        let place = roles.iter().position(|role| *role == shot.role).expect("a role") as u64;
        let role = match is(Form::NumberedRoles) {
            true => ((place * (1 + seed % 2 * 2) + seed / 2) % 4).to_string(),
            false => format!("\"{:?}\"", shot.role),
        };
        let (vote, log) = (shot.vote.map_or(-1, i64::from), log[same..].join(","));
        let same = if same > 0 {
            format!("\"same\":{same},")
        } else {
            String::new()
        };
        format!(
            r#"{{"s":{server},"process":{life},"term":{term},"role":{role},"vote":{vote},"commit":{commit},"voters":{voters:?},"base":{base:?},{same}"log":[{log}]}}"#
        )
    }

    fn wrapped(self, line: &str) -> String {
        let quoted = |text: &str| serde_json::to_string(text).expect("a text");
        match self {
            Form::InString => format!(r#"{{"level":"INFO","msg":{}}}"#, quoted(line)),
            Form::InGroup => format!(r#"{{"level":"INFO","msg":"step","raft":{line}}}"#),
            Form::Indented => line
                .replace('{', "{\n  ")
                .replace(",\"", ",\n  \"")
                .replace('}', "\n}"),
            Form::GoTestJson => format!(
                r#"{{"Action":"output","Package":"raft","Output":{}}}"#,
                quoted(&format!("{line}\n"))
            ),
            _ => line.into(),
        }
    }
}
