// The schemas of the events in a ZooKeeper history: for each operation, the fields of its request and of its response.
// The reader validates each line with them, and the published JSON Schema is generated from them.

import * as z from "zod"
import { common, count, label, type OperationSchemas, value } from "../read/event-fields.ts"
import type { HistoryEvent } from "../read/line.ts"

const path = z.string().startsWith("/", "expected a path, such as /a")

/** A zxid or the id of a session: a number, or text in decimal or hexadecimal. */
const long = z.union([z.string().regex(/^-?(0x)?[0-9a-f]+$/i, "expected a number, such as 0x400000013"), z.number()])

/** -1 matches any version. */
const version = z.int().min(-1)

const stat = z.looseObject({
  version: count.optional(),
  czxid: long.optional(),
  mzxid: long.optional(),
  pzxid: long.optional(),
  /** How often a child was created or deleted. That of the root begins at -1. */
  cversion: z.int().optional(),
  numChildren: count.optional(),
  /** 0 if the node is not ephemeral. */
  ephemeralOwner: long.optional(),
})

export type RecordedStat = z.infer<typeof stat>

/** Any response. Its error may be the number that ZooKeeper has for it. */
const reply = common.extend({
  error: label.optional().meta({ description: "The error of a response: its name, its message or its code." }),
})

const response = reply.extend({ zxid: long.optional(), stat: stat.nullable().optional(), version: count.optional() })

const read = common.extend({
  path,
  watch: z.boolean().optional(),
  /** Everything has healed, so this shows all that was acknowledged before. */
  final: z.boolean().optional(),
})

const written = { value: value.optional(), version: version.optional() }
const kinds = { ephemeral: z.boolean().optional(), sequential: z.boolean().optional() }
const part = z.looseObject({ f: z.enum(["create", "set", "delete", "check"]), path, ...written, ...kinds })
const result = z.looseObject({ path: path.optional(), version: count.optional(), stat: stat.nullable().optional() })

const createRequest = common.extend({ path, value: value.optional(), ...kinds })
const createResponse = response.extend({ path: path.optional() })
const setRequest = common.extend({ path, ...written })
const deleteRequest = common.extend({ path, version: version.optional() })
const getResponse = response.extend({ value: value.optional() })
const existsResponse = response.extend({ exists: z.boolean().optional() })
const childrenResponse = response.extend({ children: z.array(z.string()).optional() })
const multiRequest = common.extend({ operations: z.array(part) })
const multiResponse = response.extend({ results: z.array(result).optional() })
const connectResponse = reply.extend({ session: z.union([z.string(), z.number()]).optional() })

/** The operations of ZooKeeper's clients that a history can show. */
export const zooKeeperOperations = {
  connect: { request: common, answer: connectResponse },
  close: { request: common, answer: response },
  create: { request: createRequest, answer: createResponse },
  set: { request: setRequest, answer: response },
  delete: { request: deleteRequest, answer: response },
  check: { request: deleteRequest, answer: response },
  get: { request: read, answer: getResponse },
  exists: { request: read, answer: existsResponse },
  children: { request: read, answer: childrenResponse },
  multi: { request: multiRequest, answer: multiResponse },
  sync: { request: common, answer: response },
} as const satisfies OperationSchemas

const watchEvent = common.extend({
  path,
  event: z.enum(["NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"]),
  zxid: long.optional(),
})

/** What a client learns without a request, in events of type `event`. */
export const zooKeeperNotices = {
  watch: watchEvent,
  connected: common,
  disconnected: common,
  expired: common,
} as const

/** The fields that the format got after its release. */
export const zooKeeperAdditions: readonly string[] = ["cversion", "pzxid", "numChildren"]

type Fields = z.infer<typeof setRequest> &
  z.infer<typeof createRequest> &
  z.infer<typeof read> &
  z.infer<typeof getResponse> &
  z.infer<typeof existsResponse> &
  z.infer<typeof childrenResponse> &
  z.infer<typeof multiRequest> &
  z.infer<typeof multiResponse> &
  z.infer<typeof connectResponse> &
  Pick<z.infer<typeof watchEvent>, "event">

/** An event with the fields of its operation; those of others are absent. */
export type ZooKeeperEvent = HistoryEvent & Partial<Fields>
