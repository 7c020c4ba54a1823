import { serves } from "../api.ts"
import { alterResource } from "../configs.ts"

export const serveIncrementalAlterConfigs = serves("IncrementalAlterConfigs", [0, 1], (request, at) => ({
  responses: request.resources.map((resource) =>
    alterResource(at, resource, request.validateOnly, ({ id }) => {
      const settings = new Map(at.server.ownSettings.get(id))
      for (const { name, configOperation, value } of resource.configs) {
        const [before, given] = [itemsIn(at.server.topicSetting(id, name)), itemsIn(value ?? "")]
        const operation = ["set", "delete", "append", "subtract"][configOperation]
        if (operation === "delete") settings.delete(name)
        else if (operation === "append") settings.set(name, [...new Set([...before, ...given])].join())
        else if (operation === "subtract") settings.set(name, before.filter((one) => !given.includes(one)).join())
        else settings.set(name, operation === "set" ? value : null)
      }
      return settings
    }),
  ),
}))

const itemsIn = (list: string): readonly string[] => list.split(/[, ]/).filter(Boolean)
