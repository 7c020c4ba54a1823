import { z } from "zod"
import { QuorateError } from "../errors.ts"
import { check } from "../spec/check.ts"
import { dotted } from "../spec/problem.ts"
import type { Given } from "./understand/given.ts"

/** The cluster to examine, and what to find out. Without files and texts, it is the default cluster. */
export interface SurviveOptions extends Given {
  /** Paths of files and folders, and `-` for standard input. */
  readonly files?: readonly string[] | undefined
  /** The contents of further files, by their names: `{ "topics.txt": output }`. */
  readonly texts?: Readonly<Record<string, string>> | undefined
  /** The profiles of a Compose file to start. */
  readonly composeProfiles?: readonly string[] | undefined
  /** The failures that must be survived: `any broker`, `a rack and a disk`. */
  readonly require?: readonly string[] | undefined
  /** How many events a story has at most; 5 by default. */
  readonly events?: number | undefined
}

/** The largest value of each number. The smallest is 1. */
export const most = {
  brokers: 1_000,
  replicationFactor: 7,
  minInsyncReplicas: 7,
  zookeeper: 7,
  controllers: 99,
  racks: 7,
  events: 8,
} as const

/** Refuses options that no caller can mean. Types do not reach JavaScript, or values from a file. */
export function checkOptions(options: SurviveOptions): void {
  const names = z.array(z.string())
  const schema = z.strictObject({
    ...Object.fromEntries(Object.entries(most).map(([name, limit]) => [name, z.int().min(1).max(limit)])),
    uncleanElection: z.boolean(),
    kafka: z.string(),
    cluster: z.string(),
    files: names,
    texts: z.record(z.string(), z.string()),
    composeProfiles: names,
    require: names,
  })
  const checked = check(schema.partial(), options)
  if (!checked.ok) {
    const lines = checked.mistakes.map(({ path, says }) => `survive: ${dotted(path) || "options"}: ${says}`)
    throw new QuorateError("USAGE", lines.join("\n"))
  }
  // An empty list is probably a pattern that matched nothing. The answer would be about another cluster.
  const { files, texts } = options
  if ((files ?? texts) !== undefined && !files?.length && Object.keys(texts ?? {}).length === 0)
    throw new QuorateError(
      "USAGE",
      "survive: expected a file or a text, found none. For the default cluster, leave out files and texts",
    )
}
