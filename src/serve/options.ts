import { z } from "zod"
import { QuorateError } from "../support/errors.ts"
import { check } from "../support/validate.ts"
import { type BrokerSettings, brokerSettings } from "./settings.ts"

export interface TopicOptions {
  readonly partitions?: number | undefined
  readonly replicationFactor?: number | undefined
  /** Kafka's settings of a topic, such as `min.insync.replicas`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined
}

export interface ClusterOptions {
  /** From 1 to 7. Default: 3. */
  readonly brokers?: number | undefined
  /** The port of broker 1. The others follow it. Default: 0, which takes free ports. */
  readonly port?: number | undefined
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined
  /** The host that clients are told to connect to. Default: `host`. */
  readonly advertise?: string | undefined
  /** The topics at the start, each with its number of partitions or with more options. */
  readonly topics?: Readonly<Record<string, number | TopicOptions>> | undefined
  /** The release whose rules apply, such as "3.9". Default: the newest. */
  readonly kafka?: string | undefined
  /** Settings of the brokers, such as `num.partitions`, and rules of the model, such as `kafka.truncation`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined
  /** The port of the HTTP interface. 0 takes a free one. Default: there is none. */
  readonly http?: number | undefined
  /** The bytes that records may take. Default: 512 MiB. */
  readonly memory?: number | undefined
  /** Hears of faults that fire, of limits, and of connections that the cluster closes. */
  readonly log?: ((line: string) => void) | undefined
}

const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
const [port, count, name] = [z.int().min(0).max(65535), z.int().min(1), z.string().min(1)]
const topic = z.strictObject({ partitions: count, replicationFactor: count, settings: values }).partial()

const schema = z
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

export function checkClusterOptions(options: ClusterOptions): void {
  const checked = check(schema, options)
  if (!checked.ok)
    throw new QuorateError("USAGE", checked.mistakes.map(({ path, says }) => `${path.join(".")}: ${says}`).join("\n"))
}

/** Splits `set` into the settings of the brokers, with their defaults, and the rest. */
export function settingsFrom({ brokers = 3, set = {} }: ClusterOptions): {
  readonly settings: BrokerSettings
  readonly rest: ReadonlyMap<string, string>
} {
  const ofSize = brokers < 3 && { "default.replication.factor": brokers, "min.insync.replicas": 1 }
  const rest = new Map(Object.entries({ ...ofSize, ...set }).map(([key, value]) => [key, `${value}`]))
  const entries = Object.entries(brokerSettings).map(([key, [fallback, { has, expected }]]) => {
    const value = rest.get(key) ?? fallback
    if (!has(value)) throw new QuorateError("USAGE", `${key}: expected ${expected}, found ${value}`)
    rest.delete(key)
    return [key, value]
  })
  return { settings: Object.fromEntries(entries), rest }
}
