"""Lets Quorate drive PySyncObj's nodes, with their real journals and snapshots, but without sockets, threads or real time.

    pip install -r requirements.txt
    npx quorate test --adapter [--known known] -- python3 adapter.py [--without snapshot,crash] [--batch-bytes 20]
"""
import argparse, json, pickle, random, sys, tempfile, traceback

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport

TICK_SECONDS, ELECTION_TICKS = 0.14, 10  # By default, a heartbeat is due after 0.1 s, and an election within 1.4 s.
OPTIONAL_STEPS = ["read", "crash", "snapshot", "reconnect"]
ROLES = ["follower", "candidate", "leader"]
# LEADER_CHANGED is not among them, because the old leader may have replicated the forwarded command.
REJECTIONS = {FAIL_REASON.QUEUE_FULL, FAIL_REASON.MISSING_LEADER, FAIL_REASON.NOT_LEADER, FAIL_REASON.DISCARDED}
syncobj.PIPE_NOTIFIER_ENABLED = False  # There is no thread to wake, and PySyncObj never closes that pipe.


class WrongResult(Exception):
    """The library has given a call the result of another one."""


class Values(SyncObj):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.values = []

    @replicated
    def append(self, value):
        self.values.append(value)
        return "acknowledged"

    @replicated
    def read(self):  # A read is linearizable only if it goes through the log.
        return list(self.values)


class Host(Transport):
    """The network, the clock and the files of one node."""

    def __init__(self, id, size, folder):
        super().__init__(None, None, None)
        self.id, self.path, self.now, self.raft = id, f"{folder}/{id}", 0.0, None
        # PySyncObj iterates over sets of nodes. Unlike strings, numbers have the same order in every process.
        self.peers = [Node(peer) for peer in range(1, size + 1) if peer != id]

    def boot(self):
        conf = SyncObjConf(
            autoTick=False,
            useFork=False,
            appendEntriesUseBatch=False,  # Replicates a write at once, and not with the next heartbeat.
            appendEntriesBatchSizeBytes=options.batch_bytes,
            journalFile=f"{self.path}.journal",
            fullDumpFile=f"{self.path}.dump",
            logCompactionMinTime=float("inf"),
            onStateChanged=lambda _, state: setattr(self, "role", ROLES[state]),
        )
        self.role, self.raft = "follower", Values(Node(self.id), self.peers, conf, transport=self)
        for peer in self.peers:
            self._onNodeConnected(peer)

    def close(self):
        if self.raft:
            self.raft.destroy()  # It only closes the journal, so it saves nothing that a crash would lose.
        self.raft = None

    def send(self, node, message):
        label = "snapshot_chunk" if "serialized" in message else message["type"]
        self.sent.append({"to": node.id, "label": label, "message": len(messages)})
        messages.append(pickle.dumps(message))
        return True

    def run(self, step):
        def respond(result, error):
            if error != FAIL_REASON.SUCCESS:
                result = "rejected" if error in REJECTIONS else "unknown"
            elif (result == "acknowledged") != (step["op"] == "write"):
                raise WrongResult("a call has got the result of another call")
            self.responses.append({"request": step["request"], "result": result})

        syncobj.monotonicTime = lambda: self.now
        self.sent, self.responses = [], []
        match step["op"]:
            case "boot":
                self.boot()
            case "tick":
                self.now += TICK_SECONDS
            case "receive":
                self._onMessageReceived(Node(step["from"]), pickle.loads(messages[step["message"]]))
            case "write":
                self.raft.append(step["request"], callback=respond)
            case "read":
                self.raft.read(callback=respond)
            case "reconnect":
                self._onNodeDisconnected(Node(step["target"]))
                self._onNodeConnected(Node(step["target"]))
            case "snapshot":
                # One doTick writes the snapshot, and the next compacts the log. If a heartbeat were due
                # between them, the leader could spin until its clock advances.
                self.raft.forceLogCompaction()
                self.raft.doTick()
            case "crash":
                return self.close()
        self.raft.doTick()
        status = {"role": self.role, "epoch": self.raft.raftCurrentTerm, "committed": list(self.raft.values)}
        return {**status, "raft": self.raft_state(), "sent": self.sent, "responses": self.responses}

    def raft_state(self):
        # The journal's first entry is the initial one or is part of the snapshot. The library has no getters for the rest.
        (_, first_index, first_term), *entries = self.raft._SyncObj__raftLog[:]
        matches = self.raft._SyncObj__raftMatchIndex if self.role == "leader" else {}
        return {
            "votedFor": self.raft._SyncObj__votedForNodeId,
            "snapshotIndex": first_index,
            "snapshotTerm": first_term,
            "terms": [term for _, _, term in entries],
            "commitIndex": self.raft.raftCommitIndex,
            "matchIndex": {peer.id: index for peer, index in matches.items()},
        }


def handle(request):
    global folder, hosts, messages
    match request["op"]:
        case "describe":
            operations = [step for step in OPTIONAL_STEPS if step not in without] + ["stop"]
            return {"subject": "nodes", "electionTicks": ELECTION_TICKS, "orderedLinks": True, "operations": operations}
        case "start":
            random.seed(request["seed"])
            folder, messages, size = tempfile.TemporaryDirectory(prefix="pysyncobj-"), [], request["nodes"]
            hosts = {id: Host(id, size, folder.name) for id in range(1, size + 1)}
        case "steps":
            return [hosts[step["node"]].run(step) for step in request["steps"]]
        case "stop":
            for host in hosts.values():
                host.close()
            folder.cleanup()


parser = argparse.ArgumentParser()
parser.add_argument("--without", metavar="STEPS", default="", help=f"leaves out some of {','.join(OPTIONAL_STEPS)}")
parser.add_argument("--batch-bytes", type=int, default=2**16, help="20 sends about two writes in each message")
options = parser.parse_args()
without = options.without.split(",")
if unknown := set(without) - {"", *OPTIONAL_STEPS}:
    parser.error(f"not an optional step: {', '.join(unknown)}")

for request in map(json.loads, sys.stdin):
    try:
        response = {"result": handle(request)}
    except WrongResult as error:
        response = {"failure": str(error)}
    except Exception as error:
        is_ours = traceback.extract_tb(error.__traceback__)[-1].filename == __file__
        response = {"error" if is_ours else "failure": traceback.format_exc(limit=-2)}
    print(json.dumps({"id": request["id"], **response}), flush=True)
