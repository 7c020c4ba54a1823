import { QuorateError } from "../../../errors.ts"
import type { Address } from "../../../wire/dial.ts"
import { bootstrap, type Greeting } from "../../../wire/kafka/bootstrap.ts"
import type { Answers } from "../../../wire/kafka/messages.ts"
import type { Offered } from "../../../wire/kafka/negotiation.ts"
import { asTrouble } from "../../../wire/trouble.ts"
import { printable } from "../../model/text.ts"
import { ownPrefix } from "../../options.ts"
import type { Reach } from "../../server.ts"
import { addressText } from "../../url.ts"
import { addressesOf, refuseStrangers } from "./addresses.ts"

/** A cluster that may be tested. */
export interface Contact {
  /** By the id of the broker. */
  readonly addresses: ReadonlyMap<number, Address>
  readonly offered: Offered
}

/** Meets the servers at the given addresses with requests that change nothing, and refuses a cluster that is not safe to test. */
export async function contact(given: readonly Address[], reach: Reach): Promise<Contact> {
  const greetings = await Promise.all(given.map((address) => greet(address, reach)))
  refuseStrangers(greetings)
  const [{ connection, metadata }] = greetings as [Greeting]
  if (!reach.allowShared) refuseShared(metadata)

  const { addresses, missing } = addressesOf(metadata.brokers, given, reach.allowAdvertised)
  if (missing.length > 0)
    throw new QuorateError(
      "USAGE",
      `the cluster has brokers at addresses that the URL does not name: ${printable(missing.map(addressText).join(","))}\n` +
        "The test needs all brokers. Add them to the URL with commas, or pass --allow-advertised.",
    )
  const advertised = [...addresses.values()].filter((address) => !given.includes(address))
  await Promise.all(advertised.map((address) => greet(address, reach)))
  return { addresses, offered: connection.offered }
}

async function greet(address: Address, reach: Reach): Promise<Greeting> {
  const greeting = await bootstrap(address, { ...reach, listsTopics: !reach.allowShared }).catch((error) => {
    throw new QuorateError("UNREACHABLE", printable(`${addressText(address)}: ${asTrouble(error).message}`))
  })
  greeting.connection.close()
  return greeting
}

/** Topics of other tests do not count, so that several can run at once. */
function refuseShared({ topics }: Answers["Metadata"]): void {
  const foreign = topics
    .filter(({ isInternal }) => !isInternal)
    .map(({ name }) => name ?? "")
    .filter((name) => !name.startsWith("__") && !name.startsWith(ownPrefix))
  if (foreign.length === 0) return
  const more = foreign.length > 3 ? ` and ${foreign.length - 3} more` : ""
  throw new QuorateError(
    "USAGE",
    `the cluster holds other people's topics: ${printable(foreign.slice(0, 3).join(", "))}${more}\n` +
      "The test would not touch them, but its requests can crash a server. If this is no production cluster, pass --allow-shared.",
  )
}
