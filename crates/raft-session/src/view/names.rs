//! Servers and clients as the page names them: `S1`, `C2`.

use raft_core::NodeId;
use raft_scenario::LEADER;
use raft_trace::{ClientId, Endpoint};

pub(crate) fn names<T: ToString>(names: impl IntoIterator<Item = T>) -> Vec<String> {
    names.into_iter().map(|name| name.to_string()).collect()
}

pub(super) fn name(endpoint: Endpoint) -> String {
    match endpoint {
        Endpoint::Server(LEADER) => "leader".into(),
        _ => endpoint.to_string(),
    }
}

pub(super) fn server(id: NodeId) -> String {
    name(Endpoint::Server(id))
}

pub(super) fn servers(ids: &[NodeId]) -> Vec<String> {
    ids.iter().copied().map(server).collect()
}

pub(super) fn client(id: ClientId) -> String {
    name(Endpoint::Client(id))
}
