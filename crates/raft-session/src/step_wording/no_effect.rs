//! Why a command has had no effect. Reports of runs with times use the same words.

use raft_scenario::{Command, NoEffect, Procedure};
use raft_trace::LostBecause;

pub(crate) fn why_ignored(command: &Command, reason: NoEffect) -> String {
    let (servers_were, them) = match command {
        Command::Fault(_, ids) if ids.len() > 1 => ("the servers were", "them"),
        _ => ("the server was", "it"),
    };
    match reason {
        NoEffect::Up => format!("{servers_were} already up; `crash` {them} first"),
        NoEffect::Down => format!("{servers_were} down"),
        NoEffect::Unpowered => "the power was already off".into(),
        NoEffect::NotRunning => format!("{servers_were} paused or down"),
        NoEffect::NotPaused => format!("{servers_were} not paused"),
        NoEffect::Leader => "the server was a leader, which has no election timer".into(),
        NoEffect::NotVoter => "the server was not a voter".into(),
        NoEffect::NothingToCompact => "the log had no applied entries to compact".into(),
        NoEffect::IdleDisk(_) => "the disk had nothing to write afterwards".into(),
        NoEffect::InForce | NoEffect::SameValue => "it was already in force".into(),
        NoEffect::NothingToHeal => "no `partition` or `cut` was in force".into(),
        NoEffect::NotCut => "no `cut` of this link was in force".into(),
        NoEffect::NotInFlight => "the message was not in flight".into(),
        NoEffect::Lost(LostBecause::Cut) => "it was lost, because the link was cut before it arrived".into(),
        NoEffect::Lost(LostBecause::ReceiverDown) => "it was lost, because the receiver was down".into(),
        NoEffect::Lost(LostBecause::LinkFull) => "it was lost, because the link was full".into(),
        NoEffect::Lost(LostBecause::Loss | LostBecause::Dropped | LostBecause::Suppressed) => {
            "it was dropped on its way".into()
        }
        NoEffect::NeverStarted => {
            "the client was still busy with an earlier operation; use another client or raise `client-window`"
                .into()
        }
        NoEffect::Unmatched(_) | NoEffect::NeverMatched(_) => {
            "it was still waiting for a matching message at the end".into()
        }
        NoEffect::NothingHeld => {
            "no such message was held, and no `hold all` or `drop all` was in force".into()
        }
        NoEffect::TooManyPlans => "too many commands were already waiting for a message".into(),
        NoEffect::Incomplete(Procedure::Join(id)) => {
            format!("no leader had committed the promotion of {id} by the end")
        }
        NoEffect::Incomplete(Procedure::Retire(id)) => {
            format!("no leader had confirmed the removal of {id} by the end")
        }
        NoEffect::Incomplete(Procedure::Failover) => {
            "it was still waiting for a leader's heartbeats at the end".into()
        }
        NoEffect::NothingToCancel => "no such command was waiting".into(),
        NoEffect::NothingToRetry => "there was no open operation, or no leader".into(),
        NoEffect::NoLoad => "the client had no load".into(),
        NoEffect::Zero => "its duration was zero".into(),
    }
}
