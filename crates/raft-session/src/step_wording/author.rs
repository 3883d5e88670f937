//! What only the author reads: exact numbers, and advice. It is not translated.

use super::phrase::{Phrase, Referent, say};
use super::phrases::agreeing;
use super::reasons;
use raft_core::{NodeId, Term};
use raft_scenario::{Advice, Command, EntrySpread, Reason};
use raft_trace::Handling;

/// `on 2 of 3, committed`, for the margin of an editor.
pub(super) fn copies(entry: &EntrySpread) -> String {
    let not = if entry.is_committed { "" } else { "not " };
    format!("on {} of {}, {not}committed", entry.copies, entry.voters)
}

pub(super) fn not_awaited(messages: &Phrase) -> Phrase {
    say!("#, and the step does not wait for them", *messages)
}

pub(super) fn reason(reason: &Reason) -> Phrase {
    match *reason {
        Reason::LongerLog {
            ref servers,
            last,
            candidate: (id, own),
        } => say!(
            "# at index #, and #’s at index #",
            logs_end(servers),
            last,
            id,
            own
        ),
        Reason::LaterLog {
            ref servers,
            last,
            candidate: (id, own),
        } => match own {
            Term(0) => say!("# in term #, and #’s is empty", logs_end(servers), last, id),
            _ => say!("# in term #, and #’s in term #", logs_end(servers), last, id, own),
        },
        _ => reasons::reason(reason),
    }
}

/// `S2’s log ends`, `the logs of S2 and S3 end`
fn logs_end(ids: &[NodeId]) -> Phrase {
    agreeing(ids, "#’s log ends", "the logs of # end")
}

/// Whether the advice is about what the asides tell, and so follows them.
pub(super) fn is_afterword(advice: Advice) -> bool {
    matches!(
        advice,
        Advice::DeliverOnly(..) | Advice::StayJoint | Advice::SlowSync(_)
    )
}

pub(super) fn advice(advice: Advice) -> Phrase {
    match advice {
        Advice::ActVia(id) => say!("To let # act as the leader, write “via #”", id, id),
        Advice::AskVia(id) => say!("To ask #, write “via #”", id, id),
        Advice::ViaOrNobody(id) => say!("Write “via #” to ask it, or “to nobody” to reach no follower", id),
        Advice::CheckQuorum => {
            say!("A leader refuses until it restarts, or steps down with “set check-quorum on”")
        }
        Advice::SpareServers(voters) => say!(
            "To begin with spare servers, write a header line such as “voters #”",
            voters
        ),
        Advice::StopLoad(client) => say!("Write “load # stop” first", client),
        Advice::Restart(id) => say!("Write “restart #”", id),
        Advice::Resume(id) => say!("Write “resume #”", id),
        Advice::CrashFirst(id) => say!("Write “crash #” first", id),
        Advice::CrashAfter(id, kind) => say!(
            "To lose the request in a crash, end this step with “until #”, and crash # after it",
            kind,
            id
        ),
        Advice::ReplicateFirst => say!("Write “replicate” first"),
        Advice::PlanAll(plan) | Advice::WithHeartbeats(plan) => {
            let verb = if plan.handling == Handling::Hold {
                "hold"
            } else {
                "lose"
            };
            let line = Phrase::value(Referent::Printed, &Command::PlanAll(plan));
            match advice {
                Advice::PlanAll(_) => say!("To # every such message, write “#”", verb, line),
                _ => say!("To # them too, write “#”", verb, line),
            }
        }
        Advice::DeliverOnly(plan, is_all) => {
            let command = if is_all {
                Command::PlanAll(plan)
            } else {
                Command::Plan(plan)
            };
            say!(
                "To leave the other servers out, write “# to #”",
                Phrase::value(Referent::Printed, &command),
                plan.from
            )
        }
        Advice::Enable(setting) => say!("Write “set # on”", setting),
        Advice::MoveUp => say!("To keep the lease, move this line above the first step"),
        Advice::AlreadyRestarted(id) => say!(
            "Replacing its disk has already restarted #, so delete this line",
            id
        ),
        Advice::SlowSync(id) => say!(
            "For its acknowledgement to count, write “set fsync # 1s” before the write, and end that with “until committed”",
            id
        ),
        Advice::UntilReceived => {
            say!("To stop before the entry is synced, end the step with “until received”")
        }
        Advice::RenewLease => say!("To renew it, write “replicate”"),
        Advice::StayJoint => say!("To stop in the joint configuration, end the step with “until stored”"),
        Advice::Inflight(count) => {
            say!(
                "To send it without waiting, write “set inflight #” before the first step",
                count
            )
        }
        Advice::Stickiness => {
            say!("To give leaders a lease, write “set stickiness on” before the first step")
        }
    }
}
