import { addressText } from "../../wire/url.ts"
import { type Arrived, errorFields, findTopic, serves } from "../api.ts"
import { type Described, describeBroker, describeResource } from "../settings/describe.ts"
import { kindOf, mistakeInResource, type ResourceKind } from "../settings/resources.ts"
import type { Overrides } from "../settings.ts"

/** `includeDocumentation` is ignored. */
export const serveDescribeConfigs = serves("DescribeConfigs", [0, 4], ({ resources, includeSynonyms }, at) => {
  const areTypesKnown = resources.every(({ resourceType }) => kindOf(at, resourceType))
  return {
    results: resources.map(({ configurationKeys, ...resource }) => {
      const [kind, name] = [kindOf(at, resource.resourceType), resource.resourceName]
      if (!kind || !areTypesKnown)
        return { ...resource, ...errorFields(["INVALID_REQUEST", "a resource type is unknown"]) }
      const topic = kind === "topic" && findTopic(at, { name })
      const refused = mistakeInResource(at, kind, name) ?? (typeof topic === "string" ? ([topic] as const) : null)
      if (refused !== null) return { ...resource, ...errorFields(refused) }
      const wanted = new Set(configurationKeys)
      const configs = settingsOf(at, kind, name).filter((one) => wanted.size === 0 || wanted.has(one.name))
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
