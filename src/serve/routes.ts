import type { HttpApi } from "./http.ts"
import type { ServedCluster } from "./library.ts"
import type { RecordOptions } from "./types.ts"
import { refuse } from "./usage.ts"

/** What a cluster offers over HTTP. */
export const clusterRoutes = (cluster: Omit<ServedCluster, "httpUrl">): HttpApi => ({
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
