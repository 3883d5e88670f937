//! Tests the clients that ask their nearest server, and the members that are added to a region.

use super::{ms, run};

const START: &str = "servers 3\nclients 1\nregion west S1 S2\nregion east S3 C1\nset election-timeout 1s..2s\nset write 0ms\n\
    set latency 1ms\nset latency west<->east 40ms\n@0ms timeout S1\n";

#[test]
fn a_client_begins_each_operation_at_its_nearest_server() {
    let run = run(&format!(
        "set contact nearest\n{START}@500ms C1 put x=1\n@900ms C1 put x=2\n@1500ms end"
    ));
    let asked: Vec<u32> = run.requests(1).iter().map(|(_, server)| *server).collect();
    assert_eq!(asked, [3, 1, 3, 1]);
}

#[test]
fn a_client_that_is_added_to_a_region_has_its_latencies() {
    for (place, answered) in [(" in east", 580), (" in west", 502), ("", 502)] {
        let run = run(&format!(
            "{START}@400ms clients 2{place}\n@500ms C2 get x stale via S1\n@1s end"
        ));
        assert_eq!(run.outcomes(2)[0].0, ms(answered), "{place}");
    }
}

#[test]
fn newcomers_have_the_latency_of_their_regions_between_them() {
    let added = "@300ms servers 4 in east\n@400ms clients 2 in west";
    let run = run(&format!("{START}{added}\n@500ms C2 get x stale via S4\n@1s end"));
    assert_eq!(run.outcomes(2)[0].0, ms(580));
}

#[test]
fn a_latency_for_all_links_also_replaces_that_of_later_newcomers() {
    let added = "@300ms set latency 5ms\n@400ms clients 2 in east";
    let run = run(&format!("{START}{added}\n@500ms C2 get x stale via S1\n@1s end"));
    assert_eq!(run.outcomes(2)[0].0, ms(510));
}
