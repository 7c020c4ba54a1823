import { groupBy } from "../../support/collections.ts"
import { type AnswerOf, type Arrived, errorFields, forwarded, serves } from "../api.ts"
import type { Server } from "../server.ts"
import type { Kind } from "../settings/catalogue.ts"
import {
  type Change,
  isListChange,
  mistakeInChanges,
  mistakeInListChanges,
  operations,
  withChanges,
} from "../settings/changes.ts"
import { mistakeInBrokerOverrides, mistakeInOverrides } from "../settings/checks.ts"
import { kindOf, mistakeInResource, type Resource } from "../settings/resources.ts"
import { allBrokers, type Overrides } from "../settings.ts"
import { topicsAt } from "../topic-index.ts"
import { applySettings, overSettingsLimit, type Refused } from "../topics.ts"

interface Alteration extends Resource {
  readonly configs: readonly Change[]
  /** The settings that the request does not name are removed. */
  readonly replacesAll?: boolean
}

export const serveIncrementalAlterConfigs = serves(
  "IncrementalAlterConfigs",
  [0, 1],
  ({ resources, validateOnly }, at) => alterAll(at, resources, validateOnly),
)

export const serveAlterConfigs = serves("AlterConfigs", [0, 2], ({ resources, validateOnly }, at) => {
  const alterations = resources.map(({ configs, ...resource }) => ({
    ...resource,
    configs: configs.map((one) => ({ ...one, configOperation: operations.indexOf("set") })),
    replacesAll: true,
  }))
  return alterAll(at, alterations, validateOnly)
})

function alterAll(at: Arrived, alterations: readonly Alteration[], validateOnly: boolean): AnswerOf<"AlterConfigs"> {
  const keyOf = ({ resourceType, resourceName }: Resource): string => `${resourceType} ${resourceName}`
  const byResource = groupBy(alterations, keyOf)
  return {
    responses: alterations.map((one) => ({
      ...one,
      ...(byResource.get(keyOf(one))?.length === 1
        ? alter(at, one, validateOnly)
        : invalid("the request names the resource twice")),
    })),
  }
}

type Result = ReturnType<typeof errorFields>

const invalid = (why: string): Result => errorFields(["INVALID_REQUEST", why])

/** The broker checks the request and its own settings (ConfigAdminManager.preprocess). The controller checks the rest. */
function alter(at: Arrived, alteration: Alteration, validateOnly: boolean): Result {
  const { resourceType, resourceName: name, configs, replacesAll } = alteration
  const { server } = at
  const kind = kindOf(at, resourceType)
  const malformed = mistakeInChanges(configs)
  const { settings } = server.plan
  if (malformed !== undefined) return invalid(malformed)
  if (kind === undefined || (kind === "logger" && replacesAll)) return invalid(`${resourceType} is not a resource type`)
  const misnamed = mistakeInResource(at, kind, name)
  if (kind === "logger") return errorFields(misnamed ?? refusalOfLoggers(configs))
  if (kind === "broker" && misnamed) return errorFields(misnamed)
  const notList = mistakeInListChanges(settings, kind, configs)
  if (notList) return errorFields(notList)
  if (misnamed) return name === "" ? invalid("the name is empty") : errorFields(misnamed)
  const after = withChanges(settings.catalogue(kind), replacesAll ? new Map() : settings.overrides(kind, name), configs)
  const mistake = kind === "broker" && mistakeInBrokerOverrides(settings, name, after)
  if (mistake) return invalid(mistake)
  return forwarded(at, () => {
    const refused =
      kind === "broker" ? minIsrConflict(server, name, after, configs) : refusal(server, kind, name, after)
    return refused ?? (validateOnly ? null : store(server, kind, name, after))
  })
}

const refusalOfLoggers = ([first]: readonly Change[]): Refused | null =>
  first ? [isListChange(first) ? "INVALID_REQUEST" : "INVALID_CONFIG", "a served broker has no loggers"] : null

/** Eligible leader replicas need one `min.insync.replicas` for all brokers (KIP-966). */
function minIsrConflict(
  { plan }: Server,
  broker: string,
  after: Overrides,
  changes: readonly Change[],
): Refused | null {
  const name = "min.insync.replicas"
  const isAllowed = broker === allBrokers ? after.has(name) : changes.every((one) => one.name !== name)
  if (isAllowed || plan.rules.cluster.kraft.eligibleLeaderReplicas !== "on") return null
  return [
    "INVALID_CONFIG",
    `with eligible leader replicas, ${name} must be set for the cluster, and for no single broker`,
  ]
}

function refusal(server: Server, kind: Kind, resource: string, after: Overrides): Refused | null {
  const { settings } = server.plan
  // In a subscription, only a wrong pattern counts as an invalid setting.
  const malformed = kind === "metrics" && mistakeInOverrides(settings, kind, new Map([...after, ["match", ""]]))
  if (malformed) return ["INVALID_REQUEST", malformed]
  const mistake = mistakeInOverrides(settings, kind, after)
  if (mistake !== undefined) return ["INVALID_CONFIG", mistake]
  return kind === "topic" && !topicsAt(server).byName.get(resource) ? ["UNKNOWN_TOPIC_OR_PARTITION"] : null
}

function store(server: Server, kind: Kind, resource: string, after: Overrides): Refused | null {
  const { settings } = server.plan
  const before = settings.overrides(kind, resource)
  settings.replace(kind, resource, after)
  const inheriting = kind === "broker" ? topicsAt(server).byName.keys() : []
  const refused = overSettingsLimit(server) ?? applySettings(server, kind === "topic" ? [resource] : inheriting)
  if (refused !== null) settings.replace(kind, resource, before)
  return refused
}
