// Starts a served Kafka cluster: builds the model, creates the first topics, opens the ports, and starts the timers.

import { checkOptions } from "../../src/support/validate.ts"
import { createControls } from "./controls.ts"
import type { HttpApi } from "./http.ts"
import type { ServedCluster } from "./library.ts"
import { ClusterListeners } from "./listeners.ts"
import { checkHttpOptions, clusterSchema } from "./options.ts"
import { addFirstTopics, createPlan, readClusterOption } from "./plan.ts"
import { BrokerPorts } from "./ports.ts"
import { ClusterServer } from "./server.ts"
import { startTimers } from "./timers.ts"
import type { ClusterOptions, RecordOptions } from "./types.ts"
import { refuse } from "./usage.ts"

/** A cluster, with the parts that only its own tests use. */
export interface StartedClusterServer {
  readonly cluster: ServedCluster
  readonly server: ClusterServer
  readonly ports: BrokerPorts
}

/** If it fails, no port stays open. */
export async function startServer(given: ClusterOptions): Promise<StartedClusterServer> {
  checkOptions(clusterSchema, given)
  checkHttpOptions(given)
  const { options, ignored } = await readClusterOption(given)
  const { ignoredSettings, ...plan } = await createPlan(options, ignored)
  const server = new ClusterServer(plan)
  addFirstTopics(server, options)
  const ports = new BrokerPorts(server)
  const listeners = new ClusterListeners(ports, server, options)
  const { stop, stopped } = server
  try {
    const { host, port, advertise, protocol, http } = options
    const { close: _, ...main } = await listeners.open("main", { host, port, advertise, protocol })
    for (const [name, wanted] of Object.entries(options.listeners ?? {})) await listeners.open(name, wanted)
    const cluster: Omit<ServedCluster, "httpUrl"> = {
      ...main,
      ...createControls(server, ports),
      listeners: listeners.byName,
      listen: (name, wanted) => listeners.open(name, wanted),
      ignoredSettings,
      stopped,
      stop,
    }
    const httpUrl =
      http === undefined
        ? undefined
        : await (await import("./http.ts")).serveHttp(server, options, clusterRoutes(cluster))
    startTimers(server)
    return { server, ports, cluster: { ...cluster, httpUrl } }
  } catch (error) {
    await stop()
    throw error
  }
}

/** What a cluster offers over HTTP. */
const clusterRoutes = (cluster: Omit<ServedCluster, "httpUrl">): HttpApi => ({
  served: cluster,
  addresses: () => Object.values(cluster.listeners).flatMap(({ brokers }) => brokers),
  routes: {
    "GET /ca.pem": () => {
      const ca = Object.values(cluster.listeners).find((one) => one.ca)?.ca
      return ca ? [200, ca] : [404, { error: "this cluster has no generated certificate. Start it with --tls" }]
    },
    "GET /records?topic=NAME": ({ topic = "", isolation, encoding }) => [
      200,
      cluster.records(topic, { isolation, encoding } as RecordOptions),
    ],
    "GET /offsets?group=NAME": ({ group }) => [
      200,
      cluster.committedOffsets(group ?? refuse("expected /offsets?group=NAME")),
    ],
  },
})
