import { type ZooKeeperConfig, type ZooKeeperState, zooKeeper } from "../../../src/model/zookeeper/index.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import type { Counterpart } from "../runner.ts"
import { actionsWithoutCalls, type Choice, stepCalls } from "./calls.ts"
import { reachStartState } from "./elections.ts"
import type { RealEnsemble } from "./ensemble.ts"
import { expectFacts } from "./facts.ts"

const healingStepsMax = 200

const cannotRun = (reason: string): Error => new QuorateError("USAGE", `ZooKeeper's servers cannot run this: ${reason}`)

/** The model `zookeeper`, and ZooKeeper's own servers. */
export function ensembleCounterpart(real: RealEnsemble, config: ZooKeeperConfig): Counterpart<ZooKeeperState> {
  const obstacle = findObstacle(config)
  if (obstacle !== undefined) throw cannotRun(obstacle)
  const rules = config.zookeeper
  return {
    model: zooKeeper(config),
    healingStepsMax,
    expect: (state) => expectFacts(rules, state),
    async start() {
      await reachStartState(real, config)
      return {
        observe: () => real.status,
        async take({ action, choice, before, after }) {
          const calls = stepCalls[action]
          if (calls === undefined) throw cannotRun(actionsWithoutCalls[action] ?? `${action} has no calls`)
          await calls(choice as Choice, { real, rules, before, after })
        },
      }
    },
  }
}

/** Why the servers cannot be set up for a configuration, if they cannot. */
export function findObstacle({ clients, newServers, zookeeper, budgets }: ZooKeeperConfig): string | undefined {
  if (clients > 0) return "the comparison has no clients"
  if (zookeeper.observers > 0) return "the comparison has no observers"
  if (zookeeper.grain !== "server") return "the comparison needs zookeeper.grain=server"
  if (zookeeper.groups !== undefined) return "the comparison has no groups of voters"
  if (zookeeper.snapCount < budgets.transactions + budgets.nodeChanges)
    return "the comparison takes no periodic snapshots. Raise zookeeper.snapCount"
  return newServers > 0 ? "the comparison begins with all servers running" : undefined
}
