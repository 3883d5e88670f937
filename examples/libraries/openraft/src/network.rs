//! openraft's RPCs as pairs of messages. If either is lost, the call ends by openraft's own timeout.

use crate::Types;
use futures::channel::oneshot;
use openraft::error::{Infallible, InstallSnapshotError, RPCError, RaftError, RemoteError};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse,
    VoteRequest, VoteResponse,
};
use openraft::{EmptyNode, Raft, RaftNetwork, RaftNetworkFactory};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::error::Error;
use std::rc::Rc;

/// The seed of the caller's start, and a counter. So a reply from before a restart matches no call.
type CallId = (u64, u64);
type RpcResult<T, E = Infallible> = Result<T, RPCError<u64, EmptyNode, RaftError<u64, E>>>;

#[derive(Serialize, Deserialize)]
pub struct Message {
    call: CallId,
    content: Content,
}

#[derive(Serialize, Deserialize)]
enum Content {
    Vote(VoteRequest<u64>),
    AppendEntries(AppendEntriesRequest<Types>),
    InstallSnapshot(InstallSnapshotRequest<Types>),
    Reply(Value),
}

/// One server's end of the network.
#[derive(Clone)]
pub struct Network(Rc<RefCell<Calls>>);

struct Calls {
    last: CallId,
    open: BTreeMap<CallId, oneshot::Sender<Value>>,
    outbox: Vec<Value>,
}

impl Network {
    pub fn new(seed: u64) -> Network {
        Network(Rc::new(RefCell::new(Calls {
            last: (seed, 0),
            open: BTreeMap::new(),
            outbox: Vec::new(),
        })))
    }

    /// The field `send` of the next answer.
    pub fn take_outbox(&self) -> Vec<Value> {
        std::mem::take(&mut self.0.borrow_mut().outbox)
    }

    pub async fn receive(self, raft: Raft<Types>, from: u64, Message { call, content }: Message) {
        let (label, reply) = match content {
            Content::Vote(request) => ("VoteReply", json!(raft.vote(request).await)),
            Content::AppendEntries(request) => {
                ("AppendEntriesReply", json!(raft.append_entries(request).await))
            }
            Content::InstallSnapshot(request) => (
                "InstallSnapshotReply",
                json!(raft.install_snapshot(request).await),
            ),
            Content::Reply(reply) => {
                if let Some(caller) = self.0.borrow_mut().open.remove(&call) {
                    let _ = caller.send(reply); // the call may have timed out
                }
                return;
            }
        };
        self.send(from, label, call, Content::Reply(reply));
    }

    fn send(&self, to: u64, label: &str, call: CallId, content: Content) {
        let message = json!({"to": to, "label": label, "body": Message { call, content }});
        self.0.borrow_mut().outbox.push(message);
    }

    fn open_call(&self) -> (CallId, oneshot::Receiver<Value>) {
        let calls = &mut *self.0.borrow_mut();
        let (caller, reply) = oneshot::channel();
        calls.last.1 += 1;
        calls.open.retain(|_, caller| !caller.is_canceled());
        calls.open.insert(calls.last, caller);
        (calls.last, reply)
    }
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Client;

    async fn new_client(&mut self, peer: u64, _: &EmptyNode) -> Client {
        let network = self.clone();
        Client { network, peer }
    }
}

pub struct Client {
    network: Network,
    peer: u64,
}

impl Client {
    async fn call<T, E>(&self, label: &str, request: Content) -> RpcResult<T, E>
    where
        E: Error,
        Result<T, RaftError<u64, E>>: DeserializeOwned,
    {
        let (call, reply) = self.network.open_call();
        self.network.send(self.peer, label, call, request);
        let reply = reply.await.expect("the call stays open");
        let result: Result<T, RaftError<u64, E>> =
            serde_json::from_value(reply).expect("a reply to this request");
        result.map_err(|error| RemoteError::new(self.peer, error).into())
    }
}

impl RaftNetwork<Types> for Client {
    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> RpcResult<VoteResponse<u64>> {
        self.call("Vote", Content::Vote(request)).await
    }

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<AppendEntriesResponse<u64>> {
        self.call("AppendEntries", Content::AppendEntries(request)).await
    }

    async fn install_snapshot(
        &mut self,
        request: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        self.call("InstallSnapshot", Content::InstallSnapshot(request))
            .await
    }
}
