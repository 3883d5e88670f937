//! How faults of servers look in the diagrams. All of them read this table.

use super::frame::MarkKind;
use super::time_text::ms;
use raft_core::NodeId;
use raft_trace::Event;

/// A fault of a server, or its end.
pub(crate) struct ServerFault {
    pub(crate) server: NodeId,
    /// `None`: the next event has the mark.
    pub(crate) mark: Option<MarkKind>,
    /// The label of the mark, without its values.
    pub(crate) phrase: &'static str,
    /// What follows the phrase: `50 ms`.
    pub(crate) values: String,
    /// What happens, after the name of the server.
    pub(crate) text: String,
}

impl ServerFault {
    pub(crate) fn of(event: &Event) -> Option<ServerFault> {
        use MarkKind::{ClockJumped, Crashed, Disk, Paused, PoweredOff, Restarted, Resumed};
        let mut values = String::new();
        let (server, mark, phrase, text): (_, _, _, String) = match event {
            Event::Crashed { server } => (server, Some(Crashed), "crash", "crashes".into()),
            Event::PoweredOff { server, entries, .. } => {
                let phrase = if *entries == 0 {
                    "power off"
                } else {
                    "power off, torn write"
                };
                (server, Some(PoweredOff), phrase, "loses power".into())
            }
            Event::Restarted { server } => (server, Some(Restarted), "restart", "restarts".into()),
            Event::Frozen { server } => (server, None, "", "freezes with its clock".into()),
            Event::Paused { server } => (server, Some(Paused), "pause", "pauses".into()),
            Event::Resumed { server } => (server, Some(Resumed), "resume", "resumes".into()),
            Event::ClockJumped { server, by } => {
                let sign = if *by < 0 { '−' } else { '+' };
                values = format!("{sign}{} ms", by.unsigned_abs() / 1_000);
                (
                    server,
                    Some(ClockJumped),
                    "clock",
                    format!("clock jumps by {by} µs"),
                )
            }
            Event::DiskStalled { server, by } => {
                values = format!("{} ms", by.0 / 1_000);
                (
                    server,
                    Some(Disk),
                    "disk stalls",
                    format!("disk stalls for {} ms", ms(by.0)),
                )
            }
            Event::DiskFull { server } => (server, Some(Disk), "disk full", "disk is full".into()),
            Event::Wiped { server } => (server, Some(Disk), "disk wiped", "gets an empty disk".into()),
            Event::BackedUp { server } => (server, Some(Disk), "backup", "disk is backed up".into()),
            Event::BackupRestored { server, .. } => {
                let text = "gets its disk back from the backup";
                (server, Some(Disk), "backup restored", text.into())
            }
            _ => return None,
        };
        Some(ServerFault {
            server: *server,
            mark,
            phrase,
            values,
            text,
        })
    }
}
