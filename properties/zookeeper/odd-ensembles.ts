import { applyEffect, exhaustive } from "../../src/engine/index.ts"
import type { Model } from "../../src/engine/model.ts"
import { always } from "../../src/engine/property.ts"
import { deliver, type PromptAction, withPrompt } from "../../src/model/network/prompt.ts"
import {
  authoritativeTree,
  defaultZooKeeperBehaviour,
  type EnsembleSetup,
  packetActions,
  threadActions,
  writeThroughLeader,
  type ZooKeeperBehaviour,
  type ZooKeeperState,
  zooKeeper,
  zooKeeperConfig,
} from "../../src/model/zookeeper/index.ts"

/**
 * How many servers of an ensemble can crash, whichever they are, while the others still find a leader that can commit.
 * This does not calculate the number: it runs the model with one more crash each time, in every order, until no leader
 * is left. Tests compare the result with the arithmetic. Packets between servers arrive at once, so crashes happen
 * between elections and not during one.
 */
export function countToleratedCrashes(size: number, behaviour: ZooKeeperBehaviour = defaultZooKeeperBehaviour): number {
  let crashes = 0
  while (crashes < size && survives(size, behaviour, crashes + 1)) crashes += 1
  return crashes
}

function survives(size: number, zookeeper: ZooKeeperBehaviour, serverCrashes: number): boolean {
  const budgets = { serverCrashes, writes: 0 }
  const { actions, ...rest } = zooKeeper(zooKeeperConfig.parse({ servers: size, clients: 0, zookeeper, budgets }))
  const prompt = actions
    .filter(({ name }) => zookeeper.grain !== "atomic" && [...packetActions, ...threadActions].includes(name))
    .map((action): PromptAction<ZooKeeperState> => ({ action, carriers: null }))
  const left = withPrompt(actions, prompt).filter(({ kind }) => kind === "protocol" || kind === "fault")
  const ensemble = { servers: size, clients: [], behaviour: zookeeper }
  return exhaustive({ ...rest, actions: left }, [commitsOnceSettled(left, prompt, ensemble)]).verdict === "holds"
}

/** This checks states in which nothing more can happen. */
const commitsOnceSettled = (
  actions: Model<ZooKeeperState>["actions"],
  prompt: readonly PromptAction<ZooKeeperState>[],
  ensemble: EnsembleSetup,
) =>
  always<ZooKeeperState>({
    name: "rests-committing",
    says: "After all allowed crashes, a leader can eventually commit a write",
    cites: ["quorum.odd-sizes"],
    broken: (state) => (isAtRest(actions, state) && !commits(state, prompt, ensemble) ? { leader: null } : null),
  })

/** Whether a write is committed. */
function commits(
  state: ZooKeeperState,
  prompt: readonly PromptAction<ZooKeeperState>[],
  ensemble: EnsembleSetup,
): boolean {
  const after = applyEffect(state, (draft) => {
    writeThroughLeader(draft, ensemble, null, { op: "setData", path: "/", data: "written", version: -1 })
    deliver<ZooKeeperState>(draft, prompt)
  })
  return authoritativeTree(after).nodes["/"]?.data === "written"
}

const isAtRest = (actions: Model<ZooKeeperState>["actions"], state: ZooKeeperState): boolean =>
  !actions.some(({ choices, guard }) =>
    [...(typeof choices === "function" ? choices(state) : choices)].some((choice) => guard(state, choice)),
  )
