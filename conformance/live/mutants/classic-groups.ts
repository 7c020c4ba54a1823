import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import {
  type EditableResponse,
  editRequest,
  editResponse,
  type FilterHooks,
  type ServerMutant,
} from "../server-mutant.ts"
import { recode } from "./recode.ts"

/** The hooks of a server that changes each successful response to a join. */
const editJoinResponses = (change: (response: EditableResponse<"JoinGroup">) => object) => (): FilterHooks => ({
  JoinGroup: editResponse((response) => response.errorCode === 0 && Object.assign(response, change(response))),
})

/** The hooks of a server that refuses commits while their group is in some state. */
const rejectCommitsWhile = (state: string) => (): FilterHooks => ({
  OffsetCommit: editRequest(async (request, { ask }) => {
    const { groups } = await ask("DescribeGroups", { groups: [request.groupId] })
    if (groups[0]?.groupState === state) request.generationIdOrMemberEpoch += 1
  }),
})

const fenced = ["Heartbeat", "SyncGroup", "OffsetCommit"] as const

/** Servers that coordinate classic groups wrongly. */
export const classicGroupMutants: readonly ServerMutant[] = [
  {
    rule: "members-can-join",
    wrong: "allows only one member",
    hooks: editJoinResponses(({ members }) =>
      members.length > 1 ? { errorCode: errorCode("GROUP_MAX_SIZE_REACHED") } : {},
    ),
  },
  {
    rule: "new-members-get-an-id-first",
    wrong: "lets a member join without an id",
    hooks: () => ({
      async JoinGroup({ request, forward }) {
        const response = await forward()
        request.memberId = response.memberId
        return response.errorCode === errorCode("MEMBER_ID_REQUIRED") ? forward() : response
      },
    }),
  },
  {
    rule: "heartbeats-announce-a-rebalance",
    wrong: "accepts heartbeats during a rebalance",
    hooks: recode("REBALANCE_IN_PROGRESS", "NONE", "Heartbeat"),
  },
  { rule: "generations-rise", wrong: "stays in generation 1", hooks: editJoinResponses(() => ({ generationId: 1 })) },
  {
    rule: "rebalances-take-one-round",
    wrong: "counts a generation for each member that joins",
    hooks: editJoinResponses(({ generationId, members }) => ({
      generationId: generationId + Math.max(0, members.length - 1),
    })),
  },
  {
    rule: "generations-have-one-leader",
    wrong: "makes every member a leader",
    hooks: editJoinResponses(({ memberId }) => ({ leader: memberId })),
  },
  {
    rule: "generations-have-a-common-protocol",
    wrong: "keeps the protocol of the first generation",
    hooks: editJoinResponses(() => ({ protocolName: "range" })),
  },
  {
    rule: "leaders-get-all-metadata",
    wrong: "leaves the leader out of its list of members",
    hooks: editJoinResponses(({ members, leader }) => ({
      members: members.filter(({ memberId }) => memberId !== leader),
    })),
  },
  {
    rule: "members-need-a-common-protocol",
    wrong: "gives a general error to a member with another protocol",
    hooks: recode("INCONSISTENT_GROUP_PROTOCOL", "UNKNOWN_SERVER_ERROR", "JoinGroup"),
  },
  {
    rule: "members-get-their-own-assignment",
    wrong: "gives every member the first assignment",
    hooks: () => ({
      SyncGroup: editRequest(({ assignments }) => {
        for (const one of assignments) one.assignment = (assignments[0] ?? one).assignment
      }),
    }),
  },
  {
    rule: "rebalances-refuse-a-sync",
    wrong: "answers a sync during a rebalance",
    hooks: recode("REBALANCE_IN_PROGRESS", "NONE", "SyncGroup"),
  },
  {
    rule: "heartbeats-are-accepted",
    wrong: "never ends a rebalance for heartbeats",
    hooks: recode("NONE", "REBALANCE_IN_PROGRESS", "Heartbeat"),
  },
  {
    rule: "members-can-leave",
    wrong: "removes a member before it looks it up",
    hooks: recode("NONE", "UNKNOWN_MEMBER_ID", "LeaveGroup"),
  },
  {
    rule: "absent-members-are-dropped",
    wrong: "waits for the session timeout in a rebalance",
    hooks: () => ({
      JoinGroup: editRequest((request) => Object.assign(request, { rebalanceTimeoutMs: request.sessionTimeoutMs })),
    }),
  },
  {
    rule: "members-can-commit",
    wrong: "compares a commit with the last generation",
    hooks: rejectCommitsWhile("Stable"),
  },
  {
    rule: "members-commit-before-they-rejoin",
    wrong: "raises the generation when a rebalance begins",
    hooks: rejectCommitsWhile("PreparingRebalance"),
  },
  {
    rule: "commits-wait-for-the-assignment",
    wrong: "acknowledges a commit before the assignment",
    hooks: recode("REBALANCE_IN_PROGRESS", "NONE", "OffsetCommit"),
  },
  {
    rule: "outsiders-cannot-commit",
    wrong: "acknowledges a commit of anybody",
    hooks: recode("UNKNOWN_MEMBER_ID", "NONE", "OffsetCommit"),
  },
  {
    rule: "zombies-are-refused",
    wrong: "ignores the generation of a heartbeat and of a sync",
    hooks: recode("ILLEGAL_GENERATION", "NONE", "Heartbeat", "SyncGroup"),
  },
  {
    rule: "zombies-cannot-commit",
    wrong: "ignores the generation of a commit",
    hooks: recode("ILLEGAL_GENERATION", "NONE", "OffsetCommit"),
  },
  {
    rule: "old-generations-are-illegal",
    wrong: "calls a member in an old generation unknown",
    hooks: recode("ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID", ...fenced),
  },
  {
    rule: "former-members-are-unknown",
    wrong: "blames the generation of an unknown member",
    hooks: recode("UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", ...fenced),
  },
  {
    rule: "replaced-instances-are-fenced",
    wrong: "calls a replaced static member unknown",
    hooks: recode("FENCED_INSTANCE_ID", "UNKNOWN_MEMBER_ID", ...fenced),
  },
  {
    rule: "static-members-return-quietly",
    wrong: "removes a static member that returns, and adds it again",
    hooks: () => ({
      JoinGroup: editRequest(
        ({ groupId, memberId, groupInstanceId }, { ask }) =>
          memberId === "" && groupInstanceId !== null && ask("LeaveGroup", { groupId, members: [{ groupInstanceId }] }),
      ),
    }),
  },
  {
    rule: "groups-are-described",
    wrong: "describes every group as stable",
    hooks: () => ({
      DescribeGroups: editResponse(({ groups }) =>
        groups.map((group) => Object.assign(group, { groupState: "Stable" })),
      ),
    }),
  },
  {
    rule: "groups-are-listed",
    wrong: "lists only groups without members",
    hooks: () => ({ ListGroups: editRequest((request) => Object.assign(request, { statesFilter: ["Empty"] })) }),
  },
  {
    rule: "groups-with-members-stay",
    wrong: "acknowledges the deletion of a group with members",
    hooks: recode("NON_EMPTY_GROUP", "NONE", "DeleteGroups"),
  },
]
