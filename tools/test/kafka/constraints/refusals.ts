// Recognises the errors in a response that come from a missing ACL or from a setting, and names that cause.

import { printable } from "../../../strict/core/text.ts"
import { errorName } from "../../../wire/kafka/errors.ts"
import type { Api } from "../../../wire/kafka/messages.ts"
import { ownPrefix } from "../../options.ts"

export interface KafkaResponseError {
  readonly error: string
  readonly message?: unknown
}

/** The errors at any depth of a response. */
export function collectErrors(value: unknown): readonly KafkaResponseError[] {
  if (typeof value !== "object" || value === null || Buffer.isBuffer(value)) return []
  const { errorCode, partitionErrorCode, errorMessage } = value as Record<string, unknown>
  const code = Number(errorCode ?? partitionErrorCode ?? 0)
  const inner = Object.values(value).flatMap(collectErrors)
  return code === 0 ? inner : [{ error: errorName(code), message: errorMessage }, ...inner]
}

/** The operation that `KafkaApis` authorizes, where it is not Describe. */
const onTopics: { readonly [api in Api]?: string } = {
  CreateTopics: "Create",
  DeleteTopics: "Delete",
  DeleteRecords: "Delete",
  CreatePartitions: "Alter",
  Produce: "Write",
  AddPartitionsToTxn: "Write",
  Fetch: "Read",
  OffsetCommit: "Read",
  TxnOffsetCommit: "Read",
}

export const describeMissingPermission = (right: string, resources: string): string =>
  `the user lacks the permission ${right} on the ${resources} ${ownPrefix}*`

const ownNames = new RegExp(`${ownPrefix}[\\w-]+`, "g")

/** The right or the setting behind an error that nothing else causes. */
export function findConfiguredCause(api: Api, { error, message }: KafkaResponseError): string | undefined {
  switch (error) {
    case "TOPIC_AUTHORIZATION_FAILED":
      return describeMissingPermission(onTopics[api] ?? "Describe", "topics")
    case "GROUP_AUTHORIZATION_FAILED":
      return describeMissingPermission(api === "DeleteGroups" ? "Delete" : "Read", "groups")
    case "TRANSACTIONAL_ID_AUTHORIZATION_FAILED":
      return describeMissingPermission("Write", "transactional ids")
    case "CLUSTER_AUTHORIZATION_FAILED":
      return `the user lacks the permission ${api === "InitProducerId" ? "IdempotentWrite" : `for ${api}`} on the cluster`
    case "POLICY_VIOLATION":
      return printable(`a policy rejects ${api}: ${String(message ?? error).replaceAll(ownNames, `${ownPrefix}…`)}`)
    case "TOPIC_DELETION_DISABLED":
      return "delete.topic.enable=false"
    default:
      return undefined
  }
}
