//! The sentences of a caption are in the order of the trace. The oracle knows only the English, and the events of a fresh run.

use super::random::{FEATURES, OTHERS, PLAIN, TIMING, random_text};
use super::{resolved, seeds};
use raft_core::{Note, Role};
use raft_scenario::{Scenario, StepAction};
use raft_session::{Run, step_wording};
use raft_trace::{Event, OpId, Operation, Outcome};
use std::collections::{BTreeMap, BTreeSet};

/// Several things happen in one of these steps.
const EVENTFUL: &str = "leader $;leader $;wait 1s;wait 1s;put x=# to %;\
    leader %, hold all $->%, put x=# to $, timeout $ to %, deliver all $->%";

/// A kind of event, and the words that a sentence about it has. The first is its subject, or a part of that.
type Description = (&'static str, String, String);

#[derive(Default)]
struct Oracle {
    writes: BTreeMap<OpId, String>,
    committed: u64,
}

impl Oracle {
    fn describe(&mut self, event: &Event) -> Vec<Description> {
        let mut all = Vec::new();
        let mut add =
            |kind, subject: &dyn ToString, words: String| all.push((kind, subject.to_string(), words));
        match event {
            Event::Noted { server, note } => match note {
                Note::Became {
                    role: Role::Leader,
                    term,
                } => {
                    add("win", server, format!("{server} wins term {}", term.0));
                    add("verdict", server, format!("{server} leads term {}", term.0));
                }
                Note::Became {
                    role: Role::Follower,
                    term,
                } => {
                    add(
                        "deposed",
                        server,
                        format!("learns of term {} and steps down", term.0),
                    );
                    add("resigns", server, format!("{server} steps down"));
                }
                Note::Became { .. } => add("timeout", server, "heartbeats to".into()),
                Note::VoteGranted { candidate } => {
                    add("vote", server, format!("{server} votes for {candidate}"));
                }
                Note::Truncated { .. } => add("replaced", server, "replaced on".into()),
                Note::ConfigurationChanged { .. } => {
                    add("members", server, "changes its configuration".into());
                }
                _ => {}
            },
            Event::Written { server, write } => {
                if let Some(append) = &write.append {
                    for index in (append.first.0..).take(append.entries.len()) {
                        for verb in [
                            "receives entry",
                            "receive entry",
                            "receives entries",
                            "appends entry",
                        ] {
                            add("entry", server, format!("{verb} {index}"));
                        }
                    }
                }
            }
            Event::Committed { through, .. } => {
                for index in self.committed + 1..=through.0 {
                    add("commit", &format!("Entry {index}"), "is committed".into());
                    add("commit", &"Entries", format!("{index} are committed"));
                }
                self.committed = self.committed.max(through.0);
            }
            Event::Invoked {
                op,
                operation: Operation::Put { key, value },
                ..
            } => {
                self.writes.insert(*op, format!("{key}={value}"));
            }
            Event::Returned { client, op, outcome } => match (self.writes.get(op), outcome) {
                (Some(write), Outcome::Ok { .. }) => add("answer", write, "succeeds".into()),
                (Some(write), _) => add("answer", write, "fails".into()),
                (None, _) => add("read", client, "reads".into()),
            },
            _ => {}
        }
        all
    }
}

fn has_words(sentence: &str, words: &str) -> bool {
    format!(" {} ", sentence.replace([',', '.', ':'], "")).contains(&format!(" {words} "))
}

/// Each sentence that describes events must describe one that is no earlier than that of the previous sentence. Returns the kinds of those.
fn check(caption: &str, events: &[(usize, Description)]) -> Result<Vec<&'static str>, String> {
    let (mut reached, mut kinds) = (0, Vec::new());
    for sentence in caption.split(". ") {
        let mut described = events
            .iter()
            .filter(|(_, (_, subject, words))| has_words(sentence, subject) && has_words(sentence, words))
            .peekable();
        // After a sentence about the win, the verdict describes only the end.
        if described.peek().is_none()
            || sentence.starts_with("After") && caption.contains("times out and wins")
        {
            continue;
        }
        let (moment, (kind, ..)) = described
            .find(|(moment, _)| *moment >= reached)
            .ok_or(format!("“{sentence}” is told too late in: {caption}"))?;
        // Heartbeats are lost for some time before the timeout.
        if *kind != "timeout" {
            reached = *moment;
        }
        kinds.push(*kind);
    }
    Ok(kinds)
}

mod long {
    use super::*;

    #[test]
    fn a_caption_tells_events_in_the_order_of_the_trace() {
        let (mut kinds, mut pairs, mut wrong) = (BTreeSet::new(), 0, Vec::new());
        // The extra seeds have rare failures: a deposed leader's transfer, an unfinished `retire`, and a missed `until`.
        for seed in seeds(100).chain([540, 825, 1216]) {
            let text = random_text(
                seed,
                &format!("{TIMING};{FEATURES}"),
                &format!("{PLAIN};{OTHERS};{EVENTFUL}"),
            );
            let told = resolved(&text.replace(',', "; try").replace("; try", "; say; try"));
            let (mut run, mut oracle) = (
                Run::new(&Scenario {
                    steps: Vec::new(),
                    ..told.clone()
                }),
                Oracle::default(),
            );
            let mut events = Vec::new();
            for (position, step) in told.steps.iter().enumerate() {
                let Some(result) = &step.result else { break };
                if step.action == StepAction::SayResult {
                    match check(
                        &step_wording::caption(&told, position),
                        &std::mem::take(&mut events),
                    ) {
                        Ok(found) if found.len() > 1 => {
                            pairs += found.len() - 1;
                            kinds.extend(found);
                        }
                        Ok(_) => {}
                        Err(why) => wrong.push(format!("seed {seed}, {}: {why}", told.steps[position - 1])),
                    }
                }
                // What a server does in one reaction has no order.
                while run.world().next_at().is_some_and(|next| next <= result.to) {
                    run.step();
                    let moment = events.len();
                    for event in run.moment() {
                        events.extend(
                            oracle
                                .describe(&event.event)
                                .into_iter()
                                .map(|words| (moment, words)),
                        );
                    }
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        println!("{pairs} pairs of {kinds:?}");
        assert!(pairs > 200 && kinds.len() >= 10, "{pairs} pairs of {kinds:?}");
    }
}
