import type { PartitionView, RecordedRound, ServerEvent, TopicRequest } from "../../src/driver/instance/recording.ts"
import { alignColumns } from "../../src/support/columns.ts"
import { RealCluster } from "../../tools/real/cluster/real-cluster.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"

/** One step of a script on two brokers and one topic. */
interface LockOutStep {
  readonly says: string
  readonly event: ServerEvent | TopicRequest
  /** The control run leaves this step out. */
  readonly isTrigger?: true
}

/** A script after which the controller throws whenever a broker tries to register. */
export interface LockOutScript extends Pick<ReproducibleFinding, "says" | "control"> {
  readonly steps: readonly LockOutStep[]
  /** A part of the controller's error. */
  readonly error: string
}

export const killBroker2: LockOutStep = { says: "broker 2 crashes", event: { is: "kill", role: "broker", id: 2 } }
export const startBroker2: LockOutStep = {
  says: "broker 2 starts again",
  event: { is: "start", role: "broker", id: 2 },
}

/** Two brokers, and a controller that is a process of its own. The sessions are as long as Kafka's default. */
export const startTwoBrokers = ({
  release,
  classes,
}: Pick<FindingRunOptions, "release" | "classes">): Promise<RealCluster> =>
  RealCluster.start({ release, mode: "kraft", brokers: 2, quorum: 1 }, { classes, sessionMs: 9000 })

/** Runs a script. A control run has a topic of its own, so the same cluster can go on with the fault. */
export async function runLockOut(
  cluster: RealCluster,
  { steps, error }: LockOutScript,
  { isControl, say }: Pick<FindingRunOptions, "isControl" | "say">,
): Promise<FindingResult> {
  const topic = isControl ? "control" : "orders"
  let last: RecordedRound | undefined
  say(formatRow(["", "leader", "replicas", "ISR", "eligible"]))
  for (const { says, event } of steps.filter(({ isTrigger }) => !(isTrigger && isControl))) {
    last = await cluster.perform("role" in event ? { server: event } : { requests: { [topic]: event } })
    const response = last.answers?.[topic] ?? "NONE"
    if (response !== "NONE") throw new Error(`Kafka returned ${response} where ${says}.`)
    say(formatRow([says, ...formatCells(last.topics?.[topic]?.[0])]))
  }
  const isViolated = last?.lockedOut !== undefined
  const result = isViolated ? "violated: broker 2 cannot register." : "allowed: broker 2 has registered."
  return { isViolated, result: [result], logs: findException(cluster, error) }
}

export const newLockOutFinding = (lockOut: LockOutScript): ReproducibleFinding => ({
  says: lockOut.says,
  control: lockOut.control,
  releases: ["kafka-4.4.0"],
  async reproduce(attempt) {
    const cluster = await startTwoBrokers(attempt)
    return runLockOut(cluster, lockOut, attempt).finally(() => cluster.close())
  },
})

const formatRow = (cells: readonly string[]): string => alignColumns([cells], { widths: [48, 6, 8, 3] }).join("")

const formatCells = (view: PartitionView | undefined): readonly string[] =>
  view === undefined ? [] : [`${view.leader ?? "none"}`, `${view.replicas}`, `${view.isr}`, `${view.elr}`]

/** The first exception with this error in the controller's log, and the top of its stack. */
function findException({ kafka }: RealCluster, error: string): readonly string[] {
  const lines = kafka.plan.controllers.flatMap((id) => kafka.processes.log(`${id}`).split("\n"))
  const first = lines.findIndex((one) => one.startsWith("java.lang.") && one.includes(error))
  return first < 0 ? [] : lines.slice(first, first + 4)
}
