import { type parse, parseWholeNumber } from "../../../src/cli/input/arguments.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { flagError } from "../../../src/support/option-error.ts"
import { withClusterFiles } from "../cluster-files.ts"
import { describeIgnored } from "../given-settings.ts"
import { sizeLimits } from "../options.ts"
import { parseSettings } from "../pasted-settings.ts"
import type { ClusterOptions, TopicOptions } from "../types.ts"
import { readEnsembleSettings, sortSettingsFiles } from "./settings-file.ts"

/** The options that describe a served cluster. */
export const clusterFlags = {
  port: { type: "string" },
  brokers: { type: "string" },
  topic: { type: "string", multiple: true },
  kafka: { type: "string" },
  set: { type: "string", multiple: true },
  "set-file": { type: "string", multiple: true },
} as const

/** Matches the commas that separate topics, which are all but the one in `cleanup.policy=compact,delete`. */
const betweenTopics = /(?<!cleanup\.policy=\w+),|,(?!\s*(?:compact|delete)(?:[:,]|$))/

function parseTopic(text: string): readonly [string, TopicOptions] {
  const [, name, partitions, replicas, rest] =
    /^([^:]+)(?::(\d+)(?::(\d+))?)?((?::[\w.]+=[^:=]*)*)$/.exec(text.trim()) ?? []
  if (name === undefined)
    throw flagError(
      "topic",
      `expected NAME or NAME:PARTITIONS, such as orders:6, found ${text}. Settings can follow: orders:6:cleanup.policy=compact`,
    )
  return [
    name,
    {
      partitions: parseWholeNumber("topic", partitions, 1),
      replicationFactor: parseWholeNumber("topic", replicas, 1),
      ...(rest && {
        settings: Object.fromEntries(
          rest
            .slice(1)
            .split(":")
            .map((one) => one.split("=")),
        ),
      }),
    },
  ]
}

type ClusterValues = ReturnType<typeof parse<typeof clusterFlags>>["values"] & {
  readonly controllers?: string | undefined
  readonly zookeeper?: string | undefined
}

/** The options of a served cluster, with all that its files say. `note` gets what they leave open, or what has no effect. */
export function parseClusterOptions(
  { port, brokers, controllers, zookeeper, topic = [], kafka, set = [], "set-file": given = [] }: ClusterValues,
  note?: (line: string) => void,
): { readonly options: ClusterOptions; readonly hasClusterFiles: boolean } {
  const topics = topic.flatMap((text) => text.split(betweenTopics)).map(parseTopic)
  for (const [name, same] of groupBy(topics, ([one]) => one))
    if (same.length > 1) throw flagError("topic", `expected each topic once, found ${name} twice`)
  const files = sortSettingsFiles(given)
  const own = {
    port: parseWholeNumber("port", port, 0, 65535),
    brokers: parseWholeNumber("brokers", brokers, 1, sizeLimits.brokers),
    controllers: parseWholeNumber("controllers", controllers, 1, sizeLimits.controllers),
    topics: Object.fromEntries(topics),
    kafka,
    set: Object.assign({ ...files.set }, ...set.map((text) => parseSettings(text, "--set", { flag: "set" }))),
  }
  const hasClusterFiles = files.paths.length + Object.keys(files.texts).length > 0
  if (!hasClusterFiles) return { options: own, hasClusterFiles }
  if (zookeeper !== undefined)
    return { options: { ...own, set: { ...readEnsembleSettings(files), ...own.set } }, hasClusterFiles }
  // This merges the files' release, servers, settings and topics into the options. `log` is set only to pass on its notes.
  const { options, ignored } = withClusterFiles(files.paths, files.texts, { ...own, log: note })
  if (ignored.length > 0) note?.(describeIgnored(ignored))
  return { options: { ...options, log: undefined }, hasClusterFiles }
}

/** Says where the replication settings come from. */
export const describeSetup = (hasClusterFiles: boolean): string =>
  hasClusterFiles
    ? "It has the settings of your files, and Kafka's defaults for what they omit."
    : "It has the setup recommended: up to 3 replicas, and min.insync.replicas=2 if there are 3. --set-file FILE serves your own."
