import * as z from "zod"

/** What a bug can cost, the worst first. */
export const harms = {
  records: "Acknowledged records are lost",
  writes: "Committed writes or metadata are lost",
  atomicity: "Transactions end wrongly",
  divergence: "Servers hold wrong data",
  duplicates: "Records are stored or processed twice",
  outage: "A partition, server or quorum stays down",
  unread: "Consumers stop reading",
  overlap: "Two processes act as the owner or leader",
  client: "A client fails",
  redundancy: "Replicas stay out of sync",
  operations: "A reassignment or deletion goes wrong",
  stale: "Responses are stale",
  delay: "Progress is delayed",
} as const

export type BugImpact = keyof typeof harms
export const worstFirst = Object.keys(harms) as readonly BugImpact[]

const preconditions = ["zookeeper", "elr", "followers", "min-isr"] as const
export type BugPrecondition = (typeof preconditions)[number]

/** It must fit into a cell of `quorate bugs --kafka`. */
const phrase = (description: string) => z.string().min(1).max(64).optional().meta({ description })

/** The keys of an entry that say what a bug means to those who run the release. */
export const impact = {
  harm: z.enum(worstFirst).optional().meta({ description: "The worst impact." }),
  takes: phrase("What triggers it, in a few words."),
  workaround: phrase("What to do without the fix, in a few words. Left out if nothing is known."),
  needs: z.array(z.enum(preconditions)).min(1).optional().meta({
    description:
      "What a Kafka cluster must have: ZooKeeper, eligible leader replicas, a second replica, or a min.insync.replicas above 1.",
  }),
  symptoms: z.array(z.string().min(1)).min(1).optional().meta({
    description: "The errors, log lines and other symptoms that users see.",
  }),
}
