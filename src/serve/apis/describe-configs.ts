import { type AnyError, type Arrived, code, findTopic, serves } from "../api.ts"
import { describedBrokerSettings, describedSettings, resourceTypes } from "../configs.ts"

export const serveDescribeConfigs = serves("DescribeConfigs", [0, 4], ({ resources, includeSynonyms }, at) => ({
  results: resources.map(({ resourceType, resourceName, configurationKeys }) => {
    const all = settingsOf(at, resourceType, resourceName)
    if (typeof all === "string") return { resourceType, resourceName, errorCode: code(all) }
    const configs = all
      .filter(({ name }) => !configurationKeys?.length || configurationKeys.includes(name))
      .map((one) => ({ ...one, synonyms: includeSynonyms ? [{ ...one, source: one.configSource }] : [] }))
    return { resourceType, resourceName, configs }
  }),
}))

function settingsOf(at: Arrived, type: number, name: string): ReturnType<typeof describedSettings> | AnyError {
  if (type === resourceTypes.topic) {
    const topic = findTopic(at, { name })
    return typeof topic === "string" ? topic : describedSettings(at.server, at.server.ownSettings.get(topic.id))
  }
  if (type !== resourceTypes.broker || (name !== "" && name !== `${at.broker}`)) return "INVALID_REQUEST"
  return name === "" ? [] : describedBrokerSettings(at.server)
}
