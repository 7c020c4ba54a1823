import { expect, it } from "vitest"
import { decisionText, newCoordinatorContext, whileWriting } from "../../../../test/helpers/clusters/coordinator.ts"
import { addPartition, verifyPartition } from "./add-partitions.ts"

const present = { producerId: 1, producerEpoch: 5 }
const again = "CONCURRENT_TRANSACTIONS"
const mapping = "INVALID_PRODUCER_ID_MAPPING"

it.each([
  ["a first partition", newCoordinatorContext("Empty"), present, "Ongoing 1/5, ok", "INVALID_TXN_STATE"],
  ["the next transaction", newCoordinatorContext("CompleteCommit"), present, "Ongoing 1/5, ok", "INVALID_TXN_STATE"],
  ["a partition that is listed", newCoordinatorContext("Ongoing"), present, "ok", "ok"],
  ["a prepared transaction", newCoordinatorContext("PrepareAbort"), present, again, again],
  ["a pending change", whileWriting(newCoordinatorContext("Ongoing")), present, again, "ok"],
  [
    "an old epoch",
    newCoordinatorContext("Ongoing"),
    { ...present, producerEpoch: 4 },
    "PRODUCER_FENCED",
    "PRODUCER_FENCED",
  ],
  [
    "an old epoch while prepared",
    newCoordinatorContext("PrepareAbort"),
    { ...present, producerEpoch: 4 },
    again,
    "PRODUCER_FENCED",
  ],
  ["another producer id", newCoordinatorContext("Ongoing"), { producerId: 2, producerEpoch: 4 }, mapping, mapping],
  ["an unknown id", { ...newCoordinatorContext("Empty"), known: undefined }, present, mapping, mapping],
])("adding and verifying with %s", (_name, context, identity, added, verified) => {
  expect(decisionText(addPartition(context, identity, "orders-0", "KIP-98"))).toBe(added)
  expect(decisionText(verifyPartition(context, identity, "orders-0"))).toBe(verified)
})

it("a further partition joins those of the transaction", () => {
  const { write } = addPartition(newCoordinatorContext("Ongoing"), present, "orders-1", "KIP-98")
  expect(write).toMatchObject({ partitions: ["orders-0", "orders-1"], protocol: "KIP-98" })
})
