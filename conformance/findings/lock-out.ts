import { RealCluster } from "../../src/commands/lockstep/real/real-cluster.ts"
import type {
  PartitionView,
  RecordedRound,
  ServerEvent,
  TopicRequest,
} from "../../src/commands/lockstep/recording/tape.ts"
import { alignColumns } from "../../src/support/columns.ts"
import type { Attempt, Finding, Outcome } from "./finding.ts"

/** One step of a script on two brokers and one topic. */
interface Scene {
  readonly says: string
  readonly event: ServerEvent | TopicRequest
  /** The control run leaves this step out. */
  readonly doesHarm?: true
}

/** A script after which the controller throws whenever a broker tries to register. */
export interface LockOut extends Pick<Finding, "says" | "control"> {
  readonly scenes: readonly Scene[]
  /** A part of the controller's error. */
  readonly error: string
}

export const killBroker2: Scene = { says: "broker 2 crashes", event: { is: "kill", role: "broker", id: 2 } }
export const startBroker2: Scene = { says: "broker 2 starts again", event: { is: "start", role: "broker", id: 2 } }

/** Two brokers, and a controller that is a process of its own. The sessions are as long as Kafka's default. */
export const twoBrokers = ({ release, classes }: Pick<Attempt, "release" | "classes">): Promise<RealCluster> =>
  RealCluster.start({ release, mode: "kraft", brokers: 2, quorum: 1 }, { classes, sessionMs: 9000 })

/** Runs a script. A control run has a topic of its own, so the same cluster can go on with the fault. */
export async function playOn(
  cluster: RealCluster,
  { scenes, error }: LockOut,
  { isControl, say }: Pick<Attempt, "isControl" | "say">,
): Promise<Outcome> {
  const topic = isControl ? "control" : "orders"
  let last: RecordedRound | undefined
  say(line(["", "leader", "replicas", "ISR", "eligible"]))
  for (const { says, event } of scenes.filter(({ doesHarm }) => !(doesHarm && isControl))) {
    last = await cluster.play("role" in event ? { server: event } : { requests: { [topic]: event } })
    const answer = last.answers?.[topic] ?? "NONE"
    if (answer !== "NONE") throw new Error(`Kafka returned ${answer} where ${says}.`)
    say(line([says, ...cellsOf(last.topics?.[topic]?.[0])]))
  }
  const isBroken = last?.lockedOut !== undefined
  const result = isBroken ? "violated: broker 2 cannot register." : "allowed: broker 2 has registered."
  return { isBroken, result: [result], logs: faultIn(cluster, error) }
}

export const findingOf = (lockOut: LockOut): Finding => ({
  says: lockOut.says,
  control: lockOut.control,
  releases: ["kafka-4.4.0"],
  async reproduce(attempt) {
    const cluster = await twoBrokers(attempt)
    return playOn(cluster, lockOut, attempt).finally(() => cluster.close())
  },
})

const line = (cells: readonly string[]): string => alignColumns([cells], { widths: [48, 6, 8, 3] }).join("")

const cellsOf = (view: PartitionView | undefined): readonly string[] =>
  view === undefined ? [] : [`${view.leader ?? "none"}`, `${view.replicas}`, `${view.isr}`, `${view.elr}`]

/** The first exception with this error in the controller's log, and the top of its stack. */
function faultIn({ kafka }: RealCluster, error: string): readonly string[] {
  const lines = kafka.plan.controllers.flatMap((id) => kafka.processes.log(`${id}`).split("\n"))
  const first = lines.findIndex((one) => one.startsWith("java.lang.") && one.includes(error))
  return first < 0 ? [] : lines.slice(first, first + 4)
}
