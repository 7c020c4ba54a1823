import { asConnectionError, ConnectionError } from "../connection-error.ts"
import { type Address, type DialOptions, dial } from "../dial.ts"

export type ZooKeeperServerMode = "standalone" | "leader" | "follower"

/** What a server says it is, in its response to `srvr`. Undefined if it does not serve, or does not allow that command. */
export async function fetchServerMode(
  address: Address,
  options: DialOptions,
): Promise<ZooKeeperServerMode | undefined> {
  const socket = await dial(address, options).catch(asConnectionError)
  if (socket instanceof ConnectionError) return undefined
  const timer = setTimeout(() => socket.destroy(), options.timeout)
  let text = ""
  socket.on("data", (bytes) => {
    text += bytes
    if (text.length > 10_000) socket.destroy()
  })
  socket.write("srvr")
  await new Promise((resolve) => socket.once("close", resolve))
  clearTimeout(timer)
  return /^Mode: (standalone|leader|follower)$/m.exec(text)?.[1] as ZooKeeperServerMode | undefined
}
