import { groupState } from "../../model/groups/coordinator/group.ts"
import { serves } from "../api.ts"

export const serveListGroups = serves("ListGroups", [0, 5], ({ statesFilter, typesFilter }, { server, broker }) => ({
  groups: [...(server.driver.shards.get(broker)?.groups ?? [])].flatMap(([groupId, { group }]) => {
    if (group === null || !passes(statesFilter, groupState(group)) || !passes(typesFilter, group.type)) return []
    const protocolType = group.type === "classic" ? (group.protocolType ?? "") : "consumer"
    return { groupId, protocolType, groupState: groupState(group), groupType: group.type }
  }),
}))

const passes = (filter: readonly string[], value: string): boolean =>
  filter.length === 0 || filter.some((one) => one.trim().toLowerCase() === value.toLowerCase())
