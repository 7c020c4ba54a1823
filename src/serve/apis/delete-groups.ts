import { code, serves } from "../api.ts"
import { askGroup } from "../groups.ts"

export const serveDeleteGroups = serves("DeleteGroups", [0, 3], async ({ groupsNames }, at) => ({
  results: await Promise.all(
    [...new Set(groupsNames)].map(async (groupId) => ({
      groupId,
      errorCode: code((await askGroup(at, groupId, { kind: "DeleteGroups" })).error),
    })),
  ),
}))
