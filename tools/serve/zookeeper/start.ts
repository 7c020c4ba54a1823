// Starts a served ZooKeeper ensemble, opens its ports, and returns the object with which a test controls it.

import { checkOptions } from "../../../src/support/validate.ts"
import type { Address } from "../../wire/dial.ts"
import { formatAddress } from "../../wire/url.ts"
import { runFaultCommand } from "../faults/commands.ts"
import { faultMethods, inject } from "../faults/target.ts"
import { FaultTriggers } from "../faults/triggers.ts"
import { checkHttpOptions, ensembleSchema } from "../options.ts"
import type { ListenerOptions } from "../types.ts"
import { refuse } from "../usage.ts"
import { EnsembleConnection } from "./connection.ts"
import { EnsembleHost } from "./ensemble.ts"
import { ensembleTarget } from "./faults.ts"
import { parseEnsembleSettings } from "./settings.ts"
import { ensembleStatus, storedNodes } from "./status.ts"
import type { EnsembleFaults, EnsembleListener, EnsembleOptions, ServedEnsemble } from "./types.ts"

/** If it fails, no port stays open. */
export async function serveEnsemble(options: EnsembleOptions): Promise<ServedEnsemble> {
  checkOptions(ensembleSchema, options)
  checkHttpOptions(options)
  const { settings, ignored } = parseEnsembleSettings(options)
  const ensemble = new EnsembleHost(options, settings)
  const target = ensembleTarget(ensemble)
  const triggers = new FaultTriggers(target)
  try {
    const { close: _, ...main } = await openListener(ensemble, "main", options)
    const served: ServedEnsemble = {
      ...main,
      ...faultMethods<EnsembleFaults>(target),
      ignoredSettings: ignored,
      httpUrl: undefined,
      listen: (name) => openListener(ensemble, name, {}),
      at: (trigger, act) => triggers.arm(trigger, act),
      watch: ensemble.watchers.add,
      checkContainers: () => ensemble.checkContainers(),
      watchContainers(watcher) {
        ensemble.containerWatchers.add(watcher)
        return () => void ensemble.containerWatchers.delete(watcher)
      },
      inject: (name, ...args) => inject(target, name, args),
      run: (command) => runFaultCommand(target, triggers, command),
      status: () => ({ ...ensembleStatus(ensemble), triggers: triggers.statuses }),
      nodes: () => storedNodes(ensemble),
      stopped: ensemble.stopped,
      stop: ensemble.stop,
    }
    if (options.http === undefined) return served
    const { serveHttp } = await import("../http.ts")
    const routes = { "GET /nodes": () => [200, served.nodes()] as const }
    return { ...served, httpUrl: await serveHttp(ensemble, options, { served, routes, addresses: () => main.servers }) }
  } catch (error) {
    await ensemble.stop()
    throw error
  }
}

async function openListener(ensemble: EnsembleHost, name: string, options: ListenerOptions): Promise<EnsembleListener> {
  if (ensemble.listeners.has(name)) refuse(`there is already a listener called ${name}`)
  ensemble.listeners.add(name)
  const addresses = new Map<number, Address>()
  const { close } = await ensemble.bound.bindEach(ensemble.driver.ids, options, addresses, (server, socket) =>
    new EnsembleConnection(ensemble, name, server, socket).open(),
  )
  const servers = [...addresses.values()].map(formatAddress)
  return {
    servers,
    connectString: servers.join(),
    url: `zookeeper://${servers.join()}`,
    close() {
      ensemble.listeners.delete(name)
      return close()
    },
  }
}
