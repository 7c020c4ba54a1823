import { setTimeout as sleep } from "node:timers/promises"
import { sessionTimeout, type ZooKeeperClient, type ZooKeeperEndpoint } from "../../../wire/recorder/zookeeper.ts"
import { startTimer } from "../../concurrent/deadline.ts"
import { generateForever, pick } from "../../concurrent/random.ts"
import {
  createOperation,
  restrictToFeatures,
  steps,
  type ZooKeeperClientStep,
  type ZooKeeperFeatureFlags,
} from "./steps.ts"

/**
 * How many session timeouts a client stays away. A server expires a session only at its next tick, so one is too few.
 */
const timeoutsToExpire = 1.5

export interface ZooKeeperClientWork {
  readonly seed: number
  readonly name: string
  readonly servers: readonly ZooKeeperEndpoint[]
  readonly root: string
  readonly uses: ZooKeeperFeatureFlags
  /** Whether the client stays away until its session expires. That takes seconds, so others must go on. */
  readonly mayExpire: boolean
  /** The work ends soon after this says so. */
  readonly isOver: () => boolean
}

/**
 * Runs the generated steps of one client until the work is over. If the client loses its server, it tries one after the
 * other. `move` drops the connection and keeps the session, `expire` also stays away until the session has expired, and
 * `close` ends the session. A sync is skipped at a leader (`canSync`), where it may miss an acknowledged write.
 */
export async function work(
  client: ZooKeeperClient,
  { seed, name, servers, root, uses, mayExpire, isOver }: ZooKeeperClientWork,
): Promise<void> {
  let written = 0
  // A step with `isCut` drops its connection before the response arrives, and is then repeated with a new value.
  let unanswered: ZooKeeperClientStep | undefined
  // The pipelined requests that still wait for their responses.
  const open: Promise<unknown>[] = []
  for (const generated of generateForever(steps, seed)) {
    const next: ZooKeeperClientStep = unanswered ?? restrictToFeatures(uses, generated)
    const isRequest = next.f !== "move" && next.f !== "close" && next.f !== "expire"
    if (open.length === 0) await sleep(next.pause)
    if (!isRequest || next.isCut || !client.isConnected || isOver()) await Promise.all(open.splice(0))
    for (let server = next.server; !client.isConnected && !isOver(); server += 1) {
      await client.connect(pick(servers, server))
      if (!client.isConnected) await sleep(200)
    }
    if (isOver()) break
    if (next.f === "close") await client.close()
    else if (!isRequest) {
      client.drop()
      const isExpired = startTimer(next.f === "expire" && mayExpire ? timeoutsToExpire * sessionTimeout : 0)
      while (!isExpired() && !isOver()) await sleep(20)
    } else if (next.f !== "sync" || (await client.canSync())) {
      written += 1
      open.push(client.run(createOperation(next, root, `${name}.${written}`)))
      unanswered = next.isCut ? { ...next, isCut: false } : undefined
      if (next.isCut) client.drop()
      if (!next.isPipelined) await Promise.all(open.splice(0))
    }
  }
  await Promise.all(open)
}
