import { code, serves } from "../api.ts"
import { askGroup } from "../coordinators.ts"

export const serveDeleteGroups = serves("DeleteGroups", [0, 2], async ({ groupsNames }, at) => ({
  results: await Promise.all(
    groupsNames.map(async (groupId) => ({
      groupId,
      errorCode: code((await askGroup(at, groupId, { kind: "DeleteGroups" })).error),
    })),
  ),
}))
