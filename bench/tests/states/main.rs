//! `raft explore` and the model checker `stateright` visit the same number of states.

mod model;

use model::Cluster;
use raft_explore::{Bounds, ModelChecker, SearchOrder};
use stateright::{Checker, Model};

/// The `stateright` crate checks a second model of a cluster around the same core. That model has no numbered tables and no symmetry
/// reduction.
#[test]
fn stateright_counts_the_same_states() {
    let lossy = Bounds {
        max_term: 2,
        messages: 2,
        heartbeats: 0,
        symmetry: false,
        ..Bounds::lossy()
    };
    let rough = Bounds {
        max_term: 1,
        messages: 2,
        symmetry: false,
        ..Bounds::rough()
    };
    for bounds in [lossy, rough] {
        let mut search = ModelChecker::new(bounds.clone(), SearchOrder::DepthFirst);
        search.finish();
        assert_eq!(search.counterexample(), None, "{bounds}");
        let ours = search.counts();
        let theirs = Cluster::new(bounds.clone()).checker().spawn_bfs().join();
        theirs.assert_properties();
        assert_eq!(ours.states, theirs.unique_state_count() as u64, "{bounds}");
        assert!(
            ours.states > 20_000,
            "{} states are too few for this comparison",
            ours.states
        );
    }
}
