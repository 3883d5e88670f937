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
    /// The label of the mark.
    pub(crate) label: String,
    /// What happens, after the name of the server.
    pub(crate) text: String,
}

impl ServerFault {
    pub(crate) fn of(event: &Event) -> Option<ServerFault> {
        use MarkKind::{ClockJumped, Crashed, Disk, Paused, PoweredOff, Restarted, Resumed};
        let (server, mark, label, text): (_, _, String, String) = match event {
            Event::Crashed { server } => (server, Some(Crashed), "crash".into(), "crashes".into()),
            Event::PoweredOff { server, entries, .. } => {
                let torn = if *entries == 0 { "" } else { ", torn write" };
                let label = format!("power off{torn}");
                (server, Some(PoweredOff), label, "loses power".into())
            }
            Event::Restarted { server } => (server, Some(Restarted), "restart".into(), "restarts".into()),
            Event::Frozen { server } => (server, None, String::new(), "freezes with its clock".into()),
            Event::Paused { server } => (server, Some(Paused), "pause".into(), "pauses".into()),
            Event::Resumed { server } => (server, Some(Resumed), "resume".into(), "resumes".into()),
            Event::ClockJumped { server, by } => {
                let sign = if *by < 0 { '−' } else { '+' };
                let label = format!("clock {sign}{} ms", by.unsigned_abs() / 1_000);
                (
                    server,
                    Some(ClockJumped),
                    label,
                    format!("clock jumps by {by} µs"),
                )
            }
            Event::DiskStalled { server, by } => {
                let label = format!("disk stalls {} ms", by.0 / 1_000);
                (
                    server,
                    Some(Disk),
                    label,
                    format!("disk stalls for {} ms", ms(by.0)),
                )
            }
            Event::DiskFull { server } => (server, Some(Disk), "disk full".into(), "disk is full".into()),
            Event::Wiped { server } => (
                server,
                Some(Disk),
                "disk wiped".into(),
                "gets an empty disk".into(),
            ),
            Event::BackedUp { server } => (server, Some(Disk), "backup".into(), "disk is backed up".into()),
            Event::BackupRestored { server, .. } => {
                let text = "gets its disk back from the backup";
                (server, Some(Disk), "backup restored".into(), text.into())
            }
            _ => return None,
        };
        Some(ServerFault {
            server: *server,
            mark,
            label,
            text,
        })
    }
}
