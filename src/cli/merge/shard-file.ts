import { digestOf, type ShardJson, shardSchema } from "../../commands/check/shard-json.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { partAt } from "../../support/validate.ts"

/** The hashes of a million states take 11 MB, and twice as much in UTF-16. */
const bytesMax = 64 * 1024 ** 2

const again = "Run this shard again"

/** Reads the report of a shard that this version of Quorate wrote, or says why the file is none. */
export function readShard(file: string, version: string): ShardJson {
  const refusal = (says: string): QuorateError => new QuorateError("FILE", `${file}: ${says}`)
  const text = readText(file, bytesMax).trim()
  if (text === "") throw refusal(`the file is empty, so its shard has not ended. ${again}`)
  if (!text.startsWith("{"))
    throw refusal("expected JSON, found other text. Save only the stdout of check --shard 3/16 --json")
  const report = parsed(text)
  if (report === undefined) throw refusal(`its JSON is cut off or damaged. ${again}`)
  const failure = partAt(report, ["error", "message"])
  if (typeof failure === "string") throw refusal(`this shard ended with an error: ${JSON.stringify(failure)}`)
  const written = partAt(report, ["shard", "version"])
  if (typeof written !== "string")
    throw refusal("expected the report of a shard, found other JSON. Write it with check --shard 3/16 --json")
  if (written !== version)
    throw refusal(`Quorate ${JSON.stringify(written)} wrote it, and this is "${version}". Use one version everywhere`)
  const { data } = shardSchema.safeParse(partAt(report, ["shard"]))
  if (data === undefined || !isIntact(data)) throw refusal(`its field shard was changed after it was written. ${again}`)
  return data
}

const isIntact = ({ checksum, ...content }: ShardJson): boolean =>
  checksum === digestOf(content) && content.index <= content.count

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
