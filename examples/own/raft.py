"""A complete Raft for the simulated world: raft own --program 'python3 examples/own/raft.py'

It reads one event a line and prints one answer a line (docs/OWN.md). Stages 1 to 10 need only the paper's Figure 2.
"""

from __future__ import annotations

import json
import sys
from typing import Any, Dict

Json = Dict[str, Any]


class Server:
    """One server. Each event is a method with the event's name. What it returns is the reply."""

    def __init__(self, start: Json) -> None:
        self.id: int = start["server"]
        self.members_before_log: list[int] = start["peers"]
        # On disk:
        self.term: int = start["currentTerm"]
        self.voted_for: int | None = start["votedFor"]
        self.snapshot: Json | None = start["snapshot"]
        self.log: list[Json] = start["log"]  # the entries behind the snapshot
        # Lost in a crash:
        self.role = "follower"
        self.commit_index = self.base()
        self.votes: list[int] = []
        self.next_index: dict[int, int] = {}
        self.match_index: dict[int, int] = {}
        self.round = 0
        self.reads: list[Json] = []
        self.wants: Json = {}  # from the world, after this event

    def handle(self, event: Json) -> Json:
        self.wants = {}
        if event.get("term", 0) > self.term:
            self.term, self.voted_for, self.role = event["term"], None, "follower"
            self.save()
        method = getattr(self, event["event"], None)
        reply = method(event) if method else None
        return {
            "server": self.id,
            "reply": reply,
            **self.wants,
            "role": self.role,
            "currentTerm": self.term,
            "votedFor": self.voted_for,
            "commitIndex": self.commit_index,
            "votes": self.votes,
            "nextIndex": self.next_index,
            "matchIndex": self.match_index,
            "snapshot": self.snapshot,
            "log": self.log,
        }

    def send(self, to: int, kind: str, **fields: Any) -> None:
        self.wants.setdefault("send", []).append({"to": to, "kind": kind, "term": self.term, **fields})

    def save(self) -> None:
        self.wants["save"] = True

    def reset_election_timer(self) -> None:
        self.wants["resetElectionTimer"] = True

    def base(self) -> int:
        return self.snapshot["lastIncludedIndex"] if self.snapshot else 0

    def last_index(self) -> int:
        return self.base() + len(self.log)

    def term_at(self, index: int) -> int | None:
        if index == self.base():
            return self.snapshot["lastIncludedTerm"] if self.snapshot else 0
        return self.log[index - self.base() - 1]["term"] if self.base() < index <= self.last_index() else None

    def members_after(self, entries: list[Json]) -> list[int]:
        named = (entry["servers"] for entry in reversed(entries) if "servers" in entry)
        return next(named, self.members_before_log)

    def peers(self) -> list[int]:
        """The latest entry that names the members holds, committed or not (§6)."""
        return [server for server in self.members_after(self.log) if server != self.id]

    def is_current(self, reply: Json) -> bool:
        """A reply has the term of its sender. So only its request tells whether it is about this term."""
        return reply["request"]["term"] == self.term

    def is_majority(self, count: int) -> bool:
        return 2 * count > len(self.peers()) + 1

    # ---- Elections (§5.2, §5.4.1) ----

    def ElectionTimeout(self, _: Json) -> None:
        self.role, self.term, self.voted_for, self.votes = "candidate", self.term + 1, self.id, [self.id]
        self.save()
        for peer in self.peers():
            self.send(peer, "RequestVote", lastLogIndex=self.last_index(), lastLogTerm=self.term_at(self.last_index()))
        self.lead_if_elected()

    def RequestVote(self, request: Json) -> Json:
        is_free = self.voted_for in (None, request["from"])
        mine = (self.term_at(self.last_index()), self.last_index())
        is_up_to_date = (request["lastLogTerm"], request["lastLogIndex"]) >= mine
        granted = request["term"] == self.term and is_free and is_up_to_date
        if granted:
            self.voted_for = request["from"]
            self.save()
            self.reset_election_timer()
        return {"term": self.term, "voteGranted": granted}

    def RequestVoteReply(self, reply: Json) -> None:
        counts = self.role == "candidate" and self.is_current(reply) and reply["voteGranted"]
        if counts and reply["from"] not in self.votes:
            self.votes.append(reply["from"])
            self.lead_if_elected()

    def lead_if_elected(self) -> None:
        if self.is_majority(len(self.votes)):
            self.role, self.reads = "leader", []
            self.next_index = {peer: self.last_index() + 1 for peer in self.peers()}
            self.match_index = {peer: 0 for peer in self.peers()}
            self.Heartbeat({})

    # ---- Replication (§5.3, §5.4.2) ----

    def Command(self, event: Json) -> None:
        if self.role == "leader":
            self.append(command=event["command"])
            self.Heartbeat({})

    def append(self, **fields: Any) -> None:
        self.log.append({"term": self.term, **fields})
        self.save()

    def Heartbeat(self, _: Json) -> None:
        for peer in self.peers():
            self.replicate(peer)
        self.commit()  # the only member of a cluster gets no replies

    def replicate(self, peer: int) -> None:
        before = self.next_index.get(peer, 1) - 1
        if self.snapshot and before < self.base():
            self.send(peer, "InstallSnapshot", **self.snapshot)
            return
        self.send(
            peer,
            "AppendEntries",
            prevLogIndex=before,
            prevLogTerm=self.term_at(before),
            entries=self.log[before - self.base() :],
            leaderCommit=self.commit_index,
            round=self.round,
        )

    def follows(self, request: Json) -> bool:
        if request["term"] < self.term:
            return False
        self.role = "follower"
        self.reset_election_timer()
        return True

    def AppendEntries(self, request: Json) -> Json:
        if not self.follows(request):
            return {"term": self.term, "success": False}
        before, entries = request["prevLogIndex"], request["entries"]
        if self.term_at(before) != request["prevLogTerm"]:
            # Say where the log ends, or where the wrong term begins. What is committed is right.
            index = max(self.commit_index + 1, min(before, self.last_index() + 1))
            while index > self.commit_index + 1 and self.term_at(index - 1) == self.term_at(before):
                index -= 1
            return {"term": self.term, "success": False, "conflictIndex": index}
        for index, entry in enumerate(entries, before + 1):
            if self.term_at(index) != entry["term"]:  # an old message must not cut the log
                self.log[index - self.base() - 1 :] = [entry]
                self.save()
        self.commit_index = max(self.commit_index, min(request["leaderCommit"], before + len(entries)))
        return {"term": self.term, "success": True}

    def AppendEntriesReply(self, reply: Json) -> None:
        if self.role != "leader" or not self.is_current(reply):
            return
        peer, request = reply["from"], reply["request"]
        if reply["success"]:
            for read in self.reads:
                if request["round"] >= read["round"]:
                    read["heard"].add(peer)
            self.acknowledged(peer, request["prevLogIndex"] + request["entryCount"])
        elif reply["conflictIndex"] and request["prevLogIndex"] == self.next_index.get(peer, 1) - 1:
            self.next_index[peer] = reply["conflictIndex"]
            self.replicate(peer)

    def acknowledged(self, peer: int, index: int) -> None:
        self.match_index[peer] = max(self.match_index.get(peer, 0), index)
        self.next_index[peer] = self.match_index[peer] + 1
        self.commit()

    def commit(self) -> None:
        for index in range(self.commit_index + 1, self.last_index() + 1):
            holders = 1 + sum(self.match_index.get(peer, 0) >= index for peer in self.peers())
            if self.term_at(index) == self.term and self.is_majority(holders):
                self.commit_index = index
        while self.reads and self.is_ready(self.reads[0]):
            self.wants.setdefault("answer", []).append(self.reads.pop(0)["id"])

    # ---- Snapshots (§7) ----

    def Snapshot(self, event: Json) -> None:
        index = event["lastIncludedIndex"]
        self.members_before_log = event.get("servers", self.members_after(self.log[: index - self.base()]))
        self.log = self.log[index - self.base() :] if self.term_at(index) == event["lastIncludedTerm"] else []
        self.snapshot = {name: event[name] for name in ("lastIncludedIndex", "lastIncludedTerm", "data")}
        self.commit_index = max(self.commit_index, index)
        self.save()

    def InstallSnapshot(self, request: Json) -> Json:
        if self.follows(request) and request["lastIncludedIndex"] > self.commit_index:
            self.Snapshot(request)
        return {"term": self.term}

    def InstallSnapshotReply(self, reply: Json) -> None:
        if self.role == "leader" and self.is_current(reply):
            self.acknowledged(reply["from"], reply["request"]["lastIncludedIndex"])

    # ---- Reads (§8) ----

    def Read(self, event: Json) -> None:
        if self.role != "leader":
            return
        if self.term_at(self.last_index()) != self.term:
            self.append()  # only after an entry of its own term does a leader know what is committed
        self.round += 1
        self.reads.append({"id": event["read"], "round": self.round, "index": self.last_index(), "heard": set()})
        self.Heartbeat({})

    def is_ready(self, read: Json) -> bool:
        return read["index"] <= self.commit_index and self.is_majority(1 + len(read["heard"] & set(self.peers())))

    # ---- Members (§6), one change at a time ----

    def ChangeServers(self, event: Json) -> None:
        is_changing = any("servers" in entry for entry in self.log[self.commit_index - self.base() :])
        has_committed = self.term_at(self.commit_index) == self.term
        if self.role == "leader" and self.id in event["servers"] and has_committed and not is_changing:
            for added in set(event["servers"]) - {self.id, *self.peers()}:  # it may have been a member before
                self.next_index[added], self.match_index[added] = 1, 0
            self.append(servers=event["servers"])
            self.Heartbeat({})


def main() -> None:
    servers: dict[int, Server] = {}
    for line in sys.stdin:
        event = json.loads(line)
        if event["event"] == "Start":
            servers[event["server"]] = Server(event)
        print(json.dumps(servers[event["server"]].handle(event)), flush=True)


if __name__ == "__main__":
    main()
