//! Generates the page's TypeScript types from the Rust types.

use crate::diagnosis::DiagnosisFrame;
use crate::experiments::{Figures, ReadTable};
use crate::session::TriedRead;
use crate::view::ONE_BY_ONE;
use crate::view::frame::{
    BranchComparison, BranchFrame, Frame, Lanes, LinkFrame, ParseErrorFrame, ViolationContext,
};
use raft_core::Entry;
use raft_trace::{PacketKind, TraceEvent};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use ts_rs::{Config, TS, TypeVisitor};

/// After a change of the Rust types, run this test and commit the file that it writes.
#[test]
fn the_committed_types_are_up_to_date() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/generated/engine.ts");
    let (committed, types) = (fs::read_to_string(&file).unwrap_or_default(), typescript());
    if committed != types {
        fs::write(&file, types).expect("the folder exists");
        panic!("www/generated/engine.ts was not up to date. This test has updated it: commit the change.");
    }
}

fn typescript() -> String {
    let mut types = Declarations::new();
    types.visit::<Frame>();
    types.visit::<Lanes>();
    types.visit::<ViolationContext>();
    types.visit::<BranchFrame>();
    types.visit::<BranchComparison>();
    types.visit::<LinkFrame>();
    types.visit::<ParseErrorFrame>();
    types.visit::<ReadTable>();
    types.visit::<TriedRead>();
    types.visit::<Figures>();
    types.visit::<DiagnosisFrame>();
    types.visit::<TraceEvent>();
    types.visit::<Entry>(); // the generator does not find this type, because only overrides name it
    let mut text =
        String::from("// Generated from the Rust types by `cargo test -p raft-lab`. Do not edit.\n");
    text.push_str(&format!(
        "\n/** The servers of larger clusters are not shown one by one, but those of the same state together. */\nexport const ONE_BY_ONE = {ONE_BY_ONE};\n"
    ));
    text.push_str(&messages());
    for declaration in types.by_name.values() {
        text.push('\n');
        text.push_str(declaration);
        text.push('\n');
    }
    // The generator uses three lines for a comment of one line.
    text.replace("/**\n *", "/**")
        .replace("\n */\n", " */\n")
        .replace(", \n", ",\n")
        .replace("{ \n", "{\n")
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

/// The declarations of the visited types and of every type that they contain.
struct Declarations {
    config: Config,
    by_name: BTreeMap<String, String>,
}

impl Declarations {
    fn new() -> Declarations {
        // Large integers are microseconds and counters, far below 2^53. The seed can be larger, so it is text.
        let config = Config::new().with_large_int("number");
        Declarations {
            config,
            by_name: BTreeMap::new(),
        }
    }
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        if T::output_path().is_some() {
            let name = T::ident(&self.config);
            if self.by_name.contains_key(&name) {
                return;
            }
            let docs = T::docs().unwrap_or_default();
            let declaration = format!("{docs}export {}", T::decl(&self.config));
            self.by_name.insert(name, declaration);
        }
        T::visit_dependencies(self);
    }
}
