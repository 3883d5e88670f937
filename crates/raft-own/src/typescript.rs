//! Generates the page's TypeScript types for searches and programs. After a change of the Rust types, run these tests and commit the files that
//! they write.

use crate::course::{Course, SAVES_ITSELF, StageReport};
use crate::js::Call;
use raft_hunt::{FoundRun, SearchReport};
use raft_trace::Property;
use raft_trace::typescript::Declarations;
use ts_rs::TypeVisitor;

#[test]
fn the_committed_types_of_searches_are_up_to_date() {
    let mut types = Declarations::default();
    types.import::<Property>("engine.ts");
    types.visit::<SearchReport>();
    types.assert_committed("search.ts", "raft-own", "");
}

#[test]
fn the_committed_types_of_programs_are_up_to_date() {
    let mut types = Declarations::default();
    types.import::<FoundRun>("search.ts");
    types.visit::<Course>();
    types.visit::<StageReport>();
    types.visit::<Call>();
    let comment =
        "From this stage on, a program saves its state itself. Before, the world does so after each call.";
    let constants = format!("\n/** {comment} */\nexport const SAVES_ITSELF = {SAVES_ITSELF};\n");
    types.assert_committed("own.ts", "raft-own", &constants);
}
