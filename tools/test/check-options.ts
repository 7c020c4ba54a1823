import * as z from "zod"
import { seedRange } from "../../src/engine/check-options.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { formatPath } from "../../src/support/problem.ts"
import { validateData } from "../../src/support/validate.ts"
import { parseUrl } from "../wire/url.ts"
import { caseSchema, idSchema } from "./files/schemas.ts"
import { maxima, type TestOptions } from "./options.ts"

const isPathOrSettings = (value: unknown): boolean =>
  z.union([z.string(), z.record(z.string(), z.string())]).safeParse(value).success

/** Rejects options that no caller can mean. Types do not reach JavaScript, or values from a file. */
export function checkOptions(url: string, options: TestOptions): void {
  if (typeof url !== "string")
    throw new QuorateError("USAGE", `testServer: expected a URL such as "kafka://localhost:9092", found ${typeof url}`)
  const { system } = parseUrl(url)
  const callback = z.unknown().refine((value) => typeof value === "function", "a function")
  const shape = {
    seed: z.int().min(seedRange.least).max(seedRange.most),
    runs: z.int().min(1),
    budget: z.number().positive(),
    features: z.array(z.string()).min(1),
    timeout: z.number().positive().max(maxima.timeout),
    parallel: z.int().min(1).max(maxima.parallel),
    // This message is whole, so it does not repeat the value, which may be a password.
    clientProperties: z.unknown().refine(isPathOrSettings, "expected a path, or an object whose values are strings"),
    allowAdvertised: z.boolean(),
    allowShared: z.boolean(),
    known: z.array(idSchema(system)),
    replay: z.array(caseSchema(system)).min(1),
    fault: callback,
    faults: z.int().min(1),
    record: z.string().min(1),
    shouldStop: callback,
    onProgress: callback,
  } satisfies Record<keyof TestOptions, z.ZodType>
  const checked = validateData(z.strictObject(shape).partial(), options)
  if (checked.ok) return
  const lines = checked.problems.map(({ path, says }) => `testServer: ${formatPath(path) || "options"}: ${says}`)
  throw new QuorateError("USAGE", lines.join("\n"))
}
