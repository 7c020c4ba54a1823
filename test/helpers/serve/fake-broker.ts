import type { Socket } from "node:net"
import { onTestFinished } from "vitest"
import type { Address } from "../../../tools/wire/dial.ts"
import type { MessageStruct } from "../../../tools/wire/kafka/codec.ts"
import { type Api, apis, type KafkaRequests, type KafkaResponses } from "../../../tools/wire/kafka/messages.ts"
import { type ReceivedRequest, readRequest, writeResponse } from "../../../tools/wire/kafka/server-side.ts"
import { listen } from "../../../tools/wire/listen.ts"
import { readMessages } from "../../../tools/wire/message-socket.ts"

export interface Call<A extends Api = Api> extends Omit<ReceivedRequest, "request"> {
  readonly request: Required<KafkaRequests[A]>
  readonly socket: Socket
}

/** An answer, other bytes, or nothing. */
export type Handlers = {
  readonly [api in Api]?: (call: Call<api>) => Partial<KafkaResponses[api]> | MessageStruct | Buffer | undefined
}

export interface FakeBroker {
  readonly address: Address
  readonly url: string
  readonly received: readonly ReceivedRequest[]
}

/** A server on loopback that ends with the test. */
export async function listening(serve: (socket: Socket) => void): Promise<Address> {
  const { address, close } = await listen(serve)
  onTestFinished(close)
  return address
}

/** An offer of all our versions of some APIs. */
export const offerOf = (names: readonly string[]): Pick<KafkaResponses["ApiVersions"], "apiKeys"> => ({
  apiKeys: names
    .map((name) => apis[name as Api])
    .map(({ key, versions: [minVersion, maxVersion] }) => ({ apiKey: key, minVersion, maxVersion })),
})

/** A broker that offers the APIs for which it has a handler. */
export async function fakeBroker(given: Handlers): Promise<FakeBroker> {
  const handlers = { ApiVersions: () => offerOf(Object.keys(given)), ...given }
  const received: ReceivedRequest[] = []
  const serve = async (socket: Socket): Promise<void> => {
    for await (const message of readMessages(socket)) {
      const call = readRequest(message)
      received.push(call)
      const reply = handlers[call.api]?.({ ...call, socket } as never)
      if (reply !== undefined) socket.write(Buffer.isBuffer(reply) ? reply : writeResponse(call, reply))
    }
  }
  const address = await listening((socket) => void serve(socket).catch(() => socket.destroy()))
  return { address, url: `kafka://127.0.0.1:${address.port}`, received }
}
