import { z } from "zod"
import { QuorateError } from "../support/errors.ts"
import { check } from "../support/validate.ts"

const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
const [port, count, name] = [z.int().min(0).max(65535), z.int().min(1), z.string().min(1)]
const topic = z.strictObject({ partitions: count, replicationFactor: count, settings: values }).partial()

export const clusterSchema = z
  .strictObject({
    brokers: count.max(7),
    port,
    host: name,
    advertise: name,
    topics: z.record(z.string(), z.union([count, topic])),
    kafka: name,
    set: values,
    http: port,
    memory: z.number().positive(),
    log: z.unknown(),
  })
  .partial()

export function checkOptions(schema: z.ZodType, options: unknown): void {
  const checked = check(schema, options)
  if (!checked.ok)
    throw new QuorateError("USAGE", checked.mistakes.map(({ path, says }) => `${path.join(".")}: ${says}`).join("\n"))
}
