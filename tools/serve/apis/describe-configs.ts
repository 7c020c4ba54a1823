import { formatAddress } from "../../wire/url.ts"
import { type BrokerRequestContext, defineApi, errorFields, findTopic } from "../api.ts"
import { type DescribedSetting, describeBroker, describeResource } from "../settings/describe.ts"
import { type ConfigResourceKind, kindOf, validateResource } from "../settings/resources.ts"
import type { SettingOverrides } from "../settings.ts"

/** Enough for all topics. It bounds the response to a request that repeats a resource. */
const describedMax = 100_000

/** `includeDocumentation` is ignored. */
export const serveDescribeConfigs = defineApi("DescribeConfigs", [0, 4], ({ resources, includeSynonyms }, context) => {
  const areTypesKnown = resources.every(({ resourceType }) => kindOf(context, resourceType))
  let room = describedMax
  return {
    results: resources.map(({ configurationKeys, ...resource }) => {
      const kind = kindOf(context, resource.resourceType)
      const name = resource.resourceName
      if (!kind || !areTypesKnown)
        return { ...resource, ...errorFields(["INVALID_REQUEST", "a resource type is unknown"]) }
      const topic = kind === "topic" && findTopic(context, { name })
      const refused = validateResource(context, kind, name) ?? (typeof topic === "string" ? ([topic] as const) : null)
      if (refused !== null) return { ...resource, ...errorFields(refused) }
      if (room <= 0) return { ...resource, ...errorFields(["POLICY_VIOLATION", "ask for fewer resources at a time"]) }
      const all = describeSettings(context, kind, name)
      room -= all.length
      // An empty set selects all settings. Before 4.0, the requested keys are ignored for a metrics subscription.
      const wanted = new Set(kind === "metrics" && context.server.plan.settings.release < 400 ? [] : configurationKeys)
      const configs = all.filter((one) => wanted.size === 0 || wanted.has(one.name))
      return { ...resource, configs: includeSynonyms ? configs : configs.map((one) => ({ ...one, synonyms: [] })) }
    }),
  }
})

function describeSettings(
  context: BrokerRequestContext,
  kind: ConfigResourceKind,
  name: string,
): readonly DescribedSetting[] {
  const { settings } = context.server.plan
  if (kind === "logger") return []
  return kind === "broker"
    ? describeBroker(settings, name, identityOf(context))
    : describeResource(settings, kind, name, `${context.broker}`)
}

function identityOf({ broker, addresses }: BrokerRequestContext): SettingOverrides {
  const address = addresses.get(broker)
  const listener = `PLAINTEXT://${address && formatAddress(address)}`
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
