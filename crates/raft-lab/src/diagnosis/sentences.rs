//! Each mechanism in words.

use super::mechanism::{Measured, Mechanism};
use super::quorum::{missing_text, needed};
use super::words::{list, ms};
use raft_core::NodeId;

impl Mechanism {
    /// One or two sentences. `now`: it still has its effect. `None` if it is unknown.
    #[must_use]
    #[expect(clippy::too_many_lines, reason = "one arm for each mechanism")]
    pub fn text(&self, measured: &Measured, now: bool) -> Option<String> {
        let (disk, link, timeout) = (ms(measured.disk), ms(measured.link), ms(measured.timeout));
        let verb = |present: &'static str, past: &'static str| if now { present } else { past };
        Some(match self {
            // What the leader does or cannot do.
            Mechanism::LeaderStopped { leader, disk_full } => match disk_full {
                true => format!("{leader}, the leader, stopped itself, because its disk was full."),
                false => format!("{leader}, the leader, went down."),
            },
            Mechanism::LeaderRemoved { leader } => format!(
                "{leader}, the leader, was removed and stepped down. The others ask for votes only after an election timeout."
            ),
            Mechanism::LeaderPaused { leader } => {
                format!("{leader}, the leader, {} still.", verb("stands", "stood"))
            }
            Mechanism::LeaderCutOff { leader } => {
                format!(
                    "{leader}, the leader, {} cut off from the majority.",
                    verb("is", "was")
                )
            }
            Mechanism::DeafLeader { leader } => format!(
                "{leader}, the leader, {} from no majority. Its heartbeats arrive, so nobody replaces it.",
                verb("hears", "heard")
            ),
            Mechanism::HungDisk { leader } => format!(
                "{leader}, the leader, {} for its disk. Its heartbeats go on, so nobody replaces it.",
                verb("waits", "waited")
            ),
            Mechanism::ClientsCutOff { leader } => format!(
                "{} reach {leader}, the leader.",
                verb(
                    "The clients that wait cannot",
                    "The clients that waited could not"
                )
            ),
            Mechanism::SlowApply { leader } => format!(
                "{leader}, the leader, {}. Each answer waits for all entries before it.",
                verb(
                    "applies entries more slowly than clients write",
                    "applied entries more slowly than clients wrote"
                )
            ),
            Mechanism::NoOwnEntry { leader } => format!(
                "{leader}, the leader, {} no entry of its own term. Without one, it commits nothing and answers no linearizable read.",
                verb("has", "had")
            ),
            Mechanism::HandingOver { leader, to } => format!(
                "{leader}, the leader, {} over to {to}, and refuses everything meanwhile.",
                verb("hands", "handed")
            ),
            Mechanism::Overloaded { leader } => format!(
                "{leader}, the leader, {} messages more slowly than they arrive.",
                verb("handles", "handled")
            ),
            // Who is missing.
            Mechanism::NoMajority { quorum } => {
                let missing = missing_text(&quorum.missing, now);
                let old = quorum.outgoing.len();
                match quorum.voters.len() {
                    voters if old > 0 => format!(
                        "{missing}. A change of members needs {} of the {voters} new voters and {} of the {old} old ones.",
                        quorum.needed(),
                        needed(old)
                    ),
                    1 => format!("{missing}, and there is no other voter."),
                    2 => format!(
                        "{missing}, and both voters are needed. Three voters survive the failure of one."
                    ),
                    voters => format!(
                        "{missing}, and {} of {voters} voters are needed.",
                        quorum.needed()
                    ),
                }
            }
            Mechanism::SlowFollowers { servers } => format!(
                "{}, and the majority needs {}.",
                wait_for_disks(servers, now),
                if servers.len() == 1 { "it" } else { "them" }
            ),
            Mechanism::SilentFollowers { leader, servers } => format!(
                "{} and sent nothing meanwhile. So {leader}, the leader, heard from no majority and stepped down.",
                wait_for_disks(servers, false)
            ),
            Mechanism::AskedServer { server } => {
                format!("The requests {} to {server}, and not to the leader.", verb("go", "went"))
            }
            Mechanism::Snapshot { server } => format!(
                "The majority {} {server}, which must receive and restore a snapshot first.",
                verb("needs", "needed")
            ),
            // Why an election fails.
            Mechanism::VotersAway { candidate, away } => format!(
                "{candidate} asked for votes while {}. The next election had to wait for an election timeout, at least {timeout}.",
                missing_text(away, false)
            ),
            Mechanism::VotersDisks { servers } => format!(
                "{}, up to {disk}. A vote must be on disk before it counts, and the others are no majority.",
                wait_for_disks(servers, now)
            ),
            // What takes too long.
            Mechanism::SilentDisk { leader } => format!(
                "{leader}, the leader, waited for its disk, up to {disk}, and sent no heartbeats meanwhile. The shortest election timeout was {timeout}."
            ),
            Mechanism::RareHeartbeats => format!(
                "A heartbeat came later than an election timeout after the one before it. The shortest election timeout was {timeout}."
            ),
            Mechanism::SlowLinks => format!(
                "A message took up to {link}. To get a vote takes two messages and two writes to disk, and the shortest election timeout was {timeout}."
            ),
            Mechanism::SlowDisks => format!(
                "A disk took up to {disk}. To get a vote takes two writes to disk and two messages, and the shortest election timeout was {timeout}."
            ),
            // These are told in the same way, whether they last or not.
            Mechanism::Removed { server } => format!(
                "{server} is not a voter of this cluster, but does not know it. It was removed and hears no leader, so it asks for votes, and its higher term deposes the leader."
            ),
            Mechanism::Returned { server } => format!(
                "{server} had been cut off from the leader and had raised its term. When it was back, its higher term deposed the leader."
            ),
            Mechanism::Deaf { server } => format!(
                "{server} does not hear the leader, so it asks for votes. The others hear it, and its higher term deposes the leader."
            ),
            Mechanism::Apart { a, b } => format!(
                "{a} and {b} do not hear each other. If one of them leads, the other asks for votes and deposes it."
            ),
            Mechanism::StoodStill { server } => format!(
                "{server} had stood still for longer than its election timeout. When it went on, it asked for votes and deposed the leader."
            ),
            Mechanism::LostMessages => "The network lost heartbeats or votes.".into(),
            Mechanism::SplitVotes => {
                "Several servers asked for votes at the same time, and none got a majority.".into()
            }
            Mechanism::NeverCatchesUp { server } => format!(
                "{server} gets one snapshot after the other. When one has arrived, the leader has already removed the entries that follow it."
            ),
            Mechanism::FallsBehind { server } => {
                format!("{server} stores entries more slowly than the others commit them.")
            }
            Mechanism::NoLeaderYet => {
                "No leader had been elected yet. A server waits for an election timeout before it asks for votes.".into()
            }
            Mechanism::NotAsked { leader } => format!(
                "Their requests did not reach {leader}, the leader. A client that gets no reply waits for its `client-retry` before it asks another server."
            ),
            Mechanism::LateReplies { leader } => format!(
                "{leader}, the leader, heard from no majority for an election timeout, so it stepped down."
            ),
            Mechanism::Unknown => return None,
        })
    }
}

/// `S2 and S3 wait for their disks`
fn wait_for_disks(servers: &[NodeId], now: bool) -> String {
    let words = match (servers.len(), now) {
        (1, true) => "waits for its disk",
        (1, false) => "waited for its disk",
        (_, true) => "wait for their disks",
        (_, false) => "waited for their disks",
    };
    format!("{} {words}", list(servers))
}
