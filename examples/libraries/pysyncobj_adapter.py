"""PySyncObj, unchanged, in the simulated world. It uses whichever PySyncObj Python finds, from 0.3.7 on.

    pip install pysyncobj
    raft hunt --program 'python3 pysyncobj_adapter.py'

PySyncObj keeps its own files and never syncs them. So they are in a scratch folder, and a power failure acts like a crash.
"""

import base64
import json
import logging
import os
import pickle
import random
import shutil
import sys
import tempfile
import time
import traceback
from typing import Any, Dict, List, Optional

import pysyncobj.syncobj as library
from pysyncobj import SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

Json = Dict[str, Any]

ELECTION_TIMEOUT_MS = 900  # the library waits from 400 to 1,400 ms
TICK_MS = 50  # as in its own thread
ROLES = ["follower", "candidate", "leader"]
# The library sends in a loop until its clock moves. After so many messages in one event, the clock moves.
MOST_MESSAGES = 20


class Network(Transport):
    """Collects what a server sends."""

    def __init__(self) -> None:
        super().__init__(None, None, None)
        self.outbox: List[Json] = []

    def send(self, node: Node, message: Json) -> bool:
        label = "snapshot" if "serialized" in message else message["type"]
        body = base64.b64encode(pickle.dumps(message)).decode()
        self.outbox.append({"to": node.id, "label": label, "body": body})
        return True


class Store(SyncObj):
    """The state machine. The world judges logs, so it can be empty."""

    @replicated
    def put(self, command: str) -> None:
        pass


class Server:
    """One server, from a start to its next crash."""

    def __init__(self, event: Json, folder: str) -> None:
        if not event["disk"]:
            shutil.rmtree(folder, ignore_errors=True)
            os.mkdir(folder)
        self.network, self.random = Network(), random.Random(event["seed"])
        self.reported: Optional[tuple] = None
        self.enter(event["now"])
        peers = [Node(peer) for peer in event["servers"] if peer != event["server"]]
        files = {"journalFile": os.path.join(folder, "journal"), "fullDumpFile": os.path.join(folder, "dump")}
        conf = SyncObjConf(autoTick=False, useFork=False, pollerType="select", **files)
        self.store = Store(Node(event["server"]), peers, conf, nodeClass=Node, transport=self.network)
        self.store._poller.poll = lambda timeout: None  # there are no sockets to wait for

    def enter(self, now_ms: int) -> None:
        """Gives the library the clock and the random numbers of this server."""
        outbox = self.network.outbox = []
        library.random = self.random
        library.monotonicTime = lambda: 1000 + now_ms / 1000 + (len(outbox) > MOST_MESSAGES)

    def handle(self, event: Json) -> Json:
        self.enter(event["now"])
        kind, network = event["event"], self.network
        if kind == "Message":
            network._onMessageReceived(Node(event["from"]), pickle.loads(base64.b64decode(event["body"])))
        elif kind == "Link":
            (network._onNodeConnected if event["up"] else network._onNodeDisconnected)(Node(event["peer"]))
        elif kind == "Command":
            self.store.put(event["command"])
        elif kind == "Snapshot":
            self.store.forceLogCompaction()
        self.store.doTick(0)
        answer = {"send": network.outbox, "state": self.new_state()}
        if kind in ("Start", "Tick"):
            answer["wake"] = event["now"] + TICK_MS
        if kind == "Start":
            answer.update(electionTimeout=ELECTION_TIMEOUT_MS, ordered=True, write={"has files": True})
        return answer

    def new_state(self) -> Optional[Json]:
        """The state, if it has changed. The library's log begins with a placeholder at index 1, so its indices are 1 too high."""
        names = ["raftCurrentTerm", "raftState", "votedForNodeId", "raftCommitIndex", "raftLog"]
        term, role, vote, commit, journal = (getattr(self.store, "_SyncObj__" + name) for name in names)
        log = journal[:]
        if self.reported == (term, role, vote, commit, log):
            return None
        self.reported = (term, role, vote, commit, log)
        _, base_index, base_term = log[0]
        return {
            "term": term,
            "role": ROLES[role],
            "vote": vote,
            "commit": commit - 1,
            "base": [base_index - 1, base_term],
            "log": [[entry_term, command_of(data)] for data, _, entry_term in log[1:]],
        }


def command_of(data: bytes) -> str:
    """An entry has a byte for its type, and then perhaps a method with its arguments."""
    return pickle.loads(data[1:])[1][0] if data[1:] else "no-op"


def main() -> None:
    logging.disable()
    time.time = lambda: 0.0  # gzip writes the time into each snapshot
    servers: Dict[int, Server] = {}
    with tempfile.TemporaryDirectory() as scratch:
        for line in sys.stdin:
            event = json.loads(line)
            try:
                if event["event"] == "Start":
                    servers[event["server"]] = Server(event, os.path.join(scratch, str(event["server"])))
                answer = servers[event["server"]].handle(event)
            except Exception as error:
                place = traceback.extract_tb(error.__traceback__)[-1]
                answer = {"panic": f"{error!r} in {place.name}, line {place.lineno}"}
            print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
