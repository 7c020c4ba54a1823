import { parse, parseDuration, parseNames, parseWholeNumber, reportOptions } from "../../../src/cli/input/arguments.ts"
import { parseAccepted } from "../../../src/cli/survive/accepted.ts"
import { type LiveOptions, optionLimits } from "../../../src/commands/survive/options.ts"
import { QuorateError } from "../../../src/support/errors.ts"

export const parseSurviveArguments = (args: readonly string[]) =>
  parse("survive", args, {
    brokers: { type: "string" },
    replication: { type: "string" },
    "min-isr": { type: "string" },
    zookeeper: { type: "string" },
    controllers: { type: "string" },
    unclean: { type: "boolean" },
    racks: { type: "string" },
    kafka: { type: "string" },
    cluster: { type: "string" },
    "compose-profile": { type: "string", multiple: true },
    require: { type: "string", multiple: true },
    accept: { type: "string", multiple: true },
    events: { type: "string" },
    ...reportOptions,
    all: { type: "boolean" },
    sarif: { type: "string" },
    html: { type: "string" },
    "trace-dir": { type: "string" },
    "command-config": { type: "string" },
    "allow-advertised": { type: "boolean" },
    timeout: { type: "string" },
  })

export type SurviveFlags = ReturnType<typeof parseSurviveArguments>["values"]

const isUrl = (word: string): boolean => /^\w+:\/\//.test(word)

/** The URL of a running cluster, if the command names one, and the options of the library. */
export function toSurviveInput(
  values: SurviveFlags,
  positionals: readonly string[],
): { readonly url: string | undefined; readonly options: LiveOptions } {
  const [url, second] = positionals.filter(isUrl)
  if (second !== undefined)
    throw new QuorateError("USAGE", "survive: expected one URL. For several brokers, write kafka://HOST:PORT,HOST:PORT")
  const stray = (["command-config", "allow-advertised", "timeout"] as const).find((flag) => values[flag] !== undefined)
  if (url === undefined && stray !== undefined)
    throw new QuorateError("USAGE", `--${stray}: expected kafka://HOST:PORT with it, found none`)
  const files = positionals.filter((word) => !isUrl(word))
  const options = {
    files: files.length > 0 ? files : undefined,
    composeProfiles: values["compose-profile"],
    require: values.require,
    ...parseAccepted(parseNames(values.accept) ?? []),
    events: parseWholeNumber("events", values.events, 1, optionLimits.events),
    brokers: parseWholeNumber("brokers", values.brokers, 0, optionLimits.brokers),
    replicationFactor: parseWholeNumber("replication", values.replication, 1, optionLimits.replicationFactor),
    minInsyncReplicas: parseWholeNumber("min-isr", values["min-isr"], 1, optionLimits.minInsyncReplicas),
    zookeeper: parseWholeNumber("zookeeper", values.zookeeper, 1, optionLimits.zookeeper),
    controllers: parseWholeNumber("controllers", values.controllers, 1, optionLimits.controllers),
    uncleanElection: values.unclean,
    racks: parseWholeNumber("racks", values.racks, 1, optionLimits.racks),
    kafka: values.kafka,
    cluster: values.cluster,
    clientProperties: values["command-config"],
    allowAdvertised: values["allow-advertised"],
    timeout: parseDuration("timeout", values.timeout),
  }
  return { url, options }
}
