import { parseSettings } from "../../serve/pasted-settings.ts"
import type { ClusterOptions, TopicOptions } from "../../serve/types.ts"
import { groupBy } from "../../support/collections.ts"
import { flagError } from "../../support/option-error.ts"
import { type parse, parseWholeNumber } from "../input/arguments.ts"
import { readSettingsFiles } from "./settings-file.ts"

/** The options that describe a served cluster. */
export const clusterFlags = {
  port: { type: "string" },
  brokers: { type: "string" },
  topic: { type: "string", multiple: true },
  kafka: { type: "string" },
  set: { type: "string", multiple: true },
  "set-file": { type: "string", multiple: true },
} as const

/** Any comma but that of `cleanup.policy=compact,delete`. */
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

export function parseClusterOptions(
  {
    port,
    brokers,
    topic = [],
    kafka,
    set = [],
    "set-file": files = [],
  }: ReturnType<typeof parse<typeof clusterFlags>>["values"],
  note?: (line: string) => void,
): ClusterOptions {
  const topics = topic.flatMap((text) => text.split(betweenTopics)).map(parseTopic)
  for (const [name, same] of groupBy(topics, ([one]) => one))
    if (same.length > 1) throw flagError("topic", `expected each topic once, found ${name} twice`)
  return {
    port: parseWholeNumber("port", port, 0, 65535),
    brokers: parseWholeNumber("brokers", brokers, 1, 7),
    topics: Object.fromEntries(topics),
    kafka,
    set: Object.assign(
      readSettingsFiles(files, note),
      ...set.map((text) => parseSettings(text, "--set", { flag: "set" })),
    ),
  }
}
