import { type ApiDefinitions, array, bytes, int16, int32, int64, string, structs } from "../fields.ts"
import { error, text } from "./common.ts"

/** The first requests on a connection. */
export const handshakeApis = {
  ApiVersions: {
    key: 18,
    versions: [0, 5],
    flexibleSince: 3,
    request: {
      clientSoftwareName: string.since(3),
      clientSoftwareVersion: string.since(3),
      clusterId: text.since(5),
      nodeId: int32.since(5).or(-1),
    },
    response: {
      errorCode: int16,
      apiKeys: structs({ apiKey: int16, minVersion: int16, maxVersion: int16 }),
      throttleTimeMs: int32.since(1),
      supportedFeatures: structs({ name: string, minVersion: int16, maxVersion: int16 }).since(3).tagged(0),
      finalizedFeaturesEpoch: int64.since(3).or(-1).tagged(1),
      finalizedFeatures: structs({ name: string, maxVersionLevel: int16, minVersionLevel: int16 }).since(3).tagged(2),
    },
  },
  SaslHandshake: {
    key: 17,
    versions: [0, 1],
    flexibleSince: Number.POSITIVE_INFINITY,
    request: { mechanism: string },
    response: { errorCode: int16, mechanisms: array(string) },
  },
  SaslAuthenticate: {
    key: 36,
    versions: [0, 2],
    flexibleSince: 2,
    request: { authBytes: bytes },
    response: { ...error, authBytes: bytes, sessionLifetimeMs: int64.since(1) },
  },
} as const satisfies ApiDefinitions
