import { expect, test } from "vitest"
import { smallCluster, smallKraftCluster } from "../../test/helpers/generated/small-cluster.ts"
import { checkClientHistories } from "./visible-to-clients.ts"

test("all histories of a record, its consumer and a crash are allowed", () => {
  const cluster = smallCluster({ acks: ["all"] }, { records: 1, brokerCrashes: 1 })
  expect(checkClientHistories(cluster, "orders-0").excluded).toBeNull()
})

test("all histories of a record, a slow follower and a crash are allowed", () => {
  const cluster = smallCluster({ acks: ["all"], consumer: "idle" }, { records: 1, brokerCrashes: 1, slowFollowers: 1 })
  expect(checkClientHistories(cluster, "orders-0").excluded).toBeNull()
})

test("some are not if a replica outside the ISR can lead", () => {
  const kafka = { uncleanElection: "on", consumer: "idle", acks: ["all"] }
  const cluster = smallCluster(kafka, { records: 1, brokerCrashes: 1, slowFollowers: 1 })
  const { excluded } = checkClientHistories(cluster, "orders-0")
  expect(excluded?.at(-1)).toContain('"records":[]')
})

test("all histories of a record, a slow follower and a crash are allowed with KRaft", () => {
  const cluster = smallKraftCluster(
    { acks: ["all"], consumer: "idle" },
    { records: 1, brokerCrashes: 1, slowFollowers: 1 },
  )
  expect(checkClientHistories(cluster, "orders-0").excluded).toBeNull()
})
