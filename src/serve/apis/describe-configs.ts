import { addressText } from "../../wire/url.ts"
import { type Arrived, errorFields, findTopic, serves } from "../api.ts"
import { type Described, describeBroker, describeResource } from "../settings/describe.ts"
import { kindOf, mistakeInResource, type ResourceKind } from "../settings/resources.ts"
import type { Overrides } from "../settings.ts"

/** Enough for all topics. It bounds the response to a request that repeats a resource. */
const describedMax = 100_000

/** `includeDocumentation` is ignored. */
export const serveDescribeConfigs = serves("DescribeConfigs", [0, 4], ({ resources, includeSynonyms }, at) => {
  const areTypesKnown = resources.every(({ resourceType }) => kindOf(at, resourceType))
  let room = describedMax
  return {
    results: resources.map(({ configurationKeys, ...resource }) => {
      const kind = kindOf(at, resource.resourceType)
      const name = resource.resourceName
      if (!kind || !areTypesKnown)
        return { ...resource, ...errorFields(["INVALID_REQUEST", "a resource type is unknown"]) }
      const topic = kind === "topic" && findTopic(at, { name })
      const refused = mistakeInResource(at, kind, name) ?? (typeof topic === "string" ? ([topic] as const) : null)
      if (refused !== null) return { ...resource, ...errorFields(refused) }
      if (room <= 0) return { ...resource, ...errorFields(["POLICY_VIOLATION", "ask for fewer resources at a time"]) }
      const all = settingsOf(at, kind, name)
      room -= all.length
      const wanted = new Set(kind === "metrics" && at.server.plan.settings.release < 400 ? [] : configurationKeys)
      const configs = all.filter((one) => wanted.size === 0 || wanted.has(one.name))
      return { ...resource, configs: includeSynonyms ? configs : configs.map((one) => ({ ...one, synonyms: [] })) }
    }),
  }
})

function settingsOf(at: Arrived, kind: ResourceKind, name: string): readonly Described[] {
  const { settings } = at.server.plan
  if (kind === "logger") return []
  return kind === "broker"
    ? describeBroker(settings, name, identityOf(at))
    : describeResource(settings, kind, name, `${at.broker}`)
}

function identityOf({ broker, addresses }: Arrived): Overrides {
  const address = addresses.get(broker)
  const listener = `PLAINTEXT://${address && addressText(address)}`
  const id = `${broker}`
  return new Map(
    Object.entries({
      "node.id": id,
      "broker.id": id,
      "process.roles": "broker",
      listeners: listener,
      "advertised.listeners": listener,
    }),
  )
}
