// The types of resources that have settings, such as topics and brokers, and the checks of their names.

import type { SettingScope } from "../../../src/deployment/kafka-settings/catalogue.ts"
import type { BrokerRequestContext } from "../api.ts"
import type { MinorReleaseNumber } from "../releases.ts"
import { allBrokers } from "../settings.ts"
import { type ApiError, validateTopicName } from "../topics.ts"

/** How a request names what has settings. */
export interface ConfigResource {
  readonly resourceType: number
  readonly resourceName: string
}

export type ConfigResourceKind = SettingScope | "logger"

/** Kafka's `ConfigResource.Type`, and the release that added each. */
export const resourceTypes: ReadonlyMap<
  number,
  { readonly kind: ConfigResourceKind; readonly since?: MinorReleaseNumber }
> = new Map([
  [32, { kind: "group", since: 400 }],
  [16, { kind: "metrics", since: 307 }],
  [8, { kind: "logger" }],
  [4, { kind: "broker" }],
  [2, { kind: "topic" }],
])

/** Undefined if the cluster's release has no such type. */
export function kindOf({ server }: BrokerRequestContext, resourceType: number): ConfigResourceKind | undefined {
  const { kind, since = 0 } = resourceTypes.get(resourceType) ?? {}
  return server.plan.settings.release >= since ? kind : undefined
}

/** A broker responds only about itself. */
export function validateResource(
  { broker }: BrokerRequestContext,
  kind: ConfigResourceKind,
  name: string,
): ApiError | null {
  if (kind === "topic") return validateTopicName(name)
  if (kind === "group" || kind === "metrics") return name === "" ? ["INVALID_REQUEST", "the name is empty"] : null
  if (name === `${broker}` || (kind === "broker" && name === allBrokers)) return null
  return ["INVALID_REQUEST", `this is broker ${broker}, not ${name}`]
}
