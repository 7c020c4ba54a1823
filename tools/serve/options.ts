// Validates the options of `startCluster` and `startEnsemble`.

import { isIPv6 } from "node:net"
import * as z from "zod"
import type { ClusterOptions } from "./types.ts"
import { refuse } from "./usage.ts"

const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
const port = z.int().min(0).max(65535)
const count = z.int().min(1)
const name = z.string().min(1)
const topic = z.strictObject({ partitions: count, replicationFactor: count, settings: values }).partial()

export const securityProtocols = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] as const

export const listenerSchema = z
  .strictObject({ port, host: name, advertise: name, protocol: z.enum(securityProtocols) })
  .partial()

export const sizeLimits = { brokers: 7, controllers: 5 } as const

export const clusterSchema = listenerSchema
  .extend({
    cluster: z.union([name, z.array(name).min(1)]),
    brokers: count.max(sizeLimits.brokers),
    controllers: count.max(sizeLimits.controllers),
    combinedNodes: z.int().min(0),
    listeners: z.record(name, listenerSchema),
    tls: z.union([z.boolean(), z.strictObject({ cert: name, key: name })]),
    users: z.record(name, z.union([name, z.array(name)])),
    settings: z.string(),
    topics: z.record(z.string(), z.union([count, topic])),
    kafka: name,
    set: values,
    http: port,
    httpHost: name,
    memory: z.number().positive(),
    log: z.unknown(),
  })
  .partial()

export function checkHttpOptions({ http, httpHost }: ClusterOptions): void {
  if (httpHost === undefined) return
  if (http === undefined) refuse("--http-host (httpHost): the HTTP API is off. Give it a port with --http (http)")
  if (!isIPv6(httpHost) && !/^[\w.-]+$/.test(httpHost))
    refuse(`--http-host (httpHost): expected an address without a port, such as 127.0.0.1 or ::1, found ${httpHost}`)
}

export const ensembleSchema = clusterSchema
  .pick({ port: true, host: true, advertise: true, set: true, http: true, httpHost: true, memory: true, log: true })
  .extend({ servers: count.max(7).optional() })
