import { formatPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { createDocument } from "../../support/yaml/document.ts"
import { resolveCluster } from "./resolve-cluster.ts"
import { membersPath, type SharedDefault } from "./shared-defaults.ts"
import type { System } from "./system.ts"

/** The values that the keys of Kafka's settings get in the latest release if a user omits them. Editors and `list` show these. */
export function listRealDefaults(system: System): readonly SharedDefault[] {
  const { knownSettings = [], optionalPart } = system
  if (!knownSettings.some(({ combine }) => combine !== undefined)) return []
  const written = optionalPart === undefined ? {} : { [optionalPart.key]: {} }
  const { config, defaults } = resolveCluster(createDocument({ config: written }, system.name), system)
  const paths = [...knownSettings.flatMap(({ is }) => is ?? []), ...defaults.map((one) => formatPath(membersPath(one)))]
  const values = [...new Set(paths)].map((id) => ({ path: id.split("."), value: partAt(config, id.split(".")) }))
  return [...defaults, ...values.filter(({ value }) => value !== undefined)]
}
