// Gives the model a clock. At each tick it asks which timeouts are running in the model's state, notes when each was
// first seen, and fires those that have run for their configured time.

import type { GroupTimeout } from "../../src/model/groups/coordinator/requests.ts"
import { withRebalancedLeader } from "../../src/model/kraft/controller/requested-election.ts"
import type { TransactionalId } from "../../src/model/transactions/entries.ts"
import { cached, groupBy } from "../../src/support/collections.ts"
import { cleanupTimers } from "./cleanup/schedule.ts"
import { groupTimers } from "./group-timers.ts"
import type { ClusterServer } from "./server.ts"

/** A running timeout. The model decides which timeouts run, and what happens when one fires. */
export interface ServerTimer {
  readonly kind: "broker" | "follower" | "election" | "transaction" | "cleanup" | GroupTimeout["timer"]
  readonly key: string
  readonly ms: number
  /** The group or the transactional id. */
  readonly id?: string
  readonly memberIds?: readonly string[]
  fire(): void
}

const tickMs = 50
/** `replica.high.watermark.checkpoint.interval.ms`. */
const checkpointMs = 5000

export const transactionTimer = (id: TransactionalId): string => `transaction ${id}`

export function* runningTimers(server: ClusterServer): Iterable<ServerTimer> {
  const { driver } = server
  for (const broker of driver.brokers) {
    if (driver.canHappen("ExpireLostSession", { broker }))
      yield {
        kind: "broker",
        key: `broker ${broker}`,
        ms: server.number("broker.session.timeout.ms"),
        fire: () => driver.tryEvent("ExpireLostSession", { broker }),
      }
    for (const [id, known] of Object.entries(driver.transactionCoordinator(broker)?.ids ?? {}))
      if (known.state.status === "Ongoing")
        yield {
          kind: "transaction",
          id,
          key: transactionTimer(id),
          ms: server.transactionTimeouts.get(id) ?? 0,
          fire: () => driver.transactions.timeOut({ broker, id }),
        }
  }
  yield* lagTimers(server)
  // This is the periodic unclean election. Unless the user has set its interval, it does not wait for Kafka's default.
  for (const partition of driver.leaderless)
    if (driver.canHappen("ElectPeriodically", { partition }))
      yield {
        kind: "election",
        key: partition,
        ms: Number(server.plan.settings.static.get("unclean.leader.election.interval.ms") ?? 0),
        fire: () => driver.tryEvent("ElectPeriodically", { partition }),
      }
  if (server.plan.settings.flag("auto.leader.rebalance.enable"))
    yield {
      kind: "election",
      key: "leader rebalance",
      ms: 1000 * server.number("leader.imbalance.check.interval.seconds"),
      fire() {
        for (const partition of driver.kraft.kafka.partitions)
          driver.administer(withRebalancedLeader(driver.kraft.rules, driver.metadata, partition))
      },
    }
  yield* groupTimers(server)
  yield* cleanupTimers(server)
}

/**
 * Followers that fell behind a leader in the same tick leave its ISR in one change, so they are grouped by their
 * timers' start.
 */
function* lagTimers(server: ClusterServer): Iterable<ServerTimer> {
  const { driver, timerStarts } = server
  const groups = groupBy(
    driver.lagging,
    (pair) => `${pair.leader} ${pair.partition} ${timerStarts.get(JSON.stringify(pair))}`,
  )
  for (const pairs of groups.values()) {
    const { leader, partition } = pairs[0]
    const followers = pairs.map(({ follower }) => follower)
    for (const pair of pairs)
      yield {
        kind: "follower",
        key: JSON.stringify(pair),
        ms: server.number("replica.lag.time.max.ms"),
        fire: () => driver.tryEvent("RemoveLaggingFollowers", { leader, partition, followers }),
      }
  }
}

/**
 * Fires the chosen timers, and returns their number. A group's timer may end others of that group. So each pass fires
 * at most one for each group, and then lists the timers again.
 */
export function fireTimers(server: ClusterServer, isDue: (timer: ServerTimer) => boolean): number {
  const fired = new Set<string>()
  for (let before = -1; before < fired.size;) {
    before = fired.size
    const changed = new Set<string>()
    for (const timer of [...runningTimers(server)].filter((one) => isDue(one) && !fired.has(one.key))) {
      // Only the timers of groups have `memberIds`.
      if (timer.memberIds && changed.has(`${timer.id}`)) continue
      if (timer.memberIds) changed.add(`${timer.id}`)
      fired.add(timer.key)
      server.timerStarts.delete(timer.key)
      timer.fire()
    }
  }
  return fired.size
}

/**
 * Keeps the time for all timeouts. It counts ticks, so a process that stands still, as in a debugger, does not expire
 * the sessions of its own clients.
 */
export function startTimers(server: ClusterServer, now = 0): void {
  const { clock, timerStarts, driver } = server
  clock.after(tickMs, () => {
    startTimers(server, now + tickMs)
    const running = new Set<string>()
    const isDue = ({ key, ms }: ServerTimer): boolean => {
      running.add(key)
      return now - cached(timerStarts, key, () => now) >= ms
    }
    if (fireTimers(server, isDue) > 0) driver.settle()
    for (const key of timerStarts.keys()) if (!running.has(key)) timerStarts.delete(key)
    if (now % checkpointMs !== 0) return
    server.store.tidy()
    for (const broker of driver.brokers) driver.checkpoint(broker)
  })
}
