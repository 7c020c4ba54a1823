import { QuorateError } from "../../../support/errors.ts"
import { readAccess } from "../../../wire/client-properties/read-access.ts"
import type { Address } from "../../../wire/dial.ts"
import { requireOneCluster } from "../../../wire/kafka/addresses.ts"
import { type BootstrapResult, bootstrap } from "../../../wire/kafka/bootstrap.ts"
import type { KafkaConnectOptions } from "../../../wire/kafka/connection.ts"
import { checkTopicVisibility } from "../../../wire/kafka/hidden-topics.ts"
import { asConnectionError, ConnectionError } from "../../../wire/trouble.ts"
import { defaultTimeoutSeconds, formatAddress, parseUrl } from "../../../wire/url.ts"
import type { Described, Observed } from "../files/setting.ts"
import { type LiveOptions, most } from "../options.ts"
import { brokersOf, settingsOfBrokers } from "./brokers.ts"
import { type Config, settingFrom } from "./configs.ts"
import { votersOf } from "./quorum.ts"
import { releaseOf } from "./release.ts"
import { topicsOf } from "./topics.ts"
import { Visit } from "./visit.ts"

/** Reads a running cluster for `survive`, with requests that change nothing. One address that responds is enough. */
export async function survey(url: string, options: LiveOptions): Promise<Described> {
  const { system, addresses } = parseUrl(url)
  if (system !== "kafka")
    throw new QuorateError(
      "USAGE",
      "survive: expected kafka://HOST:PORT. To describe the ZooKeeper ensemble, add a zoo.cfg",
    )
  const { access, notes } = readAccess(system, options.clientProperties)
  const opening = { access, timeout: (options.timeout ?? defaultTimeoutSeconds) * 1000 }
  const { greetings, failures } = await greetAll(addresses, opening)
  try {
    const [first] = greetings
    if (first === undefined) throw new QuorateError("UNREACHABLE", failures.join("\n"))
    requireOneCluster(greetings)
    const { address, connection, metadata } = first
    const visit = new Visit(connection, `kafka://${formatAddress(address)}`)
    const { gap } = await checkTopicVisibility(connection)
    if (gap !== undefined) visit.note(gap, "unseen")
    const ofTopics = await topicsOf(visit, metadata.topics, options.minInsyncReplicas === undefined)
    const brokers = await brokersOf(visit, metadata.brokers, ofTopics.topics)
    refuseHuge(visit, brokers, "brokers")
    const ways = { ...opening, given: addresses, greetings, allowAdvertised: options.allowAdvertised === true }
    const configs = await settingsOfBrokers(visit, metadata.brokers, ways)
    if (configs.size + ofTopics.topics.length === 0)
      visit.note("the cluster shows no topics and no broker settings, so the table is for the defaults", "anything")
    const rest = await processesOf(visit, brokers, configs, options)
    for (const says of [...failures, ...notes]) visit.note(says)
    return { ...rest, ...ofTopics, notes: visit.notes }
  } finally {
    for (const { connection } of greetings) connection.close()
  }
}

async function greetAll(
  addresses: readonly Address[],
  options: KafkaConnectOptions,
): Promise<{ readonly greetings: readonly BootstrapResult[]; readonly failures: readonly string[] }> {
  const greet = async (address: Address) => ({
    address,
    result: await bootstrap(address, { ...options, listsTopics: true }).catch(asConnectionError),
  })
  const greetings: BootstrapResult[] = []
  const failures: string[] = []
  for (const { address, result } of await Promise.all(addresses.map(greet)))
    if (result instanceof ConnectionError) failures.push(`${formatAddress(address)}: ${result.message}`)
    else greetings.push(result)
  return { greetings, failures }
}

/** Adds the settings and the controllers to the brokers. The quorum comes last, because without a leader it never answers. */
async function processesOf(
  visit: Visit,
  brokers: readonly Observed[],
  configs: ReadonlyMap<number, readonly Config[]>,
  { kafka }: LiveOptions,
): Promise<Described> {
  const { connection, place } = visit
  const all = [...configs.values()].flat()
  const release = kafka === undefined ? releaseOf(visit, all) : undefined
  const isKraft = connection.levelOf("metadata.version") > 0 || all.some(({ name }) => name === "process.roles")
  const voters = isKraft ? await votersOf(visit) : []
  refuseHuge(visit, voters, "controllers")
  const configured = [...configs].map(
    ([id, own]): Observed => ({ id, role: "broker", ...place, settings: own.map((one) => settingFrom(one, place)) }),
  )
  return {
    observed: [...brokers, ...configured, ...voters],
    ...(isKraft && { kraft: place }),
    ...(release && { release }),
  }
}

function refuseHuge({ place }: Visit, { length }: readonly Observed[], kind: "brokers" | "controllers"): void {
  if (length > most[kind])
    throw new QuorateError("BAD_SPEC", `${place.file}: expected at most ${most[kind]} ${kind}, found ${length}`)
}
