import { type ApiDefinitions, bool, float64, int8, int32, string, structs } from "../fields.ts"
import { error, text } from "./common.ts"

const acl = { principal: string, host: string, operation: int8, permissionType: int8 }
const entity = structs({ entityType: string, entityName: text })

/** The numbers of Kafka's `ResourceType`, `PatternType`, `AclOperation` and `AclPermissionType`. */
export const aclCodes = {
  any: 1,
  resources: { topic: 2, group: 3, cluster: 4, transactionalId: 5 },
  patterns: { literal: 3, prefixed: 4 },
  operations: { All: 2, Read: 3, Write: 4, Create: 5, Delete: 6, Alter: 7, Describe: 8, DescribeConfigs: 10 },
  permissions: { deny: 2, allow: 3 },
} as const

const aclFilter = {
  resourceTypeFilter: int8.or(aclCodes.any),
  resourceNameFilter: text,
  patternTypeFilter: int8.since(1).or(aclCodes.any),
  principalFilter: text,
  hostFilter: text,
  operation: int8.or(aclCodes.any),
  permissionType: int8.or(aclCodes.any),
}
const aclResource = { resourceType: int8, resourceName: string, patternType: int8.since(1) }

/** Requests about ACLs and quotas. */
export const rightsApis = {
  DescribeAcls: {
    key: 29,
    versions: [0, 3],
    flexibleSince: 2,
    request: aclFilter,
    response: {
      throttleTimeMs: int32,
      ...error,
      resources: structs({ ...aclResource, acls: structs(acl) }),
    },
  },
  CreateAcls: {
    key: 30,
    versions: [0, 3],
    flexibleSince: 2,
    request: {
      creations: structs({ resourceType: int8, resourceName: string, resourcePatternType: int8.since(1), ...acl }),
    },
    response: { throttleTimeMs: int32, results: structs(error) },
  },
  DeleteAcls: {
    key: 31,
    versions: [0, 3],
    flexibleSince: 2,
    request: { filters: structs(aclFilter) },
    response: {
      throttleTimeMs: int32,
      filterResults: structs({ ...error, matchingAcls: structs({ ...error, ...aclResource, ...acl }) }),
    },
  },
  DescribeClientQuotas: {
    key: 48,
    versions: [0, 1],
    flexibleSince: 1,
    request: { components: structs({ entityType: string, matchType: int8, match: text }), strict: bool },
    response: {
      throttleTimeMs: int32,
      ...error,
      entries: structs({ entity, values: structs({ key: string, value: float64 }) }).nullable(),
    },
  },
  AlterClientQuotas: {
    key: 49,
    versions: [0, 1],
    flexibleSince: 1,
    request: {
      entries: structs({ entity, ops: structs({ key: string, value: float64, remove: bool }) }),
      validateOnly: bool,
    },
    response: { throttleTimeMs: int32, entries: structs({ ...error, entity }) },
  },
} as const satisfies ApiDefinitions
