//! What an adapter is told. `docs/LIBRARIES.md` describes it.

use super::answer::Disk;
use raft_core::NodeId;
use raft_trace::OpId;
use serde_json::json;
use serde_json::value::RawValue;

/// Something that happens to one server of a library.
#[derive(Clone, Copy)]
pub(super) enum AdapterEvent<'a> {
    /// The first `Start` of a process, which asks for the election timeout. It also has the fields that a program for the stages expects, so
    /// such a program is recognised by its answer.
    FirstStart,
    Start {
        servers: u32,
        seed: u64,
        disk: &'a Disk,
    },
    Tick,
    Message {
        from: NodeId,
        body: &'a RawValue,
    },
    Command(&'a str),
    Read(OpId),
    Snapshot,
    /// This many writes since the server's start are on disk.
    Synced(u64),
    Link {
        peer: NodeId,
        is_up: bool,
    },
}

impl AdapterEvent<'_> {
    /// The line of JSON for this server, whose clock shows `now_ms`.
    #[rustfmt::skip] // a table: one event, one line
    pub(super) fn line(self, server: NodeId, now_ms: u64) -> String {
        use AdapterEvent::*;
        const FOR_PROGRAMS: &str = r#","peers":[2,3],"currentTerm":0,"votedFor":null,"log":[],"snapshot":null"#;
        let (name, fields) = match self {
            FirstStart => ("Start", start_fields(3, 0, &Disk::new()) + FOR_PROGRAMS),
            Start { servers, seed, disk } => ("Start", start_fields(servers, seed, disk)),
            Tick => ("Tick", String::new()),
            Message { from, body } => ("Message", format!(r#","from":{},"body":{body}"#, from.0)),
            Command(command) => ("Command", format!(r#","command":{}"#, json!(command))),
            Read(read) => ("Read", format!(r#","read":{}"#, read.0)),
            Snapshot => ("Snapshot", String::new()),
            Synced(writes) => ("Synced", format!(r#","writes":{writes}"#)),
            Link { peer, is_up } => ("Link", format!(r#","peer":{},"up":{is_up}"#, peer.0)),
        };
        format!(r#"{{"server":{},"event":"{name}","now":{now_ms}{fields}}}"#, server.0)
    }
}

fn start_fields(servers: u32, seed: u64, disk: &Disk) -> String {
    let servers = json!((1..=servers).collect::<Vec<_>>());
    let disk = serde_json::to_string(disk).unwrap_or_default();
    format!(r#","servers":{servers},"seed":{seed},"disk":{disk}"#)
}
