import { type Arrived, code, liveBrokers, serves } from "../api.ts"
import { type ResourceKind, resourceTypes } from "../settings/resources.ts"
import { topicsAt } from "../topic-index.ts"

/** Version 0 lists only the subscriptions to client metrics. */
export const serveListConfigResources = serves("ListConfigResources", [0, 1], ({ resourceTypes: asked }, at) => {
  if (asked.some((type) => !resourceTypes.has(type))) return { errorCode: code("UNSUPPORTED_VERSION") }
  return {
    configResources: [...resourceTypes]
      .filter(([type, { kind }]) =>
        at.version === 0 ? kind === "metrics" : asked.length === 0 || asked.includes(type),
      )
      .flatMap(([resourceType, { kind }]) => namesOf(at, kind).map((resourceName) => ({ resourceType, resourceName }))),
  }
})

function namesOf(at: Arrived, kind: ResourceKind): readonly string[] {
  if (kind === "topic") return [...topicsAt(at.server, at.broker).byName.keys()]
  if (kind === "broker" || kind === "logger") return liveBrokers(at).map(({ nodeId }) => `${nodeId}`)
  return at.server.plan.settings.resources(kind)
}
