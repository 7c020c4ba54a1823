import { startEnsemble } from "../../../serve/index.ts"
import type { LockSetup } from "../resolved.ts"
import type { ChaosEnsemble } from "./interface.ts"
import { chooseSettings } from "./settings.ts"

/** Starts the in-memory ensemble of one run. */
export async function startServedEnsemble(setup: LockSetup): Promise<ChaosEnsemble> {
  const served = await startEnsemble({ servers: setup.zookeeper, set: chooseSettings(setup) })
  return {
    ...served,
    roles: () => Object.values(served.status().servers),
    sessions: () => served.status().sessions,
    crash: (server) => served.inject("crash", server),
    isolate: (server) => served.inject("isolate", server),
    silence: (instance) => served.inject("silence", instance),
  }
}
