import { setTimeout as sleep } from "node:timers/promises"
import type { ServerRelease } from "../../tools/real-servers/releases.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { ZooKeeperEnsemble } from "../../tools/real-servers/zookeeper-ensemble.ts"
import { addressOf } from "../../tools/real-servers/zookeeper-server.ts"
import type { Address } from "../../tools/wire/dial.ts"
import { startRelay } from "../../tools/wire/relay.ts"
import { installLockProgram, lockBugs } from "../locks/bugs.ts"
import type { FindingResult, ReproducibleFinding } from "./finding.ts"

/** Four session timeouts. */
const watchedSeconds = 24

export const kazooTwoLeaders: ReproducibleFinding<FindingResult, ServerRelease> = {
  says: "A kazoo client holds a lock and keeps sending requests. Its link goes silent. Does it stop before another client leads?",
  control: "the leader waits for each response, with a timeout",
  releases: ["zookeeper-3.9.4"],
  async reproduce({ release, isControl, say }) {
    const command = installLockProgram(lockBugs["kazoo-two-leaders"], isControl)
    const ensemble = await ZooKeeperEnsemble.start(1, release)
    const [server] = ensemble.servers.map(addressOf) as [Address]
    const workOf = (name: string): number => ensemble.processes.log(name).match(/leading/g)?.length ?? 0
    const start = (name: string, { host, port }: Address): void =>
      ensemble.processes.start(name, [`ZOOKEEPER_CONNECT=${host}:${port}`, ...command], "env")
    const link = await startRelay({ target: server })
    try {
      start("a", link.address)
      await waitFor("a to lead", () => workOf("a") > 2)
      start("b", server)
      link.pause()
      say("Instance a leads. Its link goes silent.")
      await waitFor("b to lead", () => workOf("b") > 0)
      say("The session of a has expired, and b leads.")
      const before = workOf("a")
      await sleep(watchedSeconds * 1000)
      const late = workOf("a") - before
      return {
        isViolated: late > 0,
        result: [
          `In the next ${watchedSeconds} s, a did ${late} pieces of work as the leader, and b did ${workOf("b")}.`,
        ],
        logs: ensemble.processes.log("a").match(/steps down.*/g) ?? [],
      }
    } finally {
      await Promise.all([link.close(), ensemble.close()])
    }
  },
}
