//! Steps in a session, in warnings, and in the comparison of reads.

use super::{resolved, said};
use crate::undo::{last_given, undo};
use raft_core::Duration;
use raft_scenario::Scenario;
use raft_session::session::Session;
use raft_session::step_wording::Audience;
use raft_session::warnings::warnings_of;
use raft_session::{ReadComparison, Run};

const STORY: &str = "servers A B C; leader A; say \"One copy is missing.\"; put x=1 to B; crash A; leader B";

#[test]
fn a_command_continues_with_running_timers_and_without_the_later_steps() {
    let told = resolved(STORY);
    for step in &told.steps {
        let result = step.result.as_ref().unwrap();
        for at in [result.from, result.to + Duration(1)] {
            let mut session = Session::parse(STORY).unwrap();
            session.seek(at);
            let earlier = session.clone();
            session.command("crash A B C\nrestart A B C").unwrap();
            let end = at + Duration::secs(2);
            session.seek(end);
            assert!(session.has_leader() && session.state().servers.iter().all(|server| server.up));
            assert_eq!(last_given(&session), "crash S1 S2 S3; restart S1 S2 S3");
            let mut replay = Run::new(&Scenario::parse(&session.scenario().to_string()).unwrap());
            replay.until(end);
            assert_eq!(replay.fingerprint(), session.fingerprint());
            undo(&mut session, &earlier);
            assert_eq!(session.scenario(), &told);
        }
    }
}

#[test]
fn a_setting_at_the_start_resolves_the_steps_anew() {
    let mut session = Session::parse(STORY).unwrap();
    let earlier = session.clone();
    session.command("set latency 80ms").unwrap();
    assert_eq!(
        session.scenario(),
        &resolved("servers A B C; set latency 80ms; leader A; put x=1 to B; crash A; leader B")
    );
    undo(&mut session, &earlier);
    assert_eq!(session.scenario(), &resolved(STORY));
}

#[test]
fn warnings_name_the_lines_of_steps() {
    let text = "servers A B C\nleader A\ntry heal\nhold PreVote A->B\nexpect leader B\ncrash B\nelect B\nexpect leader C";
    let warnings = warnings_of(Scenario::parse(text).unwrap(), raft_scenario::Outline::of(text));
    assert_eq!(
        warnings.iter().map(|warning| warning.line).collect::<Vec<_>>(),
        [4, 5, 7]
    );
    assert_eq!(warnings[2].message, "The run stops at this step. B is down.");
}

#[test]
fn each_read_mode_gets_the_time_that_it_needs() {
    let mut comparison = ReadComparison::new(&resolved("leader S1; put x=1; get x stale"));
    while comparison.run_some(u32::MAX) {}
    assert!(comparison.table().ways.iter().all(|way| way.reads.ok == 1));
}

#[test]
fn a_step_ends_although_clients_retry_for_ever() {
    let told = resolved(
        "set client-retry 100ms; leader S5; C2 put y=1 until stored; try elect S3 by S1; elect S4 until RequestVote
        put y=5 via S5 to S2 S5; C2 get x to nobody; try C2 del x; expect C2 unknown",
    );
    assert_eq!(told.stopping_step(), None);
    assert!(told.ends_at().0 < 5_000_000, "{:?}", told.ends_at());
    let result = told.steps[6].result.as_ref().unwrap();
    let said = said(result, Audience::Author, &told);
    assert!(
        said.contains("S5 learns of term 2 and steps down") && said.contains("further retries"),
        "{said}"
    );
    assert!(raft_session::check_expectations(&told)[0].holds);
}
