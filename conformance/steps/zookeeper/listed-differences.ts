import type { ZooKeeperBehaviour, ZooKeeperState } from "../../../src/model/zookeeper/index.ts"
import type { Transition } from "../runner.ts"
export function findListedDifference(rules: ZooKeeperBehaviour, transition: Transition<ZooKeeperState>): string | undefined {
  return undefined
}
