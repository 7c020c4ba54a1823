import type { Socket } from "node:net"
import { collectCommands } from "../../../tools/strict/core/feature.ts"
import { kafkaModel } from "../../../tools/strict/kafka/index.ts"
import { TestedBrokers } from "../../../tools/test/kafka/brokers.ts"
import { createClient } from "../../../tools/test/kafka/cluster.ts"
import { CaseRunner } from "../../../tools/test/run/run-case.ts"
import { readRequest, writeResponse } from "../../../tools/wire/kafka/server-side.ts"
import { listen } from "../../../tools/wire/listen.ts"
import { readMessages } from "../../../tools/wire/message-socket.ts"
import type { ServerPair } from "../pair.ts"
import type { DifferentialSubject } from "../subject.ts"

/** It waits for a timeout, which two servers do not reach at the same request. */
const timed = "miss-rebalance"

/** The versions for the record formats before Kafka 0.11, which a served cluster lacks. */
const oldFormats = [
  "Produce v0",
  "Produce v1",
  "Produce v2",
  "Fetch v0",
  "Fetch v1",
  "Fetch v2",
  "Fetch v3",
  "ListOffsets v0",
]

/** The commands of `quorate test`. Its client connects to a relay, which hands each request to both servers. */
export const oracle: DifferentialSubject = {
  commands: new Map([...collectCommands(kafkaModel.features)].filter(([name]) => name !== timed)),
  async perform(pair, calls) {
    const relay = await listen((socket) => void forward(pair, socket).catch(() => socket.destroy()))
    const brokers = new TestedBrokers(
      { addresses: new Map([[1, relay.address]]), offered: pair.aside.served.offered, hasAuthorizer: false },
      { prefix: pair.named("o"), timeout: 60_000, access: {}, allowAdvertised: false, allowShared: true },
    )
    const isOver = (): boolean => pair.hasDiverged
    const client = createClient(brokers.newLink(isOver, [...oldFormats, "ConsumerGroupHeartbeat v0"]))
    const features = kafkaModel.features.filter(({ lacks }) => lacks?.(brokers.offer) === undefined)
    try {
      await new CaseRunner(client, { isOver, lagTimeout: () => 0 }).all(
        { ...kafkaModel, features },
        brokers.offer,
        calls,
      )
    } finally {
      await client.close()
      await brokers.prejoinedGroups.close()
      await relay.close()
    }
  },
}

async function forward(pair: ServerPair, socket: Socket): Promise<void> {
  for await (const message of readMessages(socket)) {
    const received = readRequest(message)
    const { api, version, request } = received
    // The default assignor follows the order of hash tables. This one sorts by member id, which the client chooses from version 1 on.
    if (api === "ConsumerGroupHeartbeat" && request.memberEpoch === 0)
      Object.assign(request, { serverAssignor: "range" })
    const response =
      api === "ApiVersions" ? pair.aside.served.offered : await pair.call(api, request, { min: version, max: version })
    if (response !== undefined) socket.write(writeResponse(received, response))
    else if (request.acks !== 0) socket.destroy()
  }
}
