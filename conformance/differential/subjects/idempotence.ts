import type { ServerPair } from "../pair.ts"
import { mostly, step, subject } from "../subject.ts"
import { configure, createLogs, deleteRecords, fetch } from "./logs.ts"
import {
  adopt,
  identityOf,
  noProducer,
  type ProducerRun,
  produceSequenced,
  senderChoices,
  sequencedChoices,
} from "./producers.ts"

async function begin(pair: ServerPair): Promise<ProducerRun> {
  const run: ProducerRun = { ...(await createLogs(pair)), identities: [], written: new Map() }
  for (const producer of [0, 1]) adopt(run, producer, await pair.call("InitProducerId", {}))
  return run
}

/** Producers with an id, and without transactions. */
export const idempotence = subject(begin, {
  produce: step(24, sequencedChoices, async (run: ProducerRun, write) => {
    const taken = await produceSequenced(run, write, "plain")
    // Such a producer raises its own epoch (KIP-360).
    if (taken.length > 0 && write.epoch > 0) adopt(run, write.producer, identityOf(run, write))
  }),
  init: step(
    1,
    { ...senderChoices, omits: mostly("both", "nothing", "epoch"), transactionTimeoutMs: mostly(0, -1, 2 ** 31 - 1) },
    async (run: ProducerRun, { omits, transactionTimeoutMs, ...sender }) => {
      const omitted = { both: noProducer, nothing: {}, epoch: { producerEpoch: -1 } }[omits]
      const request = { ...identityOf(run, sender), ...omitted, transactionTimeoutMs }
      adopt(run, sender.producer, await run.pair.call("InitProducerId", request))
    },
  ),
  fetch,
  deleteRecords,
  configure,
})
