import { onePartition } from "../one-partition.ts"
import { type CheckerOutcome, runTimed } from "./checker.ts"
import { missingForTlc, prepareTlc, type TlaSpecification } from "./tlc-command.ts"

const kip966: TlaSpecification = {
  variable: "KIP_966_SPECIFICATION",
  module: "kafka_replication_kip_966.tla",
  repository: "github.com/Vanlightly/kafka-tlaplus",
}

const runs = 2_000

/** A simulation of a single run is subtracted, so the start of Java and reading the modules do not count. */
function prepare(directory: string): () => CheckerOutcome {
  const command = prepareTlc(kip966, directory)
  const options = ["-workers", "1", "-seed", "1", "-depth", String(onePartition.steps), "-deadlock"]
  const simulate = (count: number): CheckerOutcome =>
    runTimed([...command, ...options, "-simulate", `num=${count}`], directory, readSimulation)
  return () => {
    const start = simulate(1)
    if ("failed" in start) return start
    const all = simulate(1 + runs)
    return "failed" in all ? all : { states: all.states - start.states, seconds: all.seconds - start.seconds }
  }
}

/** `The number of states generated: 4119` */
function readSimulation(printed: string): { states: number } | null {
  const states = /The number of states generated: (\d+)/.exec(printed)?.[1]
  return states && !printed.includes("Error:") ? { states: Number(states) } : null
}

/**
 * TLC's simulation of KIP-966, with the published constants and invariants. For each step TLC draws an action, generates and
 * judges all its successors, and takes one. It reports the successors, not the steps. We count each as a step, in its favour.
 */
export const tlcSimulation = {
  tool: "TLC",
  variant: "published KIP-966, each successor as a step",
  workload: onePartition.name,
  missing: (): string | null => missingForTlc(kip966),
  prepare,
} as const
