import { type Sometimes, sometimes } from "../../src/engine/property.ts"
import type { ZooKeeperState, Zxid } from "../../src/model/zookeeper/index.ts"

/** A learner begins to synchronise in a given way. */
const defineSyncGoal = (mode: "DIFF" | "TRUNC" | "SNAP", says: string): Sometimes<ZooKeeperState> =>
  sometimes<ZooKeeperState>({
    name: `a-learner-is-synchronised-by-${mode.toLowerCase()}`,
    says,
    cites: ["zookeeper.synchronisation-plan"],
    reached: (before, after) =>
      before.peers !== after.peers &&
      Object.entries(after.peers).some(
        ([id, { synchronisation }]) =>
          synchronisation?.mode === mode && before.peers[Number(id)]?.synchronisation === null,
      ),
  })

/** Compares a restarting server's log with the committed transactions. */
const defineRestartGoal = (
  name: string,
  says: string,
  matches: (logged: readonly Zxid[], committed: readonly Zxid[]) => boolean,
): Sometimes<ZooKeeperState> =>
  sometimes<ZooKeeperState>({
    name,
    says,
    cites: ["zookeeper.restart"],
    reached: (before, after) =>
      before.servers !== after.servers &&
      Object.entries(after.servers).some(([id, { up, log, snapshotZxid }]) => {
        if (!up || before.servers[Number(id)]?.up !== false) return false
        const { zkCommitted } = after.history
        return matches(
          log.map(({ zxid }) => zxid),
          zkCommitted.filter((zxid) => zxid > snapshotZxid),
        )
      }),
  })

const restartsBehind = defineRestartGoal(
  "a-server-restarts-behind",
  "A server restarts without a transaction that was committed in the meantime",
  (logged, committed) => committed.some((zxid) => !logged.includes(zxid)),
)

const restartsAhead = defineRestartGoal(
  "a-server-restarts-ahead",
  "A server restarts with a transaction in its log that is not committed",
  (logged, committed) => logged.some((zxid) => !committed.includes(zxid)),
)

/** Goals for `grain: zab`. */
export const zabGoals: readonly Sometimes<ZooKeeperState>[] = [restartsBehind, restartsAhead]

/** Goals for `grain: server`, in which a leader can also send less than its whole history. */
export const serverGoals: readonly Sometimes<ZooKeeperState>[] = [
  ...zabGoals,
  defineSyncGoal("DIFF", "A learner receives only the transactions that it lacks"),
  defineSyncGoal("TRUNC", "A learner truncates transactions that its leader lacks"),
  defineSyncGoal("SNAP", "A learner is so far behind that it receives the whole tree"),
]
