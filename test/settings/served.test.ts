// A served cluster has a clock and bytes, so it uses more settings than the model. Where the question is the same, it follows the table.

import { expect, test } from "vitest"
import { loadTable } from "../../src/deployment/kafka-settings/catalogue.ts"
import { kafkaSettings, type SettingRow } from "../../src/model/broker/known-settings/table.ts"
import { createPlan } from "../../tools/serve/plan.ts"
import { isBrokerSetting } from "../../tools/serve/settings/initial.ts"
import { effectiveSettings } from "../../tools/serve/settings.ts"

const rowOf = (name: string): SettingRow | undefined =>
  kafkaSettings.find((row) => (row.name.endsWith("*") ? name.startsWith(row.name.slice(0, -1)) : row.name === name))

const isUsed = (name: string): boolean => effectiveSettings.some((one) => one === name)

test("serve takes each name in the table that is a setting of a broker", () => {
  const brokerRows = kafkaSettings.slice(
    0,
    kafkaSettings.findIndex(({ name }) => name === "acks"),
  )
  const refused = brokerRows.map(({ name }) => name).filter((name) => !name.endsWith("*") && !isBrokerSetting(name))
  // These are features of a cluster, which no broker's configuration has.
  expect(refused).toEqual(["transaction.version", "eligible.leader.replicas.version", "metadata.version"])
})

test("a setting that serve uses can matter, unless it only paces a background task or splits a response", () => {
  expect(
    effectiveSettings.filter((name) => rowOf(name) === undefined || rowOf(name)?.unused?.matters === false),
  ).toEqual(["log.cleaner.backoff.ms", "max.request.partition.size.limit"])
})

test("serve warns of exactly those settings that it ignores, and that can matter", async () => {
  const ignored = [...new Set(loadTable("broker").map(({ name }) => name))].filter((name) => !isUsed(name))
  const notes: string[] = []
  // A value that is left to a variable is not validated.
  await createPlan({ set: Object.fromEntries(ignored.map((name) => [name, "$X"])), log: (note) => notes.push(note) })
  const warned = /behave differently because of (.*?)\.( |$)/.exec(notes.join())?.[1]?.split(", ")
  expect(warned).toEqual(ignored.filter((name) => rowOf(name)?.unused?.matters !== false))
  expect(warned).toEqual(expect.arrayContaining(["broker.rack", "controlled.shutdown.enable"]))
})
