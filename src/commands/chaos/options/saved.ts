import { z } from "zod"
import { readText } from "../../../support/file.ts"
import { checkDocument } from "../../../support/validate.ts"
import { parseText } from "../../../support/yaml/document.ts"
import type { ShrunkFailure } from "../types.ts"
import { fileBytesMax } from "./records/file.ts"
import type { RecordData } from "./records/record.ts"
import { dataOptions, recordsOf } from "./schema.ts"
import type { ChaosOptions } from "./types.ts"

const format = "quorate-chaos/1"

/** A saved failure holds only the names of these, so that a file never starts a program or reveals a password. */
export const unsavedOptions = ["env", "beforeRun", "load", "results", "proxy", "servicePort"] as const

const bytes = z.codec(z.strictObject({ base64: z.base64() }), z.instanceof(Uint8Array), {
  decode: ({ base64 }) => Buffer.from(base64, "base64"),
  encode: (data) => ({ base64: Buffer.from(data).toString("base64") }),
})
const data: z.ZodType<RecordData> = z.union([z.string(), z.null(), bytes])
const contents = dataOptions
  .required({ plan: true })
  .extend({ needs: z.array(z.enum(unsavedOptions)).optional(), records: recordsOf(data).optional() })

/** The options that a failure was found with, and the names of those that a replay must be given again. */
export type SavedFailure = ChaosOptions & Pick<z.output<typeof contents>, "needs">

/** In the file format, `properties` is called `promises`, and `timeout` is called `patience`. */
export function savedText(options: ChaosOptions, failure: Pick<ShrunkFailure, "plan" | "story">): string {
  const needs = unsavedOptions.filter((name) => options[name] !== undefined)
  const addresses = [options.proxy ?? []].flat().map((proxy) => proxy.replace(/^\d+:/, ""))
  const story = failure.story.map((line) => addresses.reduce((text, one) => text.replaceAll(one, "HOST:PORT"), line))
  const all = {
    promises: options.properties,
    patience: options.timeout,
    ...options,
    plan: failure.plan,
    ...(needs.length > 0 && { needs }),
  }
  return `${JSON.stringify({ format, story, ...contents.strip().encode(all as z.output<typeof contents>) }, null, 2)}\n`
}

export function readSaved(file: string): SavedFailure {
  const document = parseText(readText(file, 4 * fileBytesMax), file)
  checkDocument(document, z.object({ format: z.literal(format) }))
  checkDocument(document, contents.extend({ format: z.string(), story: z.array(z.string()).optional() }))
  const { promises: properties, patience: timeout, ...options } = contents.strip().parse(document.data)
  return { ...options, properties, timeout }
}
