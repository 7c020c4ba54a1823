// Probes whether this user can use groups and transactions, and which timeouts the coordinators accept.

import { BlockedError } from "../../server.ts"
import type { KafkaCalls } from "../calls.ts"
import { usualTimeout } from "../constraints/constraints.ts"
import { above } from "../constraints/settings.ts"
import { protocolType } from "../groups/member.ts"
import type { KafkaRunLink } from "../link.ts"
import { isRetriable, toRejection } from "../refusal.ts"

const topics = {
  group: {
    name: "__consumer_offsets",
    replicationFactor: "offsets.topic.replication.factor",
    inSync: "min.insync.replicas",
  },
  transaction: {
    name: "__transaction_state",
    replicationFactor: "transaction.state.log.replication.factor",
    inSync: "transaction.state.log.min.isr",
  },
} as const

type Outcome = { readonly error?: string | undefined }

/** Timeouts to try where the limits are hidden, the best first. */
const timeouts = [usualTimeout, 45_000, 30_000, 120_000, 300_000, 1_800_000, 20_000, 10_000, 6000, 3000, 1000]

/**
 * Throws `BlockedError` if a right is missing, or if the coordinator's own topic cannot work with these brokers. The
 * settings only suggest a cause, so a request confirms it: the lookup of the coordinator, or `write`, which also shows
 * a missing right.
 */
async function tryCoordinator(
  link: KafkaRunLink,
  type: keyof typeof topics,
  write: () => Promise<Outcome>,
): Promise<void> {
  const {
    constraints: { settings },
    ids,
    hasAuthorizer,
  } = link.brokers
  const { name, replicationFactor, inSync } = topics[type]
  const missing = settings.blame(
    replicationFactor,
    above(ids.length),
    `needs more brokers, so Kafka cannot create ${name}`,
  )
  const readOnly = settings.blame(
    inSync,
    above(settings.least(replicationFactor)),
    `is above the replication factor of ${name}`,
  )
  if (missing?.isGuess === false && (await link.findCoordinator(type, link.named("probe"))).error !== undefined)
    throw missing
  if (!hasAuthorizer && readOnly === undefined) return
  const cause = missing ?? readOnly
  if (isRetriable(await write()) && cause !== undefined) throw cause
}

/** The first of `timeouts` that does not get the error `refused`. `limits` names the settings for the message. */
async function findAcceptedTimeout(
  refused: string,
  limits: string,
  send: (timeout: number) => Promise<Outcome>,
): Promise<number> {
  for (const timeout of timeouts) if ((await send(timeout)).error !== refused) return timeout
  throw new BlockedError(`no timeout that the test tried is within ${limits}`)
}

export async function probeGroups(link: KafkaRunLink, calls: KafkaCalls): Promise<void> {
  const { constraints } = link.brokers
  const { settings } = constraints
  const min = "group.min.session.timeout.ms"
  const max = "group.max.session.timeout.ms"
  constraints.sessionTimeout = Math.min(Math.max(usualTimeout, ...settings.numbers(min)), settings.least(max))
  const offsets = [{ partition: 0, offset: 0, metadata: "", leaderEpoch: -1 }]
  await tryCoordinator(link, "group", () => calls.commitOffsets({ group: "probe", offsets }))
  if (!settings.areHidden) return
  // Kafka checks the timeout before the member, and an unknown member creates no group.
  const join = { groupId: link.named("probe"), memberId: "unknown", protocolType }
  constraints.sessionTimeout = await findAcceptedTimeout(
    "INVALID_SESSION_TIMEOUT",
    `${min} and ${max}`,
    (sessionTimeoutMs) =>
      link.atCoordinator(
        "group",
        join.groupId,
        async (broker): Promise<Outcome> =>
          toRejection((await link.call(broker, "JoinGroup", { ...join, sessionTimeoutMs })).errorCode) ?? {},
      ),
  )
}

export async function probeTransactions(link: KafkaRunLink, calls: KafkaCalls): Promise<void> {
  const { constraints } = link.brokers
  const max = "transaction.max.timeout.ms"
  const init = (timeout: number): Promise<Outcome> => calls.initProducer({ name: "probe", timeout })
  constraints.transactionTimeout = Math.min(usualTimeout, constraints.settings.least(max))
  // A timeout of 1 ms is within any maximum, so it cannot be the reason for a rejection.
  await tryCoordinator(link, "transaction", () => init(1))
  if (constraints.settings.areHidden)
    constraints.transactionTimeout = await findAcceptedTimeout("INVALID_TRANSACTION_TIMEOUT", max, init)
}
