// Reads the JSON reports that `merge` gets, and checks that they are all shards of one check. A shard's `tally` has the
// counts of its runs and the hashes of its states.
import { hashData } from "../../commands/check/question.ts"
import { type ShardJson, shardSchema } from "../../commands/check/shard-json.ts"
import { buildId, formatBuild } from "../../support/build-id.ts"
import { tryParseJson } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { formatCount } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"

/** A shard without its tally. The tallies of hundreds of shards would not fit into memory together. */
export interface ShardFile extends Omit<ShardJson, "tally"> {
  readonly file: string
  readonly tallyDigest: string
  readonly steps: number
  /** Whether the shard has found a violation. */
  readonly isBroken: boolean
}

/** Missing shards that a message names. */
const namedMax = 20

const useOneBuild = "Builds can make different runs from the same seed, so run all shards and merge with one build"

const describeBuild = ({ build }: Pick<ShardJson, "build">): string =>
  build === undefined ? "a build without an id" : `build ${build}`

/** One file for each shard of a check, in their order. Fails unless the files are all shards of one check. */
export function readAllShards(files: readonly string[], version: string): readonly ShardFile[] {
  const byIndex = new Map<number, ShardFile>()
  let first: ShardFile | undefined
  for (const file of files) {
    const { tally, ...rest } = readShard(file, version)
    const shard = { ...rest, file, tallyDigest: hashData(tally), steps: tally.steps, isBroken: tally.broken !== null }
    first ??= shard
    refuseForeign(shard, first)
    byIndex.set(shard.index, pickBetter(byIndex.get(shard.index) ?? shard, shard))
  }
  refuseMissing(byIndex, first?.count ?? 0)
  const shards = [...byIndex.values()].sort((a, b) => a.index - b.index)
  const cut = shards.find((shard) => rankShard(shard) === 0)
  if (cut === undefined) return shards
  const why = cut.stopped === "memory" ? "ran out of memory" : "was interrupted"
  throw new QuorateError("FILE", `${cut.file}: shard ${cut.index}/${cut.count} ${why}. Run this shard again`)
}

function refuseForeign(shard: ShardFile, first: ShardFile): void {
  if (shard.build !== first.build)
    throw new QuorateError(
      "FILE",
      `${shard.file}: ${describeBuild(shard)} wrote it, but ${describeBuild(first)} wrote ${first.file}. ${useOneBuild}`,
    )
  const found = listCheckOptions(shard)
  const expected = listCheckOptions(first)
  const differing = [...found.keys(), ...expected.keys()].filter((key) => found.get(key) !== expected.get(key))
  // The question includes some of the options, whose names tell the user more.
  const name = differing.find((key) => key !== "question") ?? differing[0]
  if (name === undefined) return
  const difference =
    name === "question"
      ? "its scenario or --set differs"
      : `${name} is ${found.get(name) ?? "not set"} here, and ${expected.get(name) ?? "not set"} there`
  throw new QuorateError(
    "FILE",
    `${shard.file}: it belongs to a different check than ${first.file}: ${difference}. Give all shards the same options`,
  )
}

const listCheckOptions = ({ check: { question, ...options }, count }: ShardFile): ReadonlyMap<string, string> =>
  new Map(
    Object.entries({ ...options, "the number of shards": count, question })
      .filter(([, value]) => value !== null)
      .map(([name, value]) => [name, JSON.stringify(value)]),
  )

/** Of two reports of the same shard, the one that came further. Two complete ones must agree. */
function pickBetter(one: ShardFile, other: ShardFile): ShardFile {
  if (one.stopped === null && other.stopped === null && one.tallyDigest !== other.tallyDigest)
    throw new QuorateError(
      "FILE",
      `${other.file}: ${one.file} is shard ${one.index}/${one.count} too, and has different results. Run all shards with the same build of Quorate`,
    )
  if (rankShard(other) !== rankShard(one)) return rankShard(other) > rankShard(one) ? other : one
  return other.steps > one.steps ? other : one
}

/** Higher is better, and 0 is unusable. A stopped shard counts only if it had found a violation, or if its `--budget` was over. */
function rankShard({ stopped, isBroken }: ShardFile): number {
  if (stopped === null) return 3
  if (isBroken) return 2
  return stopped === "time" ? 1 : 0
}

function refuseMissing(byIndex: ReadonlyMap<number, ShardFile>, count: number): void {
  const missing = count - byIndex.size
  if (missing === 0) return
  const named: string[] = []
  for (let index = 1; index <= count && named.length < namedMax; index += 1)
    if (!byIndex.has(index)) named.push(`${index}/${count}`)
  const more = missing > named.length ? ` and ${missing - named.length} more` : ""
  throw new QuorateError(
    "FILE",
    `merge: expected ${formatCount(count, "shard")}, found ${byIndex.size}. Missing: ${named.join(", ")}${more}. Run each with check --shard, and merge again`,
  )
}

/** The hashes of a million states take 11 MB, and twice as much in UTF-16. */
const bytesMax = 64 * 1024 ** 2

const again = "Run this shard again"

/** Reads the report of a shard that this build of Quorate wrote, or says why the file is none. Where it has no id, only its version is compared. */
export function readShard(file: string, version: string): ShardJson {
  const refusal = (message: string): QuorateError => new QuorateError("FILE", `${file}: ${message}`)
  const text = readText(file, bytesMax).trim()
  if (text === "") throw refusal(`the file is empty, so its shard has not finished. ${again}`)
  if (!text.startsWith("{"))
    throw refusal("expected JSON, found other text. Save only the stdout of check --shard 3/16 --json")
  const report = tryParseJson(text)
  if (report === undefined) throw refusal(`its JSON is truncated or corrupt. ${again}`)
  const failure = partAt(report, ["error", "message"])
  if (typeof failure === "string") throw refusal(`this shard ended with an error: ${JSON.stringify(failure)}`)
  const written = partAt(report, ["shard", "version"])
  if (typeof written !== "string")
    throw refusal("expected the report of a shard, found other JSON. Write it with check --shard 3/16 --json")
  if (written !== version)
    throw refusal(`Quorate ${JSON.stringify(written)} wrote it, and this is "${version}". Use one version everywhere`)
  const { data } = shardSchema.safeParse(partAt(report, ["shard"]))
  if (data === undefined || !isIntact(data)) throw refusal(`its field shard was changed after it was written. ${again}`)
  if (data.build !== undefined && data.build !== buildId())
    throw refusal(`${describeBuild(data)} wrote it, and this is ${formatBuild()}. ${useOneBuild}`)
  return data
}

const isIntact = ({ checksum, ...content }: ShardJson): boolean =>
  checksum === hashData(content) && content.index <= content.count
