//! Generates the page's TypeScript types from the Rust types.

use crate::analysis::Analysis;
use crate::session::{EntryInspection, MessageInspection, TriedRead};
use crate::step_wording::ClauseKind;
use crate::view::facts::{CommitReason, EntryCopies, ServerRole, Uncommitted};
use crate::view::frame::{
    BranchComparison, Frame, Lanes, LinkFrame, ParseErrorFrame, TimelineLanes, ViolationContext,
};
use crate::view::outline::OutlineFrame;
use crate::view::scenario::{ScenarioFrame, TimedCommand};
use crate::view::{LeaderHistory, MessageFacts, ONE_BY_ONE};
use crate::warnings::LineWarning;
use crate::{Figures, ReadTable};
use raft_core::{Entry, Index, NodeId, Term};
use raft_trace::typescript::Declarations;
use raft_trace::{OpId, PacketKind, TraceEvent, WordedOperation};
use ts_rs::TypeVisitor;

/// `Phrase` has a serialiser of its own, so its type cannot be derived.
const PHRASE: &str = "
/** A text that is shown as it is, a label with a value for each `#`, or a typed value. */
export type Phrase = string | readonly [label: string, values: readonly Phrase[], kind?: ClauseKind] | PhraseValue;

/** See `Referent` in the engine. The words of a server or client are its id. */
export type PhraseValue = Readonly<
  | { type: 'server' | 'client' | 'duration'; words: string }
  | { type: 'term'; words: string; term: number }
  | { type: 'entries' | 'indexes'; words: Phrase; first: number; last: number; term?: number }
  | { type: 'command' | 'printed' | 'log' | 'heartbeats'; words: Phrase }
>;
";

/// After a change of the Rust types, run this test and commit the file that it writes.
#[test]
fn the_committed_types_are_up_to_date() {
    let mut types = Declarations::default();
    types.visit::<Frame>();
    types.visit::<ServerRole>();
    types.visit::<EntryCopies>();
    types.visit::<CommitReason>();
    types.visit::<Uncommitted>();
    types.visit::<LeaderHistory>();
    types.visit::<MessageInspection>();
    types.visit::<MessageFacts>();
    types.visit::<EntryInspection>();
    types.visit::<Lanes>();
    types.visit::<TimelineLanes>();
    types.visit::<ViolationContext>();
    types.visit::<BranchComparison>();
    types.visit::<LinkFrame>();
    types.visit::<ParseErrorFrame>();
    types.visit::<LineWarning>();
    types.visit::<OutlineFrame>();
    types.visit::<ReadTable>();
    types.visit::<TriedRead>();
    types.visit::<Figures>();
    types.visit::<TraceEvent>();
    types.visit::<ScenarioFrame>();
    // The generator does not find these types, because only overrides name them.
    types.visit::<Entry>();
    types.visit::<TimedCommand>();
    types.visit::<ClauseKind>();
    let imports = "\nimport type { FaultName } from './faults.ts';\nimport type { SettingValues } from './settings.ts';\n";
    let constant = format!(
        "{imports}\n/** The servers of larger clusters are not shown one by one, but those of the same state together. */\nexport const ONE_BY_ONE = {ONE_BY_ONE};\n"
    );
    types.assert_committed("engine.ts", "raft-session", &(constant + PHRASE + &messages()));
}

#[test]
fn the_committed_types_of_the_analysis_are_up_to_date() {
    let mut types = Declarations::default();
    types.import::<Index>("engine.ts");
    types.import::<NodeId>("engine.ts");
    types.import::<OpId>("engine.ts");
    types.import::<Term>("engine.ts");
    types.import::<WordedOperation>("engine.ts");
    types.visit::<Analysis>();
    let imports =
        "import type { Phrase } from './engine.ts';\nimport type { WriteFate } from './outlook.ts';\n";
    types.assert_committed("analysis.ts", "raft-session", imports);
}

/// The table of the kinds of messages. Diagrams receive a kind as its position in this table.
fn messages() -> String {
    let mut text = String::from(
        "\n/** For each kind of message: whether it is a reply, the protocol if only one has it, and what its sender does. */\n",
    );
    text += "export const MESSAGES: Readonly<Record<PacketKind, { isReply: boolean, protocol: Protocol | null, does: string }>> = {\n";
    for kind in PacketKind::ALL {
        let (name, reply, does) = (kind.name(), kind.is_reply(), kind.does());
        let protocol = serde_json::to_string(&kind.protocol()).expect("a name or null");
        text += &format!("{name}: {{ isReply: {reply}, protocol: {protocol}, does: \"{does}\" }},\n");
    }
    text + "};\n\n/** The kinds of messages, in the order in which the engine numbers them. */\nexport const KINDS = Object.keys(MESSAGES) as readonly PacketKind[];\n"
}
