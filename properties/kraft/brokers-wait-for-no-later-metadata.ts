import { alwaysNext, type Where } from "../../src/engine/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { inactiveBroker } from "./situations.ts"

/** The metadata log of a busy cluster never ends. A broker that waits for its end may wait forever. */
export const brokersWaitForNoLaterMetadata = alwaysNext<KraftCluster>({
  name: "brokers-wait-for-no-later-metadata",
  exercisedBy: inactiveBroker,
  says: "A heartbeat unfences a broker that has read its own registration. A controlled shutdown waits only until the other brokers have read of it, not for later metadata",
  cites: ["kraft.unfencing", "kraft.controlled-shutdown"],
  broken: (before, after, { action, choice }) =>
    checkShutdowns(before, after) ??
    (action === "SendHeartbeat" ? checkUnfencing(before, after, (choice as { readonly broker: number }).broker) : null),
})

function checkShutdowns({ controller: was }: KraftCluster, { controller: is }: KraftCluster): Where | null {
  // A new controller chooses its own offset. With `prompt` it does so in the step in which it takes over.
  if (was === is || was.epoch !== is.epoch) return null
  for (const [id, offset] of Object.entries(is.stopping)) {
    const before = was.stopping[Number(id)]
    if (before !== undefined && offset > before) return { broker: Number(id), waitsFor: offset, before }
  }
  return null
}

function checkUnfencing(before: KraftCluster, after: KraftCluster, broker: number): Where | null {
  const registration = before.metadataLog.versions.at(-1)?.metadata.brokers[broker]
  const position = before.followers[broker]?.position ?? null
  if (!registration?.isFenced || before.brokers[broker]?.shutdown !== null || position === null) return null
  const isFenced = after.metadataLog.versions.at(-1)?.metadata.brokers[broker]?.isFenced
  const registered = registration.amendedAt ?? registration.epoch
  return position >= registered && isFenced ? { broker, registered, hasRead: position } : null
}
