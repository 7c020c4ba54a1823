import { serves } from "../api.ts"
import { commitWith } from "../commits.ts"
import { askGroup } from "../groups.ts"

/** Ignores the retention time and the commit timestamp, because offsets never expire. Version 0 wrote to ZooKeeper. */
export const serveOffsetCommit = serves("OffsetCommit", [0, 10], (request, at) =>
  commitWith(at, request, async (commit) =>
    at.version === 0 ? "UNSUPPORTED_VERSION" : (await askGroup(at, request.groupId, commit)).error,
  ),
)
