//! Generates the page's TypeScript types for the diagnosis.

use crate::diagnosis::DiagnosisFrame;
use raft_trace::typescript::Declarations;
use ts_rs::TypeVisitor;

/// After a change of the Rust types, run this test and commit the file that it writes.
#[test]
fn the_committed_types_are_up_to_date() {
    let mut types = Declarations::default();
    types.visit::<DiagnosisFrame>();
    types.assert_committed("diagnosis.ts", "raft-lab", "");
}
