import { serves } from "../api.ts"
import { alterResource } from "../configs.ts"

export const serveAlterConfigs = serves("AlterConfigs", [0, 2], ({ resources, validateOnly }, at) => ({
  responses: resources.map((resource) =>
    alterResource(at, resource, validateOnly, () => new Map(resource.configs.map(({ name, value }) => [name, value]))),
  ),
}))
