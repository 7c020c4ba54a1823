import { groupedBy } from "../../support/collections.ts"
import { type AnswerOf, type Arrived, errorFields, forwarded, type RequestOf, serves } from "../api.ts"
import type { Server } from "../server.ts"
import type { Kind, Setting } from "../settings/catalogue.ts"
import { mistakeInBrokerOverrides, mistakeInOverrides } from "../settings/checks.ts"
import { kindOf, mistakeInResource, type Resource } from "../settings/resources.ts"
import { allBrokers, type Overrides } from "../settings.ts"
import { applySettings, overSettingsLimit, type Refused, topicsAt } from "../topics.ts"

type Change = RequestOf<"IncrementalAlterConfigs">["resources"][number]["configs"][number]

interface Alteration extends Resource {
  readonly configs: readonly Change[]
  /** The settings that the request does not name are removed. */
  readonly replacesAll?: boolean
}

const operations = ["set", "delete", "append", "subtract"] as const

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
  const byResource = groupedBy(alterations, keyOf)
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

/** The broker checks the form of a request, and its own settings (ConfigAdminManager.preprocess). */
function alter(
  at: Arrived,
  { resourceType, resourceName, configs, replacesAll }: Alteration,
  validateOnly: boolean,
): Result {
  const [{ settings }, kind] = [at.server.plan, kindOf(at, resourceType)]
  if (new Set(configs.map(({ name }) => name)).size < configs.length)
    return invalid("the request names a setting twice")
  if (configs.some(({ configOperation, value }) => value === null && operations[configOperation] !== "delete"))
    return invalid("a value is null")
  if (configs.some(({ configOperation }) => !operations[configOperation])) return invalid("an operation is unknown")
  if (kind === undefined || (kind === "logger" && replacesAll)) return invalid(`${resourceType} is not a resource type`)
  const misnamed = mistakeInResource(at, kind, resourceName)
  if (kind === "logger")
    return errorFields(misnamed ?? (configs.length > 0 ? ["INVALID_CONFIG", "a served broker has no loggers"] : null))
  if (kind === "broker" && misnamed) return errorFields(misnamed)
  // Kafka's controller knows only the types of broker and topic settings.
  const after = changed(
    kind === "broker" || kind === "topic" ? settings.catalogue(kind) : new Map(),
    replacesAll ? new Map() : settings.overrides(kind, resourceName),
    configs,
  )
  if (typeof after === "string") return errorFields(["INVALID_CONFIG", after])
  if (misnamed) return resourceName === "" ? invalid("the name is empty") : errorFields(misnamed)
  const mistake = kind === "broker" && mistakeInBrokerOverrides(settings, resourceName, after)
  if (mistake) return invalid(mistake)
  return forwarded(at, () => {
    const refused =
      kind === "broker"
        ? minIsrConflict(at.server, resourceName, after, configs)
        : refusal(at.server, kind, resourceName, after)
    return refused ?? (validateOnly ? null : store(at.server, kind, resourceName, after))
  })
}

/** The overrides after some changes, or why they are not possible. A list without an override begins with Kafka's default. */
function changed(
  catalogue: ReadonlyMap<string, Setting>,
  before: Overrides,
  changes: readonly Change[],
): Overrides | string {
  const after = new Map(before)
  for (const { name, configOperation, value } of changes) {
    const [operation, setting] = [operations[configOperation], catalogue.get(name)]
    if (operation === "delete" || value === null) after.delete(name)
    else if (operation === "set") after.set(name, value)
    else if (setting?.type !== "list") return `${name} takes no append or subtract`
    else {
      const items = (before.get(name) ?? setting.fallback ?? "").split(",").filter(Boolean)
      const [known, given] = [new Set(items), new Set(value.split(","))]
      const added = [...given].filter((one) => !known.has(one))
      after.set(
        name,
        (operation === "append" ? [...items, ...added] : items.filter((one) => !given.delete(one))).join(),
      )
    }
  }
  return after
}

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
  const mistake = mistakeInOverrides(server.plan.settings, kind, after)
  if (mistake !== undefined)
    return [kind === "metrics" && !mistake.startsWith("match:") ? "INVALID_REQUEST" : "INVALID_CONFIG", mistake]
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
