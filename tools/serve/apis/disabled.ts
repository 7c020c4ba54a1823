import { defineApi, errorFields, type ServedApi } from "../api.ts"

const notLoggingIn = errorFields(["ILLEGAL_SASL_STATE", "this connection expects no SASL request"])
const noAuthorizer = errorFields(["SECURITY_DISABLED", "a served cluster has no authorizer"])
const noKip848 = errorFields(["UNSUPPORTED_VERSION"])

/** Kafka lists these APIs even where they are off. A connection that is logging in does not get this far. */
export const disabledApis: readonly ServedApi[] = [
  defineApi("SaslHandshake", [0, 1], () => notLoggingIn),
  defineApi("SaslAuthenticate", [0, 2], () => notLoggingIn),
  defineApi("DescribeAcls", [0, 3], () => noAuthorizer),
  defineApi("CreateAcls", [0, 3], ({ creations }) => ({ results: creations.map(() => noAuthorizer) })),
  defineApi("DeleteAcls", [0, 3], ({ filters }) => ({ filterResults: filters.map(() => noAuthorizer) })),
]

/** Kafka 3.7 to 3.9 list the APIs of KIP-848, which was a preview and off by default. */
export const previewApis: readonly ServedApi[] = [
  defineApi("ConsumerGroupHeartbeat", [0, 0], () => noKip848),
  defineApi("ConsumerGroupDescribe", [0, 0], ({ groupIds }) => ({
    groups: groupIds.map((groupId) => ({ groupId, ...noKip848 })),
  })),
]
