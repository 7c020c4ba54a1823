import { once } from "node:events"
import { connect } from "node:net"
import { expect, onTestFinished } from "vitest"
import { posixTest } from "../../test/helpers/posix.ts"
import { listen } from "../wire/listen.ts"
import { routeThroughRelays } from "./kafka-relays.ts"
import { ClusterPorts } from "./kafka-settings.ts"
import { ServerLinks } from "./server-links.ts"
import { ServerProcesses } from "./server-processes.ts"

const lastPort = (listeners: unknown): number => Number(String(listeners).split(":").at(-1))

posixTest("a broker's relay blocks only the caller that is cut and the fetcher that is held", async () => {
  const processes = new ServerProcesses()
  onTestFinished(() => processes.close())
  const links = new ServerLinks()
  const plan = { release: "kafka-4.4.0", brokers: [1, 2, 3], controllers: [4] } as const
  const settings = await routeThroughRelays(
    1,
    { listeners: "PLAINTEXT://127.0.0.1:1" },
    { plan, ports: new ClusterPorts(plan, [], []), processes, links },
  )
  const echo = await listen((socket) => socket.pipe(socket), { port: lastPort(settings.listeners) })
  onTestFinished(() => echo.close())
  const answered: string[] = []
  async function call(clientId: string): Promise<void> {
    const socket = connect(lastPort(settings["advertised.listeners"]), "127.0.0.1")
    socket.write(Buffer.concat([Buffer.alloc(13), Buffer.of(clientId.length), Buffer.from(clientId)]))
    await once(socket, "data")
    socket.destroy()
    answered.push(clientId)
  }

  links.holdFetches(2, 1)
  links.cut(1, 3)
  const held = call("broker-2-fetcher-0")
  const cut = call("3")
  await call("broker-2-txn-marker-sender")
  links.heal(3, 1)
  await cut
  links.releaseFetches(2, 1)
  await held
  expect(answered).toEqual(["broker-2-txn-marker-sender", "3", "broker-2-fetcher-0"])
})
