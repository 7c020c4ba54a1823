// The JSON in which a shard hands its result to `merge`, and its conversion. The `tally` has the counts of the shard's
// runs, the hashes of its states in base64, and its violation (`broken`). The strategy `mixed` has another kind of
// tally than the other strategies.

import { endianness } from "node:os"
import * as z from "zod"
import type { RunTally } from "../../engine/index.ts"
import { listContradictedProperties } from "../../formats/spec/extension.ts"
import type { Override } from "../../formats/spec/overrides.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { scenarioSchema } from "../../formats/spec/scenario-schema.ts"
import type { JobResult } from "../../search/job.ts"
import type { SearchResult } from "../../search/report.ts"
import type { SearchTally } from "../../search/tally.ts"
import { buildId } from "../../support/build-id.ts"
import { invariant } from "../../support/errors.ts"
import { dropSecretsFromYaml } from "../../support/yaml/drop-secrets.ts"
import type { CheckOptions } from "./options.ts"
import type { CheckResult } from "./outcome.ts"
import { describeQuestion, hashData } from "./question.ts"
import { rulesThatDiffered } from "./replaced-rules.ts"

const count = z.int().min(0)
const names = z.array(z.string()).readonly()
const counts = z.array(count).readonly()
const settings = scenarioSchema.shape.run.unwrap()

const ofAnyTally = {
  steps: count,
  states: z.string().nullable(),
  broken: z.object({ property: z.string(), steps: count }).nullable(),
}

const runTally = z.object({
  ...ofAnyTally,
  from: count,
  to: count,
  runs: count,
  depth: count,
  healed: z.object({ runs: count, steps: count }),
  taken: counts,
  tried: names,
  possible: names,
  reached: counts,
  unchecked: z.record(z.string(), count).optional(),
  situations: z.record(z.string(), count).optional(),
})

/**
 * The tally of the strategy `mixed`. Its field `search` is not validated, because the shard's checksum shows that this
 * version wrote it.
 */
const searchTally = z.object({ ...ofAnyTally, search: z.custom<SearchTally>() })

/** The field `shard` of a report: all that `merge` reads. */
export const shardSchema = z.object({
  index: z.int().min(1),
  count: z.int().min(1),
  version: z.string(),
  /** Shards from before build ids have none. */
  build: z.string().optional(),
  /** The check as it was written, so that `merge` needs no other file. */
  source: z.object({ file: z.string(), text: z.string(), set: names, run: settings, module: z.string().optional() }),
  /** The resolved settings, which are the same in all shards. */
  check: settings.extend({
    /** See `hashQuestion`. */
    question: z.string(),
    property: names.nullable(),
    goal: z.string().nullable(),
    deadlock: z.boolean(),
    strict: z.boolean().optional(),
    /** Whether it went on until its `--budget` was over. */
    endless: z.boolean(),
    /** The hash of its `--module`. */
    module: z.string().optional(),
  }),
  /** The replaced rules whose result differed from the original's. */
  rulesThatDiffered: names.optional(),
  /** The properties that some runs have skipped because of a replaced rule. */
  contradicted: names.optional(),
  stopped: z.enum(["interrupted", "time", "memory"]).nullable(),
  tally: z.union([runTally, searchTally]),
  checksum: z.string(),
})

export type ShardJson = z.infer<typeof shardSchema>

/**
 * A hash of all that decides the verdict of a check. It includes the byte order of the machine, because the hashes of
 * states are written in that order.
 */
export const hashQuestion = (scenario: Scenario, request: CheckOptions): string =>
  hashData([describeQuestion(scenario, request), endianness()])

/** The scenario of a shard as it was read, and the version of Quorate that read it. */
export interface ShardOrigin {
  readonly scenario: Scenario
  readonly text: string
  readonly version: string
}

/** The field `shard` for a finished check, if it was a shard. */
export function encodeShard(
  { report, settings, stopped, searched }: CheckResult,
  request: CheckOptions & { readonly overrides: readonly Override[] },
  { scenario, text, version }: ShardOrigin,
): ShardJson | undefined {
  const { shard, overrides, run, properties, goal, deadlock, strict, isEndless } = request
  if (shard === undefined || report.engine !== "random") return undefined
  const tally = searched === undefined ? report.tally : encodeSearchTally(searched)
  if (tally === undefined) return undefined
  const { states } = tally
  const module = scenario.system.extension?.source
  const content = {
    ...shard,
    version,
    build: buildId(),
    source: {
      file: scenario.file,
      text: dropSecretsFromYaml(text),
      set: overrides.map((override) => override.text),
      run,
      ...(module && { module: module.file }),
    },
    ...(module && {
      rulesThatDiffered: rulesThatDiffered(scenario.system),
      contradicted: listContradictedProperties(scenario.system),
    }),
    check: {
      ...(module && { module: module.digest }),
      question: hashQuestion(scenario, request),
      ...settings,
      seed: report.seed,
      property: properties ?? null,
      goal: goal ?? null,
      deadlock,
      strict,
      endless: isEndless && searched !== undefined,
    },
    stopped: stopped ?? null,
    tally: { ...tally, states: states && Buffer.from(states.buffer).toString("base64") },
  }
  return { ...content, checksum: hashData(content) }
}

function encodeSearchTally({ tally, states }: SearchResult) {
  const violation = tally.finding?.violation
  const broken = violation === undefined ? null : { property: violation.property, steps: violation.length }
  return { steps: tally.steps, states, broken, search: JSON.parse(JSON.stringify(tally)) as SearchTally }
}

/** The tally of a shard, as the engine takes it. */
export function decodeRunTally({ tally }: ShardJson): RunTally {
  invariant(!("search" in tally), "all shards have the same strategy")
  return { ...tally, states: decodeHashes(tally.states) }
}

/** The tally of a shard of the strategy `mixed`, as the result of one job. */
export function decodeJobResult({ tally, index }: ShardJson): JobResult {
  invariant("search" in tally, "all shards have the same strategy")
  return { number: index - 1, tally: tally.search, states: [decodeHashes(tally.states)] }
}

function decodeHashes(text: string | null): BigUint64Array | null {
  if (text === null) return null
  const bytes = new Uint8Array(Buffer.from(text, "base64"))
  return new BigUint64Array(bytes.buffer, 0, Math.floor(bytes.length / 8))
}
