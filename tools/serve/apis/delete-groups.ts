import { defineApi, toErrorCode } from "../api.ts"
import { callGroupCoordinator } from "../groups.ts"

export const serveDeleteGroups = defineApi("DeleteGroups", [0, 3], async ({ groupsNames }, context) => ({
  results: await Promise.all(
    [...new Set(groupsNames)].map(async (groupId) => ({
      groupId,
      errorCode: toErrorCode((await callGroupCoordinator(context, groupId, { kind: "DeleteGroups" })).error),
    })),
  ),
}))
