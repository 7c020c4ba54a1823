// Finds facts in the logs of real servers that no request shows. The wording of these lines is the same from Kafka 3.1
// to 4.4.

const count = (log: string, pattern: string): number => log.match(new RegExp(pattern, "g"))?.length ?? 0

/** How often a broker has begun a session: with KRaft in the log of the controllers, with ZooKeeper in its own. */
export const countSessions = (log: string, broker: number): number =>
  count(log, `request from broker ${broker} to unfence has been granted|Registered broker ${broker} at path`)

/** Whether a KRaft controller has noticed the end of a session. */
export const isSessionOver = (log: string, broker: number): boolean => count(log, `Fencing broker ${broker} `) > 0

/** What the log of one controller has from its last activation on. Undefined if it has none. */
export function sinceActivation(log: string): string | undefined {
  const start = log.lastIndexOf("Becoming the active controller")
  return start < 0 ? undefined : log.slice(start)
}

/** Whether the controller fails again and again at the registration of a broker, or at its heartbeats. */
export const isRefused = (log: string): boolean =>
  count(
    log,
    "(controller returned error|Broker \\d+ sent a heartbeat request but received error) UNKNOWN_SERVER_ERROR",
  ) >= 3

export interface SlowFollower {
  readonly topic: string
  readonly index: number
  readonly broker: number
}

/** The followers that a leader found too slow for the ISR. */
export function findSlowFollowers(log: string): readonly SlowFollower[] {
  const lines = log.matchAll(/Partition (\S+)-(\d+) broker=\d+\] Shrinking ISR from ([\d,]+) to ([\d,]+)/g)
  return [...lines].flatMap(([, topic = "", index, before = "", after = ""]) =>
    before
      .split(",")
      .filter((broker) => !after.split(",").includes(broker))
      .map((broker) => ({ topic, index: Number(index), broker: Number(broker) })),
  )
}

/** Why a server has ended, if the machine is to blame. */
export const findMachineError = (log: string): string | undefined =>
  /Address already in use|OutOfMemoryError|insufficient memory|No space left on device|Too many open files/.exec(
    log,
  )?.[0]
