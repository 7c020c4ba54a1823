import { setTimeout as sleep } from "node:timers/promises"
import { sessionTimeout, type ZooKeeperClient, type ZooKeeperServer } from "../../../../wire/recorder/zookeeper.ts"
import { after } from "../deadline.ts"
import { endless, pick } from "../random.ts"
import { operationOf, type Step, steps, type Uses, within } from "./steps.ts"

/** How many session timeouts a client stays away. A server expires a session only at its next tick, so one is too few. */
const timeoutsToExpire = 1.5

export interface Work {
  readonly seed: number
  readonly name: string
  readonly servers: readonly ZooKeeperServer[]
  readonly root: string
  readonly uses: Uses
  /** Whether the client stays away until its session expires. That takes seconds, so others must go on. */
  readonly mayExpire: boolean
  /** The work ends soon after this says so. */
  readonly isOver: () => boolean
}

/** One client at work. If it loses its server, it tries one after the other. */
export async function work(
  client: ZooKeeperClient,
  { seed, name, servers, root, uses, mayExpire, isOver }: Work,
): Promise<void> {
  let written = 0
  let unanswered: Step | undefined
  const open: Promise<unknown>[] = []
  for (const drawn of endless(steps, seed)) {
    const next: Step = unanswered ?? within(uses, drawn)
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
      const isExpired = after(next.f === "expire" && mayExpire ? timeoutsToExpire * sessionTimeout : 0)
      while (!isExpired() && !isOver()) await sleep(20)
    } else if (next.f !== "sync" || (await client.canSync())) {
      written += 1
      open.push(client.run(operationOf(next, root, `${name}.${written}`)))
      unanswered = next.isCut ? { ...next, isCut: false } : undefined
      if (next.isCut) client.drop()
      if (!next.isPipelined) await Promise.all(open.splice(0))
    }
  }
  await Promise.all(open)
}
