import type { SettingScope } from "../../../src/deployment/kafka-settings/catalogue.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { type ApiResponse, type BrokerRequestContext, defineApi, errorFields, forwardToController } from "../api.ts"
import type { ClusterServer } from "../server.ts"
import {
  applyChanges,
  type ConfigAlteration,
  isListChange,
  operations,
  validateChanges,
  validateListChanges,
} from "../settings/changes.ts"
import { validateBrokerOverrides, validateOverrides } from "../settings/checks.ts"
import { type ConfigResource, kindOf, validateResource } from "../settings/resources.ts"
import { allBrokers, type SettingOverrides } from "../settings.ts"
import { topicsAt } from "../topic-index.ts"
import { type ApiError, applySettings, checkSettingsLimit } from "../topics.ts"

interface Alteration extends ConfigResource {
  readonly configs: readonly ConfigAlteration[]
  /** The settings that the request does not name are removed. */
  readonly replacesAll?: boolean
}

export const serveIncrementalAlterConfigs = defineApi(
  "IncrementalAlterConfigs",
  [0, 1],
  ({ resources, validateOnly }, context) => alterAll(context, resources, validateOnly),
)

export const serveAlterConfigs = defineApi("AlterConfigs", [0, 2], ({ resources, validateOnly }, context) => {
  const alterations = resources.map(({ configs, ...resource }) => ({
    ...resource,
    configs: configs.map((one) => ({ ...one, configOperation: operations.indexOf("set") })),
    replacesAll: true,
  }))
  return alterAll(context, alterations, validateOnly)
})

function alterAll(
  context: BrokerRequestContext,
  alterations: readonly Alteration[],
  validateOnly: boolean,
): ApiResponse<"AlterConfigs"> {
  const keyOf = ({ resourceType, resourceName }: ConfigResource): string => `${resourceType} ${resourceName}`
  const byResource = groupBy(alterations, keyOf)
  return {
    responses: alterations.map((one) => ({
      ...one,
      ...(byResource.get(keyOf(one))?.length === 1
        ? alter(context, one, validateOnly)
        : invalid("the request names the resource twice")),
    })),
  }
}

type Result = ReturnType<typeof errorFields>

const invalid = (why: string): Result => errorFields(["INVALID_REQUEST", why])

/**
 * The broker checks the request and its own settings (ConfigAdminManager.preprocess). The controller checks the rest.
 */
function alter(context: BrokerRequestContext, alteration: Alteration, validateOnly: boolean): Result {
  const { resourceType, resourceName: name, configs, replacesAll } = alteration
  const { server } = context
  const kind = kindOf(context, resourceType)
  const malformed = validateChanges(configs)
  const { settings } = server.plan
  if (malformed !== undefined) return invalid(malformed)
  if (kind === undefined || (kind === "logger" && replacesAll)) return invalid(`${resourceType} is not a resource type`)
  const misnamed = validateResource(context, kind, name)
  if (kind === "logger") return errorFields(misnamed ?? rejectLoggerChanges(configs))
  if (kind === "broker" && misnamed) return errorFields(misnamed)
  const notList = validateListChanges(settings, kind, configs)
  if (notList) return errorFields(notList)
  if (misnamed) return name === "" ? invalid("the name is empty") : errorFields(misnamed)
  const after = applyChanges(
    settings.catalogue(kind),
    replacesAll ? new Map() : settings.overrides(kind, name),
    configs,
  )
  const problem = kind === "broker" && validateBrokerOverrides(settings, name, after)
  if (problem) return invalid(problem)
  return forwardToController(context, () => {
    const refused =
      kind === "broker"
        ? minIsrConflict(server, name, after, configs)
        : validateResourceOverrides(server, kind, name, after)
    return refused ?? (validateOnly ? null : store(server, kind, name, after))
  })
}

const rejectLoggerChanges = ([first]: readonly ConfigAlteration[]): ApiError | null =>
  first ? [isListChange(first) ? "INVALID_REQUEST" : "INVALID_CONFIG", "a served broker has no loggers"] : null

/** Eligible leader replicas need one `min.insync.replicas` for all brokers (KIP-966). */
function minIsrConflict(
  { plan }: ClusterServer,
  broker: string,
  after: SettingOverrides,
  changes: readonly ConfigAlteration[],
): ApiError | null {
  const name = "min.insync.replicas"
  const isAllowed = broker === allBrokers ? after.has(name) : changes.every((one) => one.name !== name)
  if (isAllowed || plan.rules.cluster.kraft.eligibleLeaderReplicas !== "on") return null
  return [
    "INVALID_CONFIG",
    `with eligible leader replicas, ${name} must be set for the cluster, and for no single broker`,
  ]
}

function validateResourceOverrides(
  server: ClusterServer,
  kind: SettingScope,
  resource: string,
  after: SettingOverrides,
): ApiError | null {
  const { settings } = server.plan
  // In a metrics subscription, only a wrong `match` pattern is INVALID_CONFIG. So the other settings are checked first,
  // with an empty pattern, and their problems are INVALID_REQUEST.
  const malformed = kind === "metrics" && validateOverrides(settings, kind, new Map([...after, ["match", ""]]))
  if (malformed) return ["INVALID_REQUEST", malformed]
  const problem = validateOverrides(settings, kind, after)
  if (problem !== undefined) return ["INVALID_CONFIG", problem]
  return kind === "topic" && !topicsAt(server).byName.get(resource) ? ["UNKNOWN_TOPIC_OR_PARTITION"] : null
}

/**
 * Stores the settings, and passes those of the affected topics to the model. If that fails, it restores the old ones.
 */
function store(server: ClusterServer, kind: SettingScope, resource: string, after: SettingOverrides): ApiError | null {
  const { settings } = server.plan
  const before = settings.overrides(kind, resource)
  settings.replace(kind, resource, after)
  const inheriting = kind === "broker" ? topicsAt(server).byName.keys() : []
  const refused = checkSettingsLimit(server) ?? applySettings(server, kind === "topic" ? [resource] : inheriting)
  if (refused !== null) settings.replace(kind, resource, before)
  return refused
}
