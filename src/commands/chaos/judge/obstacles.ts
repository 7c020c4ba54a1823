import { formatList } from "../../../support/text.ts"
import { addressText } from "../../../wire/url.ts"
import { exitText } from "../core/events.ts"
import { contentText } from "./differences.ts"
import { crashesIn, used } from "./events.ts"
import { fieldsOf } from "./fields.ts"
import { isFed, namedSinks } from "./specification.ts"
import type { Standing } from "./standing.ts"
import { recordsHint } from "./verdict.ts"

const addressHint =
  "KAFKA_BOOTSTRAP_SERVERS has a comma-separated list of brokers. For another variable pass --env NAME={brokers}, for a single address --env NAME={broker}, and for a fixed address --port 9092"

function obstacleAtStart(run: Standing): string | undefined {
  const { events, spec } = run
  const [crash] = crashesIn(events)
  const lacking = used(events, "lacks").filter(
    (topic) => ![...used(events, "reads"), ...used(events, "writes")].includes(topic),
  )
  const topics =
    lacking.length > 0
      ? `. It asked for ${formatList(lacking)}, which did not exist. Pass --topic ${lacking.join()}`
      : ""
  const hasEnded = events.exit.some(({ isAsked }) => !isAsked)
  if (crash?.clash)
    return "another process has the application's port or lock. Stop it, or pass a free port, as in --env PORT={port}"
  if (crash && events.up.length === 0)
    return `the application did no work, and never connected: ${exitText(crash)}. ${addressHint}`
  if (crash)
    return `the application did no work: ${exitText(crash)}${topics || (run.inputs.some(run.deliveries) ? `. ${recordsHint(run)}` : "")}`
  if (spec.load !== undefined && spec.input.length === 0 && events.input.length + events.fed.length === 0 && !hasEnded)
    return "the service never listened on {port}. Pass it that port, as in --env HTTP_PORT={port}, or name its own with --service-port. If --load produces to Kafka, name the topic with --input"
  if (events.up.length === 0)
    return `the application ${hasEnded ? "ended before it connected" : `never connected within the --start-timeout of ${spec.startTimeout} s`}. ${addressHint}`
  if (!isFed(spec))
    return 'the application reported no acknowledgement. After each successful send, print {"quorate":"acknowledged","id":"KEY"} or call acknowledged. If it is fed over HTTP, pass --load'
  if (hasEnded) return `the application ended before it had processed an input${topics}`
  const read = used(events, "reads")
  return spec.input.length > 0 && !spec.input.some((topic) => read.includes(topic))
    ? `the application never read ${formatList(spec.input, "or")}${read.length > 0 ? `. It reads ${formatList(read)}` : topics}`
    : undefined
}

function obstacleAtWork(run: Standing): string | undefined {
  const { events, spec, stored, inputs } = run
  if (events.mishap[0]) return events.mishap[0].says
  if (events.fed.length > 0 && !inputs.some(({ outcome }) => outcome === "accepted"))
    return inputs[0]?.says
      ? `the service accepted no request: ${inputs[0].says}`
      : "--load supplied no input. It must produce to {brokers}, or send HTTP requests to 127.0.0.1:{port}"
  const stray = stored.at(-1)?.output
  if (stray)
    return `no output matches an input: in ${stray.sink} there is ${contentText(stray)}. If outputs do not have the id of their input, as with an aggregate, pass --expect baseline`
  const written = used(events, "writes").filter(
    (topic) =>
      !/-(changelog|repartition)$/.test(topic) &&
      !used(events, "reads").includes(topic) &&
      !spec.output.includes(topic),
  )
  if (written.length > 0)
    return `the application writes to ${formatList(written)}. If that is its result, name it with --output. ${recordsHint(run)}`
  return namedSinks(spec).length === 0
    ? "the application reads its input, but no output was seen. Name a topic with --output, a query of what it stored with --results, or a pattern for its log with --processed"
    : undefined
}

/** Why an application that has done nothing in a run without faults cannot be tested with these options. */
export function obstacleIn(run: Standing): string | undefined {
  const { events, spec, stored, sinksOf } = run
  const hasWorked = isFed(spec)
    ? (spec.expect === "baseline" ? stored.length : sinksOf.size) > 0
    : events.report.some(({ what }) => what === "acknowledged")
  return hasWorked || events.end[0]?.ending === "stopped" ? undefined : (obstacleAtStart(run) ?? obstacleAtWork(run))
}

/** A part of the options that a run without faults has not used. */
export function unusedIn({ events, spec, stored }: Standing): string | undefined {
  const input = spec.input.find((topic) => !used(events, "reads").includes(topic))
  if (input) return `the application never read ${input}. Check --input`
  const proxy = spec.proxy.map(addressText).find((address) => !used(events, "calls").includes(`dependency ${address}`))
  if (proxy)
    return `the application never connected to the proxy for ${proxy}. Pass it that address, as in --env DATABASE_URL=postgres://{proxy}/shop`
  const fields = [...new Set(stored.flatMap(({ output }) => [...fieldsOf(output).keys()]))]
  const { idField } = spec
  return idField !== undefined && fields.length > 0 && !fields.includes(idField)
    ? `--id-field: no output has the field ${idField}. They have ${formatList(fields.slice(0, 20))}`
    : undefined
}
