import { randomUUID } from "node:crypto"
import { aclCodes } from "./apis/rights.ts"
import type { KafkaConnection } from "./connection.ts"
import { errorName } from "./errors.ts"

export interface TopicVisibility {
  readonly hasAuthorizer: boolean
  /** Why the list of all topics may lack some, and the right that would show them. Absent if the list is whole. */
  readonly gap?: string
}

const describeAll = "Describe on all topics and on the cluster"

/**
 * Kafka silently leaves out of a list each topic that the user may not describe. But it rejects a request that names such a topic,
 * even one that does not exist. So this asks for a name that no ACL has, and for one name of each ACL.
 */
export async function checkTopicVisibility(connection: KafkaConnection): Promise<TopicVisibility> {
  const unused = randomUUID()
  const isRestricted = (await findDeniedTopics(connection, [unused])).length > 0
  if (isRestricted)
    return {
      hasAuthorizer: true,
      gap: `Kafka hides the topics that this user may not describe. It needs ${describeAll}`,
    }
  const response = await connection.call("DescribeAcls", { resourceTypeFilter: aclCodes.resources.topic })
  if (typeof response === "string") return { hasAuthorizer: false }
  if (errorName(response.errorCode) === "CLUSTER_AUTHORIZATION_FAILED")
    return {
      hasAuthorizer: true,
      gap: `this user may not read the ACLs, which may hide topics. It needs ${describeAll}`,
    }
  // For a prefixed ACL, a random suffix gives a name that its prefix matches.
  const names = response.resources
    .filter(({ resourceName }) => resourceName !== "*")
    .map(({ resourceName, patternType }) => resourceName + (patternType === aclCodes.patterns.prefixed ? unused : ""))
  const [denied] = await findDeniedTopics(connection, names)
  if (denied === undefined) return { hasAuthorizer: response.errorCode === 0 }
  return {
    hasAuthorizer: true,
    gap: `an ACL hides ${denied.replace(unused, "*")} from this user. It needs ${describeAll}`,
  }
}

/** The topics that the user may not describe. A version of Metadata below 4 could create them, so it is not asked. */
export async function findDeniedTopics(
  connection: KafkaConnection,
  names: readonly string[],
): Promise<readonly string[]> {
  // Some servers write later versions than 8 wrongly.
  const version = connection.versionOf("Metadata", 8) ?? connection.versionOf("Metadata") ?? 0
  if (names.length === 0 || version < 4 || connection.versionOf("DescribeAcls") === undefined) return []
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false }
  const response = await connection.call("Metadata", request, { version })
  return (typeof response === "string" ? [] : response.topics)
    .filter(({ errorCode }) => errorName(errorCode) === "TOPIC_AUTHORIZATION_FAILED")
    .map(({ name }) => name)
}
