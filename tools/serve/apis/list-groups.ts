import { groupState } from "../../../src/model/groups/coordinator/group.ts"
import { defineApi } from "../api.ts"
import { hasOldCoordinator } from "../groups.ts"

export const serveListGroups = defineApi("ListGroups", [0, 5], ({ statesFilter, typesFilter }, context) => {
  const states = hasOldCoordinator(context) ? statesFilter : statesFilter.map((state) => state.trim())
  const groups = [...(context.server.driver.groups.at(context.broker)?.groups ?? [])].flatMap(
    ([groupId, { group }]) => {
      if (group === null || !passes(states, groupState(group)) || !passes(typesFilter, group.type)) return []
      const protocolType = group.type === "classic" ? (group.protocolType ?? "") : "consumer"
      return { groupId, protocolType, groupState: groupState(group), groupType: group.type }
    },
  )
  return { groups }
})

const passes = (filter: readonly string[], value: string): boolean =>
  filter.length === 0 || filter.some((one) => one.toLowerCase() === value.toLowerCase())
