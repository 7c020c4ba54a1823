import { errorFields, type ServedApi, serves } from "../api.ts"

const notLoggingIn = errorFields(["ILLEGAL_SASL_STATE", "this connection expects no SASL request"])
const noAuthorizer = errorFields(["SECURITY_DISABLED", "a served cluster has no authorizer"])
const noKip848 = errorFields(["UNSUPPORTED_VERSION"])

/** Kafka lists these APIs even where they are off. A connection that is logging in does not get this far. */
export const disabledApis: readonly ServedApi[] = [
  serves("SaslHandshake", [0, 1], () => notLoggingIn),
  serves("SaslAuthenticate", [0, 2], () => notLoggingIn),
  serves("DescribeAcls", [0, 3], () => noAuthorizer),
  serves("CreateAcls", [0, 3], ({ creations }) => ({ results: creations.map(() => noAuthorizer) })),
  serves("DeleteAcls", [0, 3], ({ filters }) => ({ filterResults: filters.map(() => noAuthorizer) })),
]

/** Kafka 3.7 to 3.9 list the APIs of KIP-848, which was a preview and off by default. */
export const previewApis: readonly ServedApi[] = [
  serves("ConsumerGroupHeartbeat", [0, 0], () => noKip848),
  serves("ConsumerGroupDescribe", [0, 0], ({ groupIds }) => ({
    groups: groupIds.map((groupId) => ({ groupId, ...noKip848 })),
  })),
]
