import { type Api, apis } from "../../wire/kafka/messages.ts"
import {
  type ApiRequest,
  type BrokerRequestContext,
  defineApi,
  type ServedApi,
  type ServedErrorName,
  toErrorCode,
} from "../api.ts"
import { listFeatures } from "../releases.ts"

/**
 * The handler lists the APIs in `offered`. It reads that map at each request, because it is added to the map itself
 * afterwards.
 */
export const serveApiVersions = (offered: ReadonlyMap<Api, ServedApi>): ServedApi =>
  defineApi("ApiVersions", [0, 5], (request, context) => {
    const apiKeys = [...offered.values()].map(({ api, versions: [first, maxVersion] }) => ({
      apiKey: apis[api].key,
      // Old releases of librdkafka compress only if Produce 0 is listed (KAFKA-18659).
      minVersion: api === "Produce" ? 0 : first,
      maxVersion,
    }))
    const own = apiKeys.filter(({ apiKey }) => apiKey === apis.ApiVersions.key)
    if (own.some(({ maxVersion }) => context.version < 0 || context.version > maxVersion))
      return { errorCode: toErrorCode("UNSUPPORTED_VERSION"), apiKeys: own }
    const error = validateRequest(request, context)
    if (error !== null) return { errorCode: toErrorCode(error) }
    const features = listFeatures(context.server.plan)
    return {
      apiKeys: apiKeys.sort((a, b) => a.apiKey - b.apiKey),
      // Older clients refuse a range that begins at 0.
      supportedFeatures: features.filter(({ minVersion }) => context.version >= 4 || minVersion > 0),
      finalizedFeaturesEpoch: 1,
      finalizedFeatures: features
        .filter(({ level }) => level > 0)
        .map(({ name, level }) => ({ name, minVersionLevel: level, maxVersionLevel: level })),
    }
  })

const softwareName = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i

/** From version 5 on, a client may say which broker it means to reach. */
function validateRequest(
  request: ApiRequest<"ApiVersions">,
  { server, broker, version }: BrokerRequestContext,
): ServedErrorName | null {
  const { clientSoftwareName, clientSoftwareVersion, clusterId, nodeId } = request
  if (version >= 3 && !(softwareName.test(clientSoftwareName) && softwareName.test(clientSoftwareVersion)))
    return "INVALID_REQUEST"
  if ((clusterId === null) !== (nodeId === -1)) return "INVALID_REQUEST"
  return clusterId === null || (clusterId === server.clusterId && nodeId === broker) ? null : "REBOOTSTRAP_REQUIRED"
}
