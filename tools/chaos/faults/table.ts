import { formatSuggestion } from "../../../src/support/nearest.ts"
import { OptionError } from "../../../src/support/option-error.ts"
import type { ChaosOptions } from "../options/types.ts"
import type { FaultKind } from "../types.ts"
import { clusterFaults } from "./cluster.ts"
import type { KafkaFault } from "./definition.ts"
import { dependencyFaults } from "./dependencies.ts"
import { instanceFaults } from "./instances.ts"
import { recordFaults } from "./records.ts"
import { requestFaults } from "./requests.ts"

/** Every fault of a run on Kafka. */
export const kafkaFaults: Readonly<Record<FaultKind, KafkaFault>> = {
  ...instanceFaults,
  ...recordFaults,
  ...requestFaults,
  ...clusterFaults,
  ...dependencyFaults,
}

export const faultNames = Object.keys(kafkaFaults) as FaultKind[]
export const defaultFaults = faultNames.filter((kind) => kafkaFaults[kind].family !== "on request")
export const cleanFaults = faultNames.filter((kind) => kafkaFaults[kind].family === "clean")

/** What an application with these requests lacks for a fault type. */
export function findUnmetPrecondition(kind: FaultKind, requests: readonly string[]): string | undefined {
  const { needs } = kafkaFaults[kind]
  // A prefix is enough, so that `dependency` also matches `dependency2`.
  const isMet = needs?.triggers.some((trigger) => requests.some((api) => api.startsWith(trigger)))
  return isMet ? undefined : needs?.otherwise
}

function parseFault(kind: FaultKind): FaultKind {
  if (Object.hasOwn(kafkaFaults, kind)) return kind
  throw new OptionError("faults", `expected a known fault, found ${kind}${formatSuggestion(kind, faultNames)}`)
}

export const resolveFaultKinds = (faults: ChaosOptions["faults"] = ["default"]): readonly FaultKind[] => [
  ...new Set(faults.flatMap((kind) => (kind === "default" ? defaultFaults : parseFault(kind)))),
]
