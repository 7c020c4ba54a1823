import { formatList } from "../../../src/support/text.ts"
import type { KafkaRunSetup } from "../context/context.ts"
import { formatSeconds } from "../core/events.ts"
import { isForFailures } from "../judge/ledger.ts"
import { outputFieldOf } from "../judge/matching.ts"
import { regularSinks, requiredSinks } from "../judge/specification.ts"
import { computeWaits } from "../judge/waits.ts"
import type { ProfileEntry } from "../types.ts"

function describeOutputs(setup: KafkaRunSetup): string {
  if (setup.expect === "baseline") return "as without faults"
  const required = requiredSinks(setup)
  return required.length > 0 ? formatList(required) : formatList(regularSinks(setup), "or")
}

/** What the runs with faults are judged by. `outputs` are the sinks that were checked. */
export function describeKafkaProfile(setup: KafkaRunSetup, outputs: readonly string[]): readonly ProfileEntry[] {
  const { profile, parallel = 1 } = setup
  if (profile === undefined) return []
  const ids = regularSinks(setup).flatMap((sink) => {
    const link = profile.links.get(sink)?.[0]
    return link ? `${outputFieldOf(link)} in ${sink}` : []
  })
  const deadLetters = outputs.filter((sink) => isForFailures(setup, sink))
  return [
    { name: "ids", value: ids.join(", "), flag: "--id-field" },
    { name: "expected output", value: describeOutputs(setup), flag: "--expect" },
    { name: "also keeps", value: setup.inferred?.properties.join(", ") ?? "", flag: "--skip-property" },
    { name: "dead letters", value: deadLetters.join(", "), flag: "--dead-letter" },
    { name: "reads", value: profile.pollsOffsets ? "in micro-batches" : "" },
    { name: "timeout", value: formatSeconds(setup.timeout), flag: "--timeout" },
    { name: "lost after", value: formatSeconds(computeWaits(setup).drained), flag: "--loss-timeout" },
    { name: "retries for", value: formatSeconds(setup.deliveryTimeout), flag: "--delivery-timeout" },
    { name: "starts within", value: formatSeconds(setup.startTimeout), flag: "--start-timeout" },
    { name: "parallel runs", value: `${parallel}`, flag: "--parallel" },
  ].filter(({ value }) => value !== "")
}
