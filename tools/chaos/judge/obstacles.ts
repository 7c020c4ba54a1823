import { formatList } from "../../../src/support/text.ts"
import { formatAddress } from "../../wire/url.ts"
import { describeExit } from "../core/events.ts"
import type { LogHints } from "../core/log-hints.ts"
import { formatContent } from "./differences.ts"
import { findCrashes, listUsed } from "./events.ts"
import { parseFields } from "./fields.ts"
import type { KafkaRunState } from "./run-state.ts"
import { hasInputSource, namedSinks } from "./specification.ts"
import { recordsHint } from "./verdict.ts"

/* Explains why a first run without faults has shown nothing, and names the option that would help. */

const addressHint =
  "KAFKA_BOOTSTRAP_SERVERS has a comma-separated list of brokers.\nFor another variable pass --env NAME={brokers}, for a single address --env NAME={broker}, and for a fixed address --port 9092"

function diagnoseStart(run: KafkaRunState, { hasConflict, hasConnectionError }: LogHints): string | undefined {
  const { events, spec } = run
  const [crash] = findCrashes(events)
  const lacking = listUsed(events, "lacks").filter(
    (topic) => ![...listUsed(events, "reads"), ...listUsed(events, "writes")].includes(topic),
  )
  const topics =
    lacking.length > 0
      ? `. It asked for ${formatList(lacking)}, which did not exist. Pass --topic ${lacking.join()}`
      : ""
  const hasEnded = events.exit.some(({ isRequested }) => !isRequested)
  if (crash && hasConflict)
    return "another process has the application's port or lock. Stop it, or pass a free port, as in --env PORT={port}"
  if (crash && events.up.length === 0)
    return `the application crashed at its start: ${describeExit(crash)}${hasConnectionError ? `\n${addressHint}` : ""}`
  if (crash)
    return `the application did no work: ${describeExit(crash)}${topics || (run.inputs.some(run.deliveries) ? `. ${recordsHint(run)}` : "")}`
  if (
    spec.load !== undefined &&
    spec.input.length === 0 &&
    events.input.length + events.inputEnded.length === 0 &&
    !hasEnded
  )
    return "the service never listened on {port}. Pass it that port, as in --env HTTP_PORT={port}, or name its own with --service-port. If --load produces to Kafka, name the topic with --input"
  if (events.up.length === 0)
    return `the application ${hasEnded ? "ended before it connected" : `never connected within the --start-timeout of ${spec.startTimeout} s`}\n${addressHint}`
  if (spec.ready && events.ready.length === 0) return `no line of the application matched --ready ${spec.ready.source}`
  if (!hasInputSource(spec))
    return 'the application reported no acknowledgement. After each successful send, print {"quorate":"acknowledged","id":"KEY"} or call acknowledged. If it is fed over HTTP, pass --load'
  if (hasEnded) return `the application ended before it had processed an input${topics}`
  const read = listUsed(events, "reads")
  return spec.input.length > 0 && !spec.input.some((topic) => read.includes(topic))
    ? `the application never read ${formatList(spec.input, "or")}${read.length > 0 ? `. It reads ${formatList(read)}` : topics}`
    : undefined
}

function diagnoseProcessing(run: KafkaRunState): string | undefined {
  const { events, spec, stored, inputs } = run
  if (events.harnessError[0]) return events.harnessError[0].message
  if (events.inputEnded.length > 0 && !inputs.some(({ outcome }) => outcome === "accepted"))
    return inputs[0]?.message
      ? `the service accepted no request: ${inputs[0].message}`
      : "--load supplied no input. It must produce to {brokers}, or send HTTP requests to 127.0.0.1:{port}"
  const stray = stored.at(-1)?.output
  if (stray)
    return `no output matches an input: in ${stray.sink} there is ${formatContent(stray)}. If outputs do not have the id of their input, as with an aggregate, pass --expect baseline`
  const written = listUsed(events, "writes").filter(
    (topic) =>
      !/-(changelog|repartition)$/.test(topic) &&
      !listUsed(events, "reads").includes(topic) &&
      !spec.output.includes(topic),
  )
  if (written.length > 0)
    return `the application writes to ${formatList(written)}. If that is its result, name it with --output. ${recordsHint(run)}`
  return namedSinks(spec).length === 0
    ? "the application reads its input, but no output was seen. Name a topic with --output, a query of what it stored with --results, or a pattern for its log with --processed"
    : undefined
}

/**
 * Why an application that has done nothing in a run without faults cannot be tested with these options. Lines after the
 * first belong below the log.
 */
export function explainUntestable(run: KafkaRunState, hints: LogHints = {}): string | undefined {
  const { events, spec, stored, sinksOf } = run
  const hasWorked = hasInputSource(spec)
    ? (spec.expect === "baseline" ? stored.length : sinksOf.size) > 0
    : events.report.some(({ what }) => what === "acknowledged")
  if (hasWorked || events.end[0]?.ending === "stopped") return undefined
  const obstacle = diagnoseStart(run, hints) ?? diagnoseProcessing(run)
  if (!obstacle || !hints.refusal) return obstacle
  // `hints.refusal` says that a broker has refused an API or a version. That is the obstacle if the application never
  // connected. Otherwise its client may only have tried that version, so the refusal is added as a remark.
  return events.up.length === 0 ? hints.refusal : `${obstacle}\nAlso, ${hints.refusal}`
}

/** Describes an option that had no effect in a run without faults, and is therefore probably wrong. */
export function findUnusedOption({ events, spec, stored }: KafkaRunState): string | undefined {
  const input = spec.input.find((topic) => !listUsed(events, "reads").includes(topic))
  if (input) return `the application never read ${input}. Check --input`
  const proxy = spec.proxy
    .map(formatAddress)
    .find((address) => !listUsed(events, "calls").includes(`dependency ${address}`))
  if (proxy)
    return `the application never connected to the proxy for ${proxy}. Pass it that address, as in --env DATABASE_URL=postgres://{proxy}/shop`
  const fields = [...new Set(stored.flatMap(({ output }) => [...parseFields(output).keys()]))]
  const { idField } = spec
  return idField !== undefined && fields.length > 0 && !fields.includes(idField)
    ? `--id-field: no output has the field ${idField}. They have ${formatList(fields.slice(0, 20))}`
    : undefined
}
