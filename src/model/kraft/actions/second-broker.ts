import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/index.ts"
import { isServing } from "../../broker/liveness.ts"
import { replaceProcess } from "../../broker/replaced-process.ts"
import { processesWithKraft } from "../brokers/processes.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { isLockedOut, register } from "./registration.ts"

/**
 * A second process starts with the id of a running broker. The controller rejects it while the first process has a session. A
 * rejected start is a step too, which only spends the budget. After an accepted one, the first process keeps serving its
 * clients.
 */
export const startSecondBroker = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, { readonly broker: BrokerId }>("StartSecondBroker", {
    kind: "fault",
    spends: "secondBrokers",
    cites: ["kraft.registration", "kraft.replaced-broker"],
    choices: kraft.kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) => isServing(state, broker),
    effect(draft, { broker }) {
      if (draft.controller.sessions.includes(broker) || isLockedOut(kraft, draft, broker)) return
      replaceProcess(kraft.kafka, draft, broker, processesWithKraft(kraft))
      register(kraft, draft, broker)
      draft.controller.sessions.push(broker)
    },
  })
