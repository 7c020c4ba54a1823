import { connect } from "node:net"
import { pipeline } from "node:stream/promises"
import { type Listener, listen } from "../../src/wire/listen.ts"
import { messagesOf } from "../../src/wire/message-socket.ts"

/** Gets the key of a request's API. The request goes on when the promise is settled. */
type Delay = (apiKey: number) => Promise<unknown>

/** A server on loopback that passes requests to a broker, unchanged and in order. It can only make them late. */
export function startDelayer(brokerPort: number, delay: Delay): Promise<Listener> {
  async function* delayed(requests: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const request of messagesOf(requests)) {
      await delay(request.readInt16BE())
      const length = Buffer.alloc(4)
      length.writeInt32BE(request.length)
      yield Buffer.concat([length, request])
    }
  }
  // If one of the connections breaks, both end, and the sender connects again.
  return listen((sender) => {
    const broker = connect(brokerPort, "127.0.0.1")
    pipeline(sender, delayed, broker).catch(() => sender.destroy())
    pipeline(broker, sender).catch(() => broker.destroy())
  })
}
