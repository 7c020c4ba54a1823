import { Kafka, logLevel } from "kafkajs"
import { expect, onTestFinished, test } from "vitest"
import { type CaughtRequest, startCluster } from "../../serve/index.ts"
import { adaptServedCluster } from "../cluster/served.ts"
import { KafkaRunJournal } from "../context/journal.ts"
import { createSetup } from "../setup/setup.ts"
import type { ApplicationInstance } from "./instance.ts"
import { MemberTracker } from "./members.ts"

test.each([
  [{ status: "ended" }, 60, {}, ["the transaction timeout of 60 s is skipped, as if instance 1 were away that long"]],
  [{ status: "ended" }, 900, {}, []],
  [{ status: "ended" }, 60, { skipFaults: ["expire-transaction"] }, []],
  [{ status: "ended", keepsTimeouts: true }, 60, {}, []],
  [{ status: "running" }, 60, {}, []],
] as const)(
  "the open transaction of the instance %j, with a timeout of %i s and the options %j",
  async (instance, seconds, options, notes) => {
    const cluster = await startCluster({ topics: { orders: 1 } })
    const kafka = new Kafka({ brokers: [...cluster.brokers], logLevel: logLevel.NOTHING })
    const producer = kafka.producer({ transactionalId: "sink", transactionTimeout: 1000 * seconds })
    onTestFinished(() => producer.disconnect().finally(cluster.stop))
    await producer.connect()
    const transaction = await producer.transaction()
    await transaction.send({ topic: "orders", messages: [{ value: "first" }] })

    const setup = createSetup(["app"], { output: "orders", ...options })
    const journal = new KafkaRunJournal(setup)
    const members = new MemberTracker({ cluster: adaptServedCluster(cluster), journal, setup })
    const request = { api: "Produce", body: { transactionalId: "sink" } } as unknown as CaughtRequest
    members.see({ name: "instance 1", ...instance } as ApplicationInstance, request)
    members.skipForAbsent()
    expect(journal.events.note.map(({ message }) => message)).toEqual(notes)
    expect(cluster.timeouts().map(({ id }) => id)).toEqual(notes.length === 0 ? ["sink"] : [])
  },
)
