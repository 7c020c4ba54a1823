import { expect, test } from "vitest"
import { heartbeat, join, profile } from "../../../../test/helpers/model/group-coordinator.ts"
import { validateGroupRequest } from "./admission.ts"
import type { GroupError, GroupInput } from "./requests.ts"

const from = { memberId: "a", instanceId: null, generation: 1 }

test.each<readonly [GroupError | undefined, string, GroupInput]>([
  ["INVALID_GROUP_ID", "", { kind: "OffsetDelete", partitions: [] }],
  [undefined, "", { kind: "OffsetCommit", ...from, offsets: {} }],
  [undefined, "g", { ...join(""), profile }],
  ["INVALID_SESSION_TIMEOUT", "g", { ...join(""), profile: { ...profile, sessionMs: 9 } }],
  ["INVALID_SESSION_TIMEOUT", "g", { ...join(""), profile: { ...profile, sessionMs: 11 } }],
  [
    "INCONSISTENT_GROUP_PROTOCOL",
    "g",
    { kind: "SyncGroup", ...from, assignments: [], protocol: { type: null, name: "x" } },
  ],
  ["INVALID_REQUEST", " ", heartbeat("a", 0)],
  ["INVALID_REQUEST", "g", heartbeat("", 0)],
  [undefined, "g", { ...heartbeat("", 0), apiVersion: 0 }],
  ["INVALID_REQUEST", "g", heartbeat("a", -2)],
  ["INVALID_REQUEST", "g", heartbeat("a", 0, ["t-0"])],
  ["UNSUPPORTED_ASSIGNOR", "g", { ...heartbeat("a", 0), profile: { ...profile, assignor: "sticky" } }],
])("request %# is refused with %s", (error, groupId, input) => {
  expect(validateGroupRequest(groupId, input, () => 10)?.error).toBe(error)
})
