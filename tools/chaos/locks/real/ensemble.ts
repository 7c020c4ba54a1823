import { cached } from "../../../../src/support/collections.ts"
import type { Undo } from "../../../serve/index.ts"
import type { Address } from "../../../wire/dial.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { RealServers } from "../../types.ts"
import type { ChaosEnsemble } from "../ensemble/interface.ts"
import type { TrafficObserver } from "./connection.ts"
import { HealthMonitor } from "./health.ts"
import { InstanceProxy } from "./proxy.ts"
import { launchServers } from "./servers.ts"
import { RealSessions } from "./sessions.ts"
import { containerCheckMs } from "./settings.ts"
import { TransactionLogs } from "./transaction-logs.ts"

function subscribe<Watcher>(watchers: Set<Watcher>, watcher: Watcher): Undo {
  watchers.add(watcher)
  return () => watchers.delete(watcher)
}

function describeAddresses(addresses: readonly Address[]): Pick<ChaosEnsemble, "servers" | "connectString"> {
  const servers = addresses.map(({ host, port }) => `${host}:${port}`)
  return { servers, connectString: servers.join(",") }
}

/** Starts the real ensemble of one run. */
export async function startRealEnsemble(chosen: RealServers, context: ChaosRunContext): Promise<ChaosEnsemble> {
  const { clock, fail } = context
  const servers = await launchServers(chosen, context)
  const health = new HealthMonitor(servers, context)
  await health.untilServing()

  const requestWatchers = new Set<TrafficObserver["announce"]>()
  const containerWatchers = new Set<Parameters<ChaosEnsemble["watchContainers"]>[0]>()
  const intervalMs = Number(chosen.settings["znode.container.checkIntervalMs"])
  const sessions = new RealSessions(new TransactionLogs(servers.dataFolders), (path) => {
    // A watcher reads the sessions too, so the current read must end first.
    for (const watcher of containerWatchers) queueMicrotask(() => watcher({ path, intervalMs, isEarly: false }))
  })
  const observer: TrafficObserver = {
    clock,
    attach: (connection) => sessions.attach(connection),
    announce(request, moment) {
      try {
        for (const watcher of requestWatchers) watcher(request, moment)
      } catch (error) {
        fail(error)
      }
    },
  }
  const proxies = new Map<string, InstanceProxy>()
  const findProxy = (instance: string): InstanceProxy =>
    cached(proxies, instance, () => new InstanceProxy(instance, observer))

  return {
    ...describeAddresses(servers.addresses),
    async listen(instance) {
      const proxy = findProxy(instance)
      return { ...describeAddresses(await proxy.open(servers.addresses)), close: () => proxy.close() }
    },
    watch: (watcher) => subscribe(requestWatchers, watcher),
    watchContainers: (watcher) => subscribe(containerWatchers, watcher),
    // A real leader checks for empty containers on its own, by default every `containerCheckMs`. So this only waits.
    checkContainers: () => clock.sleep(2 * containerCheckMs),
    roles: () => health.roles,
    untilServing: () => health.untilServing(),
    sessions: () => sessions.read(),
    findDeleter: (path) => sessions.findDeleter(path),
    crash: servers.crash,
    isolate: servers.isolate,
    breakLinks: servers.breakLinks,
    silence: (instance) => findProxy(instance).silence(),
    disconnect: (instance) => findProxy(instance).disconnect(),
    async stop() {
      await Promise.all([...proxies.values()].map((proxy) => proxy.close()))
    },
  }
}
