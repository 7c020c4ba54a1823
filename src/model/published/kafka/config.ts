import * as z from "zod"

const upTo = (most: number, defaultValue: number, about: string) =>
  z.number().int().min(1).max(most).default(defaultValue).describe(about)

/** The bounds of the published specifications of replication: the constants of their modules. */
export const publishedConfig = z.strictObject({
  replicas: upTo(6, 3, "The number of replicas of the only partition. Their ids are 1, 2, …"),
  logSize: upTo(8, 2, "The largest number of records in a log"),
  maxRecords: upTo(8, 2, "The largest number of records that producers write"),
  maxLeaderEpoch: z.number().int().min(0).max(16).default(2).describe("The last leader epoch. The first one is 0."),
})

export type PublishedConfig = z.output<typeof publishedConfig>
