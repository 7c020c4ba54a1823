/**
 * Changes of an ensemble's membership by rolling restarts. Each server has its own list of members, and an operator
 * replaces the lists one server at a time. Meanwhile the servers can disagree on what a majority is.
 */
import { type Action, action } from "../../engine/model.ts"
import { hasBudget, toBudgets } from "../budgets.ts"
import { listMemberChoices, type MemberList } from "../member-lists.ts"
import { upTo } from "../up-to.ts"
import { crash, start } from "./atomic/lifecycle.ts"
import type { ZooKeeperConfig } from "./config.ts"
import type { EnsembleSetup } from "./ensemble.ts"
import { recordMemberChange } from "./fault-history.ts"
import { initialServers } from "./initial.ts"
import { stoppedServer } from "./new-servers.ts"
import { emptyDisk, serverOf } from "./servers.ts"
import type { DataTree, ZkServer, ZooKeeperState } from "./state.ts"

type Given = Pick<ZooKeeperConfig, "servers" | "newMembers" | "largestMember" | "zookeeper" | "budgets">

/** Whether each server has a list of members of its own. */
export const hasOwnLists = ({ zookeeper, budgets }: Given): boolean =>
  hasBudget({ budgets: toBudgets(budgets) }, "memberChanges") && zookeeper.grain === "atomic" && !zookeeper.groups

/** The number of voters, with those that only a new list names. */
export const countVoters = (config: Given): number =>
  hasOwnLists(config)
    ? Math.max(config.servers, config.largestMember ?? 0, ...(config.newMembers ?? []))
    : config.servers

/** The servers at rest, each with the same list. Servers that only the new list has are stopped, and their disks are empty. */
export function serversWithLists(config: Given, tree: DataTree): Record<number, ZkServer> {
  const members = upTo(config.servers)
  const running = initialServers(config.servers, tree, config.zookeeper)
  const all = Object.entries(initialServers(countVoters(config), tree, config.zookeeper))
  return Object.fromEntries(
    all.map(([key, server]) => {
      const isAdded = Number(key) > config.servers
      return [key, { ...(isAdded ? { ...server, ...emptyDisk(), ...stoppedServer() } : running[Number(key)]), members }]
    }),
  ) as Record<number, ZkServer>
}

/** An operator gives a server another list of members, and restarts it. */
export const restartWithMembers = (
  ensemble: EnsembleSetup,
  rolledOut: MemberList | undefined,
): Action<ZooKeeperState> =>
  action<ZooKeeperState, { readonly server: number; readonly members: MemberList }>("RestartServerWithMembers", {
    kind: "fault",
    spends: "memberChanges",
    cites: ["zookeeper.member-lists"],
    choices: listMemberChoices(upTo(ensemble.servers), rolledOut).map(([server, members]) => ({
      server,
      members,
    })),
    guard: (state, { server, members }) => String(state.servers[server]?.members) !== String(members),
    effect(draft, { server, members }) {
      crash(draft, server)
      serverOf(draft, server).members = [...members]
      recordMemberChange(draft)
      start(draft, server)
    },
  })
