import { derived } from "../../engine/derived.ts"
import { fromDraft } from "./data/tree.ts"
import { holds, isServing, lastLogged, treeOnDisk } from "./servers.ts"
import type { DataTree, ZkServer, ZooKeeperState } from "./state.ts"

/**
 * The tree with everything that some quorum has committed, for properties: it reads the history, which guards cannot. It is the
 * tree of a serving server that has applied all of it. If there is none, it is rebuilt from the disk of a server that holds
 * all of it, if possible one whose snapshot contains nothing more. If no server holds all of it, it has been lost, and the
 * most advanced log that is left is used.
 */
export const authoritativeTree: (state: ZooKeeperState) => DataTree = derived(findTree)

function findTree({ servers, history }: ZooKeeperState): DataTree {
  // `zkCompacted` is the newest transaction in every server's snapshot, and `zkCommitted` lists the later commits.
  const newest = history.zkCommitted.reduce((last, zxid) => Math.max(last, zxid), history.zkCompacted)
  for (let id = 1; servers[id] !== undefined; id += 1) {
    const server = servers[id]
    if (isServing(server) && server.lastProcessed >= newest) return fromDraft(server.tree)
  }
  const all = Object.values(servers)
  const holders = all.filter((server) => holds(server, newest))
  const holder = holders.find(({ snapshotZxid }) => snapshotZxid <= newest) ?? holders[0] ?? all.reduce(moreAdvanced)
  return treeOnDisk({
    snapshot: fromDraft(holder.snapshot),
    log: fromDraft(holder.log).filter(({ zxid }) => zxid <= newest),
  })
}

const moreAdvanced = (a: ZkServer, b: ZkServer): ZkServer => (lastLogged(b) > lastLogged(a) ? b : a)
