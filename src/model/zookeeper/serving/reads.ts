import { invariant } from "../../../support/errors.ts"
import { send } from "../../network/channels.ts"
import { linkName, type ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { ZkRead, ZkResult } from "../data/operations.ts"
import { stat } from "../data/prepare.ts"
import { fromDraft, listChildren } from "../data/tree.ts"
import { counterOf, type Zxid } from "../data/zxid.ts"
import type { ZkMessage } from "../messages.ts"
import {
  type DataTree,
  serverProcess,
  type WatchName,
  watchName,
  type ZkServer,
  type ZooKeeperDraft,
} from "../state.ts"
import { arm } from "./watches.ts"

/**
 * The zxid in a response: the last one that the server has applied. On a new leader this is (epoch, 0), which no other server has
 * (rule zookeeper.new-leader-zxid). With the unreleased fix `newEpochZxid: hidden`, it is the last real transaction before that.
 * A snapshot at (epoch, 0) does not say which one that is, so the model also looks in the history.
 */
export function shownZxid(
  { history }: ZooKeeperDraft,
  { lastProcessed, log, snapshotZxid }: ZkServer,
  { newEpochZxid }: ZooKeeperBehaviour,
): Zxid {
  if (newEpochZxid === "shown" || counterOf(lastProcessed) !== 0) return lastProcessed
  const known = [snapshotZxid, ...log.map(({ zxid }) => zxid), history.zkCompacted, ...history.zkCommitted]
  return Math.max(0, ...known.filter((zxid) => zxid < lastProcessed && counterOf(zxid) !== 0))
}

export type ZkResponseMessage = Extract<ZkMessage, { kind: "Response" }>

/**
 * Reads from the server's own tree, however old it is, and sets a watch if requested. The watch is also added to
 * `armed`, with the zxid of the node's last change. The response takes `armed` to the client, which uses it to check
 * that no change is visible before its event.
 */
export function read(
  draft: ZooKeeperDraft,
  id: number,
  client: ProcessName,
  operation: ZkRead,
  armed: Record<WatchName, Zxid>,
): ZkResult {
  const { op, path, watch } = operation
  const tree: DataTree = fromDraft(draft.servers[id]?.tree ?? { nodes: {}, sessions: {} })
  const node = tree.nodes[path]
  if (watch && (node || op === "exists")) {
    const nodeWatch = node ? "data" : "exist"
    const name = watchName(op === "getChildren" ? "child" : nodeWatch, path)
    armed[name] = op === "getChildren" ? (node?.pzxid ?? 0) : (node?.mzxid ?? 0)
    arm(draft, id, client, name)
  }
  if (!node) return { ok: false, error: "NoNode", path }
  if (op === "getChildren") return { ok: true, path, children: listChildren(tree, path), pzxid: node.pzxid }
  return stat(path, node)
}

/** Sends a response after the events that were sent before it. With `watches: replyFirst` it overtakes them. */
export function sendResponse(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  client: ProcessName,
  response: ZkResponseMessage,
): void {
  const channel = draft.zkChannels[linkName(serverProcess(id), client)]
  invariant(channel, `no channel from server ${id} to ${client}`)
  let at = channel.length
  while (overtakesEvents(behaviour) && at > 0 && channel[at - 1]?.kind === "WatchEvent") at -= 1
  send<ZkMessage>(draft.zkChannels, serverProcess(id), client, response)
  if (at < channel.length - 1) {
    const overtaking = channel.splice(-1)
    channel.splice(at, 0, ...overtaking)
  }
}

/** A mutant: a response overtakes the watch events before it. */
const overtakesEvents = ({ watches }: ZooKeeperBehaviour): boolean => watches === "replyFirst"
