import type { NodeAdapter } from "quorate"
import { Disk } from "./disk.ts"
import { type Bug, electionTicks, type Message, Raft } from "./raft.ts"

export const raftAdapter = (bug?: Bug, snapshotThreshold?: number): NodeAdapter<Message> => ({
  subject: "nodes",
  electionTicks,
  startNode(host) {
    const disk = host.disk(() => new Disk())
    const send = (to: number, message: Message) => host.send(to, message, message.type)
    const raft = new Raft({ ...host, disk, send, bug, snapshotThreshold })
    return {
      tick: () => raft.tick(),
      receive: (message, from) => raft.receive(message, from),
      write: (value, respond) => raft.propose(value, () => respond("acknowledged")) || respond("rejected"),
      read: (respond) => raft.read(respond) || respond("rejected"),
      crash() {},
      powerLoss: () => disk.losePower(),
      ...(snapshotThreshold === undefined && { snapshot: () => raft.takeSnapshot() }),
      status: () => ({
        role: raft.role,
        epoch: disk.term,
        committed: raft.values,
        text: disk.log.text,
        raft: raft.describeState(disk.storedIndex),
      }),
    }
  },
})
