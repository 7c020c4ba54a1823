import { type BrokerRequestContext, defineApi, liveBrokers, toErrorCode } from "../api.ts"
import { type ConfigResourceKind, resourceTypes } from "../settings/resources.ts"
import { topicsAt } from "../topic-index.ts"

/** Version 0 lists only the subscriptions to client metrics. */
export const serveListConfigResources = defineApi(
  "ListConfigResources",
  [0, 1],
  ({ resourceTypes: asked }, context) => {
    if (asked.some((type) => !resourceTypes.has(type))) return { errorCode: toErrorCode("UNSUPPORTED_VERSION") }
    return {
      configResources: [...resourceTypes]
        .filter(([type, { kind }]) =>
          context.version === 0 ? kind === "metrics" : asked.length === 0 || asked.includes(type),
        )
        .flatMap(([resourceType, { kind }]) =>
          namesOf(context, kind).map((resourceName) => ({ resourceType, resourceName })),
        ),
    }
  },
)

function namesOf(context: BrokerRequestContext, kind: ConfigResourceKind): readonly string[] {
  if (kind === "topic") return [...topicsAt(context.server, context.broker).byName.keys()]
  if (kind === "broker" || kind === "logger") return liveBrokers(context).map(({ nodeId }) => `${nodeId}`)
  return context.server.plan.settings.resources(kind)
}
