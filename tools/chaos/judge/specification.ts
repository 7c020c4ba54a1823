import type { ChaosSetup } from "../options/resolved.ts"
import type { ApplicationProperty } from "../types.ts"
import { sinks } from "./events.ts"
import type { ApplicationProfile, InferredChecks } from "./profile.ts"

/* Derives from the options which sinks are checked, and which of them each input must reach. */

/** What a run is judged by. */
export interface RunSpecification
  extends Pick<ChaosSetup, "input" | "output" | "deadLetter" | "results" | "processed" | "load" | "records" | "proxy">,
    Pick<ChaosSetup, "expect" | "properties" | "skipProperties" | "idField" | "ignore" | "allowOvercount">,
    Pick<ChaosSetup, "timeout" | "startTimeout" | "lossTimeout" | "deliveryTimeout" | "slow" | "ready">,
    Pick<ChaosSetup, "cleanKinds"> {
  readonly profile?: ApplicationProfile | undefined
  readonly inferred?: InferredChecks | undefined
  /**
   * `briefly` is for reruns of a known failure, which need not wait as long as the run that found it. `long` is for the
   * second attempt at an undecided run.
   */
  readonly waits?: "briefly" | "long" | undefined
  /** A run that examines a stall must not end it with a restart. */
  readonly skipsProbe?: boolean | undefined
}

/** The limits of a property that only evidence has enabled. One that the user has named has none. */
export const inferenceOf = (
  { inferred }: RunSpecification,
  property: ApplicationProperty,
): InferredChecks | undefined => (inferred?.properties.includes(property) ? inferred : undefined)

/** The sinks that the user has named, without `deadLetter`. */
export const namedSinks = ({ output, results, processed }: RunSpecification): readonly string[] => [
  ...output,
  ...(results === undefined ? [] : [sinks.results]),
  ...(processed === undefined ? [] : [sinks.log]),
]

/**
 * A sink holds dead letters if the user says so, or if its name does and it is not the only sink that the user has
 * named.
 */
export const isDeadLetter = (spec: RunSpecification, sink: string): boolean =>
  spec.deadLetter.includes(sink) ||
  (/(^|[._-])(dlq|dlt|dead(letters?)?)($|[._-])/i.test(sink) && namedSinks(spec).join() !== sink)

export const regularSinks = (spec: RunSpecification): readonly string[] =>
  namedSinks(spec).filter((sink) => !isDeadLetter(spec, sink))

/** Whether an output there is the result of an input. Other topics are the application's own business. */
export const isCheckedSink = (spec: RunSpecification, sink: string): boolean =>
  sink === sinks.reports || namedSinks(spec).includes(sink) || isDeadLetter(spec, sink)

/**
 * Whether a sink can show a loss or a duplicate. The log can only if it is the only sink, because a kill may come
 * between a write and its log line.
 */
export const isEvidence = (spec: RunSpecification, sink: string): boolean =>
  sink !== sinks.log || regularSinks(spec).length === 1

/** The sinks that must not stay empty. A further output may be meant for rare cases, such as failures. */
export function mainSinks(spec: RunSpecification): readonly string[] {
  const regular = regularSinks(spec)
  const topics = spec.output.filter((topic) => regular.includes(topic))
  const first = topics.find((topic) => !/error|fail|retry|invalid|reject/i.test(topic)) ?? topics[0]
  return regular.filter((sink) => spec.expect === "each-output" || sink === first || !topics.includes(sink))
}

/**
 * Whether `--expect any-output` is satisfied if an input reaches just one sink. It is not with `--results` or
 * `--processed`, where the application may have to write to a store and to Kafka. Nor is it with several input topics:
 * their inputs can share a key, so the output of one could hide the loss of another.
 */
export const acceptsAnyOutput = ({ results, processed, input }: RunSpecification): boolean =>
  results === undefined && processed === undefined && input.length <= 1

/** The sinks that each input must reach. If there are none, any sink will do. */
export function requiredSinks(spec: RunSpecification): readonly string[] {
  if (spec.expect === "each-output") return regularSinks(spec)
  const needsAll = !acceptsAnyOutput(spec) || (spec.expect === undefined && regularSinks(spec).length > 1)
  return needsAll ? (spec.profile?.complete.filter((sink) => sink !== sinks.log) ?? []) : []
}

/** Whether Quorate or the load supplies inputs. Otherwise the application only produces. */
export const hasInputSource = ({ input, load }: RunSpecification): boolean => input.length > 0 || load !== undefined
