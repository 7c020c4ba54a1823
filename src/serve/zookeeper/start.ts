import { checkOptions } from "../../support/validate.ts"
import type { Address } from "../../wire/dial.ts"
import { addressText } from "../../wire/url.ts"
import { runFaultCommand } from "../faults/commands.ts"
import { faultMethods, inject } from "../faults/target.ts"
import { Triggers } from "../faults/triggers.ts"
import { ensembleSchema } from "../options.ts"
import type { ListenerOptions } from "../types.ts"
import { refuse } from "../usage.ts"
import { Connection } from "./connection.ts"
import { ensembleTarget } from "./faults.ts"
import { Keeper } from "./keeper.ts"
import { settingsOf } from "./settings.ts"
import { ensembleStatus, storedNodes } from "./status.ts"
import type { EnsembleFaults, EnsembleListener, EnsembleOptions, ServedEnsemble } from "./types.ts"

/** If it fails, no port stays open. */
export async function serveEnsemble(options: EnsembleOptions): Promise<ServedEnsemble> {
  checkOptions(ensembleSchema, options)
  const { settings, ignored } = settingsOf(options)
  const keeper = new Keeper(options, settings)
  const target = ensembleTarget(keeper)
  const triggers = new Triggers(target)
  try {
    const { close: _, ...main } = await openListener(keeper, "main", options)
    const served: ServedEnsemble = {
      ...main,
      ...faultMethods<EnsembleFaults>(target),
      ignoredSettings: ignored,
      httpUrl: undefined,
      listen: (name) => openListener(keeper, name, {}),
      at: (trigger, act) => triggers.arm(trigger, act),
      watch: keeper.watchers.add,
      inject: (name, ...args) => inject(target, name, args),
      run: (command) => runFaultCommand(target, triggers, command),
      status: () => ({ ...ensembleStatus(keeper), triggers: triggers.statuses }),
      nodes: () => storedNodes(keeper),
      stopped: keeper.stopped,
      stop: keeper.stop,
    }
    if (options.http === undefined) return served
    const { serveHttp } = await import("../http.ts")
    const routes = { "GET /nodes": () => [200, served.nodes()] as const }
    return { ...served, httpUrl: await serveHttp(keeper, options, { served, routes, addresses: () => main.servers }) }
  } catch (error) {
    await keeper.stop()
    throw error
  }
}

async function openListener(keeper: Keeper, name: string, options: ListenerOptions): Promise<EnsembleListener> {
  if (keeper.listeners.has(name)) refuse(`there is already a listener called ${name}`)
  keeper.listeners.add(name)
  const addresses = new Map<number, Address>()
  const { close } = await keeper.bound.bindEach(keeper.driver.ids, options, addresses, (server, socket) =>
    new Connection(keeper, name, server, socket).open(),
  )
  const servers = [...addresses.values()].map(addressText)
  return {
    servers,
    connectString: servers.join(),
    url: `zookeeper://${servers.join()}`,
    close() {
      keeper.listeners.delete(name)
      return close()
    },
  }
}
