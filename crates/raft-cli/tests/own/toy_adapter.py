"""No Raft: each server counts its ticks, writes the count, and tells it to the others. The argument says what it does wrong, or what it checks."""

import json
import os
import sys
import time

mode = sys.argv[1]
counts, heard, links, due = {}, {}, {}, {}


def start(event, me):
    if mode == "one-run" and event["now"] == 0 and me == 2 and 2 in counts:
        time.sleep(600)
    due[me] = event["now"] + 50
    counts[me] = event["disk"].get("count", 0)
    if event["now"] == 0:
        heard.clear()
    assert counts[me] >= heard.get(me, 0), "a message left before its write was on disk"
    links[me] = {peer: None for peer in event["servers"] if peer != me}
    state = {"term": counts[me], "role": "follower", "commit": 0, "log": []}
    traits = {"electionTimeout": 100, "ordered": mode == "ordered", "pauses": mode != "no-pauses"}
    return {**traits, "wake": due[me], "state": state}


def tick(event, me):
    if mode in ("no-pauses", "needs-no-pauses"):
        assert event["now"] == due[me], "a late tick"
    due[me] = event["now"] + 50
    counts[me] += 1
    send = [{"to": peer, "label": "count", "body": counts[me]} for peer in links[me]]
    return {"wake": due[me], "write": {"count": counts[me]}, "send": send}


def message(event, me):
    peer, count = event["from"], event["body"]
    heard[peer] = max(heard.get(peer, 0), count)
    if mode == "ordered":
        assert links[me][peer] is not None, "a message without a connection"
    if mode in ("ordered", "needs-order"):
        assert links[me][peer] in (None, 0, count - 1), "a message out of order"
    links[me][peer] = count
    if mode == "flood":
        return {"send": [{"to": peer, "label": "count", "body": 0} for peer in links[me]]}
    return {}


def link(event, me):
    assert event["up"] == (links[me][event["peer"]] is None), "the same news twice"
    links[me][event["peer"]] = 0 if event["up"] else None
    return {}


def snapshot(event, me):
    if mode == "hang":
        time.sleep(600)
    if mode == "exit":
        sys.exit("out of luck")
    if mode == "panic":
        return {"panic": "no snapshots\x1b[2J"}
    if mode == "chance":
        return {"wake": event["now"] + os.getpid()}
    return json.loads(mode) if mode.startswith(("{", "[")) else {}


HANDLERS = {"Start": start, "Tick": tick, "Message": message, "Link": link, "Snapshot": snapshot}
for line in sys.stdin:
    event = json.loads(line)
    try:
        answer = HANDLERS.get(event["event"], lambda *_: {})(event, event["server"])
    except AssertionError as error:
        answer = {"panic": str(error)}
    print(json.dumps(answer), flush=True)
