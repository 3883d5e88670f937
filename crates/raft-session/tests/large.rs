//! Clusters of up to 101 servers.

use raft_core::Index;
use raft_session::session::Session;
use raft_trace::WorldTime;
use serde_json::json;

/// A cluster of 101 servers with one write per 100 ms, and these commands.
fn play(commands: &str, until_ms: u64) -> Session {
    let text = format!("raft 1\nservers 101\nseed 7\n@0ms load C1 put every 100ms\n{commands}");
    let mut session = Session::parse(&text).expect("a scenario");
    session.play_to(WorldTime(until_ms * 1000));
    assert_eq!(session.violations(), []);
    session
}

/// The highest commit index.
fn committed(session: &Session) -> u64 {
    let servers = session.state().servers.iter();
    servers.map(|server| server.commit_index.0).max().unwrap_or(0)
}

/// `crash S101 S100 …` for the last servers. The leader is S5.
fn crash(count: u32) -> String {
    let names: Vec<String> = (1..=count).map(|n| format!("S{}", 102 - n)).collect();
    format!("@1s crash {}\n", names.join(" "))
}

#[test]
fn a_cluster_of_101_servers_elects_a_leader_and_commits() {
    let session = play("", 2_000);
    let servers = &session.state().servers;
    assert_eq!(servers.len(), 101);
    assert_eq!(
        servers.iter().filter(|server| server.leader.is_some()).count(),
        101
    );
    assert!(committed(&session) > 10);
}

#[test]
fn it_survives_the_loss_of_50_servers_but_not_of_51() {
    for (crashed, goes_on) in [(50, true), (51, false)] {
        let before = committed(&play("", 999));
        let session = play(&crash(crashed), 6_000);
        // The client may have finished what was on its way when the servers crashed.
        assert_eq!(
            committed(&session) > before + 2,
            goes_on,
            "without {crashed} servers"
        );
    }
}

#[test]
fn a_high_server_can_be_paused_and_receives_its_messages_later() {
    let paused = play("@500ms pause S101 S64\n", 2_000);
    let log = |session: &Session, n: usize| session.state().servers[n - 1].log.last_index().0;
    let behind = [101, 64].map(|n| log(&paused, n));
    assert!(behind.iter().all(|log| *log < committed(&paused)));
    let resumed = play("@500ms pause S101 S64\n@2s resume S101 S64\n", 4_000);
    let caught_up = [101, 64].map(|n| log(&resumed, n));
    assert!(
        caught_up.iter().all(|log| *log + 2 > committed(&resumed)),
        "{caught_up:?}"
    );
}

#[test]
fn a_latency_between_regions_is_shown_by_link_if_the_cluster_is_small() {
    let special = |servers: u32| {
        let text = format!("raft 1\nservers {servers}\nregion a S1\nregion b S2 S3\nset latency a<->b 80ms");
        let session = Session::parse(&text).expect("a scenario");
        let settings = session.frame(Index(0), 1).settings;
        serde_json::to_value(settings).expect("JSON")
    };
    let value = json!({ "minUs": 80_000, "maxUs": 80_000, "rare": null });
    let latency = |scope| json!({ "name": "latency", "scope": scope, "value": value, "atStart": null });
    let links = [("S1", "S2"), ("S2", "S1"), ("S1", "S3"), ("S3", "S1")];
    assert_eq!(
        special(3),
        json!(links.map(|(from, to)| latency(json!({ "from": from, "to": to }))))
    );
    assert_eq!(special(30), json!([latency(json!({ "regions": ["a", "b"] }))]));
}
