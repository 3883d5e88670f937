//! The facts and reasons that the page puts into words. Servers count from 1. A method with `seq` answers for the state just before that
//! event, wherever the playhead is.

use crate::Session;
use crate::javascript::malformed;
use crate::javascript::{time, to_object};
use crate::session::refusal;
use raft_core::{Index, NodeId, Rule, Term};
use raft_trace::Seq;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { CommitReason, EntryCopies, EntryInspection, LogCell, Majority, MessageFacts, MessageInspection, Reach, Rule, ServerRole, Uncommitted, ViolationFrame } from '../generated/engine.ts';";

#[wasm_bindgen]
impl Session {
    /// The role, term and votes of a server.
    #[wasm_bindgen(js_name = roleAt, unchecked_return_type = "ServerRole | null")]
    pub fn role_at(&mut self, seq: u32, server: u32) -> JsValue {
        to_object(&self.0.facts_before(Seq(seq)).role(NodeId(server)))
    }

    /// A part of a server's log.
    #[wasm_bindgen(js_name = logAt, unchecked_return_type = "LogCell[]")]
    pub fn log_at(&mut self, seq: u32, server: u32, from: u32, count: u32) -> JsValue {
        to_object(
            &self
                .0
                .facts_before(Seq(seq))
                .log(NodeId(server), Index(from.into()), count),
        )
    }

    /// What each server and client reaches by the sides of the partition. Cut links and pauses do not count.
    #[wasm_bindgen(js_name = sidesAt, unchecked_return_type = "Reach[]")]
    pub fn sides_at(&mut self, seq: u32) -> JsValue {
        to_object(&self.0.facts_before(Seq(seq)).sides())
    }

    /// How many of the voters these servers are, by the configuration of the server `known_to`, or by the current one if that is 0.
    #[wasm_bindgen(js_name = majoritiesAt, unchecked_return_type = "Majority[]")]
    pub fn majorities_at(&mut self, seq: u32, servers: &[u32], known_to: u32) -> JsValue {
        to_object(
            &self
                .0
                .facts_before(Seq(seq))
                .majorities(servers, NodeId(known_to)),
        )
    }

    /// Whether these servers can elect a leader, if they reach each other.
    #[wasm_bindgen(js_name = canElectAt)]
    pub fn can_elect_at(&mut self, seq: u32, servers: &[u32]) -> bool {
        self.0.facts_before(Seq(seq)).can_elect(servers)
    }

    /// Who has an entry.
    #[wasm_bindgen(js_name = copiesAt, unchecked_return_type = "EntryCopies")]
    pub fn copies_at(&mut self, seq: u32, index: u32, term: f64) -> JsValue {
        to_object(
            &self
                .0
                .facts_before(Seq(seq))
                .copies(Index(index.into()), Term(term as u64)),
        )
    }

    /// Whether any server has ever committed an entry.
    #[wasm_bindgen(js_name = wasCommittedAt)]
    pub fn was_committed_at(&self, seq: u32, index: u32, term: f64) -> bool {
        self.0
            .was_committed(Index(index.into()), Term(term as u64), Seq(seq))
    }

    /// Why a leader has just committed an entry. `null` if it does not have the entry.
    #[wasm_bindgen(js_name = whyCommittedAt, unchecked_return_type = "CommitReason | null")]
    pub fn why_committed_at(&mut self, seq: u32, leader: u32, index: u32, term: f64) -> JsValue {
        to_object(&self.0.facts_before(Seq(seq)).why_committed(
            NodeId(leader),
            Index(index.into()),
            Term(term as u64),
        ))
    }

    /// Why a server does not know at the playhead that its entry is committed. `null` if it knows, and for two-phase commit.
    #[wasm_bindgen(js_name = whyUncommitted, unchecked_return_type = "Uncommitted | null")]
    pub fn why_uncommitted(&self, server: u32, index: u32) -> JsValue {
        to_object(
            &self
                .0
                .facts()
                .why_uncommitted(NodeId(server), Index(index.into())),
        )
    }

    /// The facts of the messages that are sent, delivered or lost in `count` events from the number `from_seq` on.
    #[wasm_bindgen(unchecked_return_type = "MessageFacts[]")]
    pub fn messages(&self, from_seq: u32, count: u32) -> JsValue {
        to_object(&self.0.messages(Seq(from_seq), count))
    }

    /// The message that this event sent or duplicated, and what becomes of it in this run.
    #[wasm_bindgen(js_name = inspectMessage, unchecked_return_type = "MessageInspection | null")]
    pub fn inspect_message(&self, seq: u32) -> JsValue {
        to_object(&self.0.inspect_message(Seq(seq)))
    }

    /// The same for the request that this message answers. `null` if it is no reply.
    #[wasm_bindgen(js_name = inspectRequest, unchecked_return_type = "MessageInspection | null")]
    pub fn inspect_request(&self, seq: u32) -> JsValue {
        to_object(&self.0.inspect_request(Seq(seq)))
    }

    /// The entry that a server has at the playhead, and the checks of the commit rule.
    #[wasm_bindgen(js_name = inspectEntry, unchecked_return_type = "EntryInspection | null")]
    pub fn inspect_entry(&self, server: u32, index: u32) -> JsValue {
        to_object(&self.0.inspect_entry(NodeId(server), Index(index.into())))
    }

    /// When to switch a rule off to replay these checks without it.
    #[wasm_bindgen(js_name = entryReplayUs)]
    pub fn entry_replay_us(&mut self, server: u32, index: u32) -> f64 {
        let from = self.0.entry_replay_time(NodeId(server), Index(index.into()));
        from.unwrap_or(self.0.at()).0 as f64
    }

    /// The first violation after `replayWithout` of a property that holds with the rule. The session does not change.
    #[wasm_bindgen(js_name = tryWithout, unchecked_return_type = "ViolationFrame | null")]
    pub fn try_without(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Rule")] rule: &str,
        from_us: f64,
    ) -> JsValue {
        to_object(&Rule::named(rule).and_then(|rule| self.0.try_without(rule, time(from_us))))
    }

    /// Starts a branch that keeps the script, but has the rule off from this time on, and moves the playhead there. `undo` returns. Throws
    /// as `give` does.
    #[wasm_bindgen(js_name = replayWithout)]
    pub fn replay_without(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Rule")] rule: &str,
        from_us: f64,
    ) -> Result<(), JsValue> {
        let rule = Rule::named(rule).ok_or_else(malformed)?;
        self.0.replay_without(rule, time(from_us)).map_err(refusal)
    }
}
