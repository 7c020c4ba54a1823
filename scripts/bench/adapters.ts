import { raftAdapter } from "../../examples/raft/adapter.ts"
import type { Message } from "../../examples/raft/raft.ts"
import { ReplicatedLog } from "../../examples/replicated-log/replicated-log.ts"
import { assertImplementation, type NodeAdapter, type NodeStatus } from "../../src/index.ts"

/** Its nodes still compute their Raft state, so the difference is what Quorate spends on it. */
const withoutRaftState: NodeAdapter<Message> = {
  ...raftAdapter(),
  async startNode(host) {
    const node = await raftAdapter().startNode(host)
    return { ...node, status: () => ({ ...(node.status() as NodeStatus), raft: undefined }) }
  },
}

const checks: Readonly<Record<string, () => Promise<object>>> = {
  partition: () => assertImplementation({ subject: "partition", start: (setup) => new ReplicatedLog(setup) }),
  nodes: () => assertImplementation(raftAdapter()),
  "nodes-without-state": () => assertImplementation(withoutRaftState),
}
console.log(JSON.stringify(await checks[process.argv[2] ?? ""]?.()))
