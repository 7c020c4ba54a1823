import {
  type NodeAdapter,
  type NodeEvent,
  type NodeHost,
  type NodeStatus,
  type SteppedNode,
  testImplementation,
} from "quorate"
import { temporaryFile } from "./temporary-file.ts"

/** An adapter whose nodes have other methods. */
export const changeNodes = (
  adapter: NodeAdapter,
  change: (node: SteppedNode, host: NodeHost) => Partial<SteppedNode>,
): NodeAdapter => ({
  ...adapter,
  async startNode(host) {
    const node = await adapter.startNode(host)
    return { ...node, ...change(node, host) }
  },
})

/** The same adapter without the field `raft`, so that only what clients can see is checked. */
export const withoutRaftState = (adapter: NodeAdapter): NodeAdapter =>
  changeNodes(adapter, (node) => ({ status: () => ({ ...(node.status() as NodeStatus), raft: undefined }) }))

/** Replays a written run once. `fields` go into its file. */
export function replayEvents(
  adapter: NodeAdapter,
  nodes: number,
  parts: readonly Omit<NodeEvent, "id">[],
  fields = {},
) {
  const events = parts.map((event, at) => ({ id: at + 1, ...event }))
  const run = { format: "quorate-implementation/1", subject: "nodes", nodes, seed: 1, events, ...fields }
  return testImplementation(adapter, { replay: temporaryFile("run.json", JSON.stringify(run)), runs: 1 })
}
