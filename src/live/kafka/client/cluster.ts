import { Connection } from "../../../wire/kafka/connection.ts"
import type { Fields } from "../../model/pattern.ts"
import type { Reach } from "../../options.ts"
import type { Address, Client, Server } from "../../server.ts"
import type { Offer } from "../model/state.ts"
import { Brokers } from "./brokers.ts"
import { type Calls, callsOn } from "./calls.ts"
import { Link } from "./link.ts"

export async function connectToKafka(addresses: readonly Address[], reach: Reach): Promise<Server<Offer>> {
  const [{ host, port }] = addresses as [Address]
  const connection = await Connection.open({ host, port })
  const metadata = await connection.call("Metadata", { topics: [] })
  connection.close()
  const listed = typeof metadata === "string" ? [] : metadata.brokers
  const found = listed.map((one) => [one.nodeId, listed.length === 1 ? { host, port } : one] as const)
  const brokers = new Brokers(new Map(found), connection, reach)
  let runs = 0
  return {
    about: `${brokers.ids.length} brokers`,
    offer: brokers.offer,
    newClient: () => clientOn(new Link(brokers, `${reach.prefix}-${++runs}`)),
    isAlive: async () => true,
    versions: () => brokers.versions(),
    close: async () => [],
  }
}

function clientOn(link: Link): Client {
  const calls = callsOn(link)
  return {
    async send(f, request, age) {
      link.age = age
      link.via = undefined
      const answer = (await calls[f as keyof Calls](request as never)) as Fields
      return { answer, via: link.via }
    },
    close: () => link.close(),
  }
}
