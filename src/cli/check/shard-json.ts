import { createHash } from "node:crypto"
import { endianness } from "node:os"
import { z } from "zod"
import { dataText } from "../../engine/data.ts"
import type { RunTally } from "../../engine/index.ts"
import { type Scenario, scenarioSchema } from "../../spec/scenario.ts"
import type { Checked } from "./run.ts"
import type { CheckRequest } from "./run-options.ts"

const count = z.int().min(0)
const names = z.array(z.string()).readonly()
const counts = z.array(count).readonly()
const settings = scenarioSchema.shape.run.unwrap()

/** The field `shard` of a report: all that `merge` reads. */
export const shardSchema = z.object({
  index: z.int().min(1),
  count: z.int().min(1),
  version: z.string(),
  /** The check as it was written, so that `merge` needs no other file. */
  source: z.object({ file: z.string(), text: z.string(), set: names, run: settings }),
  /** What it came to. This is the same in all shards. */
  check: settings.extend({
    model: z.string(),
    property: names.nullable(),
    goal: z.string().nullable(),
    deadlock: z.boolean(),
  }),
  stopped: z.enum(["interrupted", "time", "memory"]).nullable(),
  tally: z.object({
    ...{ from: count, to: count, runs: count, steps: count, depth: count },
    healed: z.object({ runs: count, steps: count }),
    ...{ taken: counts, tried: names, possible: names, reached: counts },
    states: z.string().nullable(),
    broken: z.object({ property: z.string(), steps: count }).nullable(),
  }),
  checksum: z.string(),
})

export type ShardJson = z.infer<typeof shardSchema>

/** A hash of data, whatever the order of its keys. */
export const digestOf = (data: unknown): string =>
  createHash("sha256").update(dataText(data)).digest("hex").slice(0, 32)

/** Identifies a model with its configuration and properties. Hashes of states are written in the byte order of the machine. */
export function modelDigest({ system, config, model, properties, allProperties }: Scenario): string {
  const lists = [model.actions, properties, allProperties].map((list) => list.map(({ name }) => name))
  return digestOf([system.name, JSON.parse(JSON.stringify(config)), lists, endianness()])
}

/** The scenario of a shard as it was read, and the version of Quorate that read it. */
export interface ShardOrigin {
  readonly scenario: Scenario
  readonly text: string
  readonly version: string
}

/** The field `shard` for a finished check, if it was a shard. */
export function shardJson(
  { report, settings, stopped }: Checked,
  { shard, overrides, run, properties, goal, deadlock }: CheckRequest,
  { scenario, text, version }: ShardOrigin,
): ShardJson | undefined {
  if (shard === undefined || report.engine !== "random" || report.tally === undefined) return undefined
  const { states } = report.tally
  const content = {
    ...shard,
    version,
    source: { file: scenario.file, text, set: overrides.map((override) => override.text), run },
    check: {
      model: modelDigest(scenario),
      ...settings,
      ...{ seed: report.seed, property: properties ?? null, goal: goal ?? null, deadlock },
    },
    stopped: stopped ?? null,
    tally: { ...report.tally, states: states && Buffer.from(states.buffer).toString("base64") },
  }
  return { ...content, checksum: digestOf(content) }
}

/** The tally of a shard, as the engine takes it. */
export function tallyIn({ tally }: ShardJson): RunTally {
  if (tally.states === null) return { ...tally, states: null }
  const bytes = new Uint8Array(Buffer.from(tally.states, "base64"))
  return { ...tally, states: new BigUint64Array(bytes.buffer, 0, Math.floor(bytes.length / 8)) }
}
