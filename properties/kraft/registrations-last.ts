import { alwaysNext, type Step } from "../../src/engine/index.ts"
import { startsSecondProcess } from "../../src/model/broker/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { findMetadataChange } from "./metadata-change.ts"
import { registrationChange } from "./situations.ts"

/** Heartbeats were missing before this step. With `prompt`, the next one can begin a new session within it. */
const expiresSession = ({ action, choice }: Step, broker: number): boolean =>
  action === "ExpireSession" && (choice as { readonly broker: number }).broker === broker

/** Requests of a broker carry its epoch. If that changed while it runs, the controller would reject those on their way. */
export const registrationsLast = alwaysNext<KraftCluster>({
  name: "registrations-last",
  exercisedBy: registrationChange,
  says: "A running broker keeps its broker epoch, and is not fenced while the controller receives its heartbeats",
  cites: ["kraft.registration", "kraft.repeated-registration"],
  broken(state, next, step) {
    const was = state.metadataLog.versions.at(-1)?.metadata.brokers
    const is = next.metadataLog.versions.at(-1)?.metadata.brokers
    if (was === is || !was || !is) return null
    const brokers = state.brokers
    const later = next.brokers
    // A new controller can lack the record that unfenced a broker. In 4.0 it gives that broker a session without a heartbeat.
    const heard = findMetadataChange(state, next) === null ? [] : next.controller.sessions
    for (const id of Object.keys(was).map(Number)) {
      const before = was[id]
      const after = is[id]
      const runs =
        brokers[id]?.status === "up" && later[id]?.status === "up" && brokers[id].brokerEpoch === before?.epoch
      if (!runs || !before || !after) continue
      if (after.epoch !== before.epoch && !startsSecondProcess(step, id))
        return { broker: id, brokerEpoch: after.epoch, before: before.epoch }
      if (after.isFenced && !before.isFenced && heard.includes(id) && !expiresSession(step, id))
        return { broker: id, isFenced: true }
    }
    return null
  },
})
