import { type Api, apis } from "../../wire/kafka/messages.ts"
import { code, type ServedApi, serves } from "../api.ts"

/** It is served last, because it lists all others. */
export const serveApiVersions = (offered: ReadonlyMap<Api, ServedApi>): ServedApi =>
  serves("ApiVersions", [0, 4], (_request, { server, version }) => {
    const { transactions, cluster } = server.plan.rules
    const levels = Object.entries({
      "transaction.version": transactions.version === "KIP-890" ? 2 : 0,
      "group.version": Number(offered.has("ConsumerGroupHeartbeat")),
      "eligible.leader.replicas.version": Number(cluster.kraft.eligibleLeaderReplicas === "on"),
    }).filter(([, level]) => level > 0)
    const apiKeys = [...offered.values()].map(({ api, versions: [minVersion, maxVersion] }) => ({
      apiKey: apis[api].key,
      minVersion,
      maxVersion,
    }))
    if (version < 0 || version > 4) return { errorCode: code("UNSUPPORTED_VERSION"), apiKeys: apiKeys.slice(-1) }
    return {
      apiKeys: apiKeys.sort((a, b) => a.apiKey - b.apiKey),
      // Older clients refuse a range that begins at 0.
      supportedFeatures: version < 4 ? [] : levels.map(([name, maxVersion]) => ({ name, maxVersion })),
      finalizedFeaturesEpoch: 1,
      finalizedFeatures: levels.map(([name, level]) => ({ name, minVersionLevel: level, maxVersionLevel: level })),
    }
  })
