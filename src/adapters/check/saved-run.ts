// Reads and writes the files of `--save`, `--replay` and `--known`. docs/reference/adapter-runs.md describes their format.

import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import * as z from "zod"
import { adapterRunMigrations } from "../../formats/migrations/adapter-run.ts"
import { formatName } from "../../formats/stored/formats.ts"
import { openStored } from "../../formats/stored/open.ts"
import { isRecord } from "../../support/collections.ts"
import { checkDocument } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"
import { listCheckedOperations, listEventNodes } from "../cluster/events.ts"
import { clusterSizeSchema } from "../cluster/partition-model.ts"
import { findIdleField, nodeEventSchema } from "../nodes/run/event-schema.ts"
import { adapterDepthMax, nodeCountSchema } from "../protocol/options.ts"
import type { AdapterRun } from "../result/finished-run.ts"

const format = formatName("implementation")

/** Reads, snapshots, releases and the recovery come on top of the depth. */
const eventsMax = 4 * adapterDepthMax

const node = z.union([z.int().min(1), z.literal("leader")])
const common = z.strictObject({ skipsSettle: z.boolean().optional() })
const event = z.discriminatedUnion("op", [
  common.extend({
    op: z.enum(["write", "writeAcks1", "linearizableRead", "crash", "restart", "cutFromController", "cutFromBrokers"]),
    node,
  }),
  common.extend({ op: z.enum(["cut", "reassign", "writeConcurrently"]), nodes: z.array(node).min(1) }),
  common.extend({ op: z.enum(["heal", "catchUp"]) }),
  common.extend({ op: z.literal("setMinIsr"), count: z.int().min(1) }),
  common.extend({ op: z.literal("setUncleanElection"), enabled: z.boolean() }),
])

const header = { format: z.literal(format), violated: z.string().optional(), symptom: z.string().optional() }

const savedRun = z
  .strictObject({
    ...header,
    subject: z.enum(["partition", "quorum"]),
    nodes: clusterSizeSchema,
    seed: z.int(),
    minInsyncReplicas: z.int().min(1).optional(),
    kafka: z.string().optional(),
    events: z.array(event).max(eventsMax),
  })
  .superRefine(({ subject, nodes, events }, context) => {
    for (const [at, one] of events.entries()) {
      const refuse = (message: string): void => context.addIssue({ code: "custom", path: ["events", at], message })
      if (listEventNodes(one).some((id) => id !== "leader" && id > nodes)) refuse(`expected nodes from 1 to ${nodes}`)
      const isKnown = one.op === "catchUp" ? subject === "quorum" : listCheckedOperations(subject).includes(one.op)
      if (!isKnown) refuse(`expected an event of a ${subject}, found ${one.op}`)
      if (one.skipsSettle && (subject === "partition" || one.op.startsWith("write")))
        refuse("expected skipsSettle only on the faults of a quorum")
    }
  })

const savedNodeRun = z
  .strictObject({
    ...header,
    subject: z.literal("nodes"),
    nodes: nodeCountSchema,
    seed: z.int(),
    events: z.array(nodeEventSchema).max(eventsMax),
  })
  .superRefine(({ violated, events }, context) => {
    // A file with `violated` was saved by a check, and is replayed as it is.
    for (const [at, one] of violated === undefined ? events.entries() : []) {
      const idle = findIdleField(one)
      if (idle === undefined) continue
      const message = `${idle.field} would have no effect ${idle.reason}; remove it`
      context.addIssue({ code: "custom", path: ["events", at, idle.field], message })
    }
  })

/** How a run failed when a check saved it. A file that was written by hand may say neither. */
export interface SavedFailure {
  /** The rule that the run violated. If it is set, all events of the run were possible when it was saved. */
  readonly violated?: string | undefined
  /** What `formatSymptom` made of the message. */
  readonly symptom?: string | undefined
}

export interface SavedAdapterRun extends SavedFailure {
  readonly run: AdapterRun
}

export function readSavedRun(file: string): SavedAdapterRun {
  const document = openStored(readDocument(file, "BAD_TRACE"), "implementation", adapterRunMigrations)
  const schema: z.ZodType<AdapterRun & SavedFailure & { format: string }> =
    isRecord(document.data) && document.data.subject === "nodes" ? savedNodeRun : savedRun
  const { format: _, violated, symptom, ...run } = checkDocument(document, schema, { code: "BAD_TRACE" })
  return { run, violated, symptom }
}

/** Returns the name of the file. */
export function saveAdapterRun({ run, ...failure }: SavedAdapterRun, given: string | undefined): string {
  const file = given ?? join(mkdtempSync(join(tmpdir(), "quorate-")), "difference.json")
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, `${JSON.stringify({ format, ...failure, ...run }, null, 2)}\n`)
  return file
}
