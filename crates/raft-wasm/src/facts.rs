//! The facts and reasons that the page puts into words. Servers count from 1. A method with `seq` answers for the state just before that
//! event, wherever the playhead is.

use crate::Session;
use crate::javascript::to_object;
use raft_core::{Index, NodeId, Term};
use raft_trace::Seq;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { CommitReason, EntryCopies, LogCell, Majority, Reach, ServerRole, Uncommitted } from '../generated/engine.ts';";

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
}
