import { type LiveOptions, most } from "../../commands/survive/options.ts"
import { QuorateError } from "../../support/errors.ts"
import { duration, parse, wholeNumber } from "../input/arguments.ts"

export const surviveArguments = (args: readonly string[]) =>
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
    events: { type: "string" },
    all: { type: "boolean" },
    html: { type: "string" },
    "trace-dir": { type: "string" },
    "command-config": { type: "string" },
    "allow-advertised": { type: "boolean" },
    timeout: { type: "string" },
  })

export type Values = ReturnType<typeof surviveArguments>["values"]

const isUrl = (word: string): boolean => /^\w+:\/\//.test(word)

/** The URL of a running cluster, if the command names one, and the options of the library. */
export function inputOf(
  values: Values,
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
    events: wholeNumber("events", values.events, 1, most.events),
    brokers: wholeNumber("brokers", values.brokers, 0, most.brokers),
    replicationFactor: wholeNumber("replication", values.replication, 1, most.replicationFactor),
    minInsyncReplicas: wholeNumber("min-isr", values["min-isr"], 1, most.minInsyncReplicas),
    zookeeper: wholeNumber("zookeeper", values.zookeeper, 1, most.zookeeper),
    controllers: wholeNumber("controllers", values.controllers, 1, most.controllers),
    uncleanElection: values.unclean,
    racks: wholeNumber("racks", values.racks, 1, most.racks),
    kafka: values.kafka,
    cluster: values.cluster,
    clientProperties: values["command-config"],
    allowAdvertised: values["allow-advertised"],
    timeout: duration("timeout", values.timeout),
  }
  return { url, options }
}
