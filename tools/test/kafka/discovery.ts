// Finds the brokers of a cluster, and refuses to test one that has other people's topics, unless the user allows that.

import { QuorateError } from "../../../src/support/errors.ts"
import { printable } from "../../strict/core/text.ts"
import { asConnectionError } from "../../wire/connection-error.ts"
import type { Address } from "../../wire/dial.ts"
import { requireOneCluster, resolveAddresses } from "../../wire/kafka/addresses.ts"
import { type BootstrapResult, bootstrap } from "../../wire/kafka/bootstrap.ts"
import { checkTopicVisibility, findDeniedTopics, type TopicVisibility } from "../../wire/kafka/hidden-topics.ts"
import type { KafkaResponses } from "../../wire/kafka/messages.ts"
import type { OfferedVersions } from "../../wire/kafka/negotiation.ts"
import { formatAddress } from "../../wire/url.ts"
import { ownPrefix } from "../options.ts"
import type { TestConnectOptions } from "../server.ts"
import { describeMissingPermission } from "./constraints/refusals.ts"

/** A cluster that may be tested. */
export interface DiscoveredCluster {
  /** By the id of the broker. */
  readonly addresses: ReadonlyMap<number, Address>
  readonly offered: OfferedVersions
  readonly hasAuthorizer: boolean
}

/** Connects to the given addresses, and sends only requests that change nothing. */
export async function discoverCluster(
  given: readonly Address[],
  connectOptions: TestConnectOptions,
): Promise<DiscoveredCluster> {
  const greetings = await Promise.all(given.map((address) => probeBroker(address, connectOptions)))
  requireOneCluster(greetings)
  // `gap` is set if ACLs may hide topics from this user, and says why.
  const [{ connection, metadata, hasAuthorizer, gap }] = greetings as [BootstrapResult & TopicVisibility]
  if (!connectOptions.allowShared) refuseShared(metadata, gap)

  const { addresses, missing } = resolveAddresses(metadata.brokers, given, connectOptions.allowAdvertised)
  if (missing.length > 0)
    throw new QuorateError(
      "USAGE",
      `the cluster has brokers at addresses that the URL does not name: ${printable(missing.map(formatAddress).join(","))}\n` +
        "The test needs all brokers. Add them to the URL with commas, or pass --allow-advertised.",
    )
  const advertised = [...addresses.values()].filter((address) => !given.includes(address))
  await Promise.all(advertised.map((address) => probeBroker(address, connectOptions)))
  return { addresses, offered: connection.offered, hasAuthorizer }
}

async function probeBroker(
  address: Address,
  connectOptions: TestConnectOptions,
): Promise<BootstrapResult & TopicVisibility> {
  const greeting = await bootstrap(address, { ...connectOptions, listsTopics: !connectOptions.allowShared }).catch(
    (error) => {
      throw new QuorateError("UNREACHABLE", printable(`${formatAddress(address)}: ${asConnectionError(error).message}`))
    },
  )
  // The prefix is asked for as if it were a topic, to see whether the user may describe the test's topics.
  const denied = await findDeniedTopics(greeting.connection, [connectOptions.prefix])
  const visibility = await checkTopicVisibility(greeting.connection)
  greeting.connection.close()
  if (denied.length === 0) return { ...greeting, ...visibility }
  throw new QuorateError(
    "UNREACHABLE",
    `${formatAddress(address)}: ${describeMissingPermission("Describe", "topics")}\n` +
      `Allow all operations on the topics, groups and transactional ids with the prefix ${ownPrefix}, and DescribeConfigs on the cluster.`,
  )
}

/** Topics of other tests do not count, so that several can run at once. */
function refuseShared({ topics }: KafkaResponses["Metadata"], gap: string | undefined): void {
  const foreign = topics
    .filter(({ isInternal }) => !isInternal)
    .map(({ name }) => name ?? "")
    .filter((name) => !name.startsWith("__") && !name.startsWith(ownPrefix))
  if (foreign.length === 0 && gap === undefined) return
  const more = foreign.length > 3 ? ` and ${foreign.length - 3} more` : ""
  const found =
    foreign.length > 0
      ? `holds other people's topics: ${foreign.slice(0, 3).join(", ")}${more}`
      : `may hold other people's topics: ${gap}`
  throw new QuorateError(
    "USAGE",
    `the cluster ${printable(found)}\n` +
      "The test would not touch them, but its requests can crash a server. If this is not a production cluster, pass --allow-shared.",
  )
}
