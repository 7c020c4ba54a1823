import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import {
  type EditableRequest,
  type EditableResponse,
  editRequest,
  editResponse,
  type ServerMutant,
} from "../server-mutant.ts"
import { recode } from "./recode.ts"

const committed = ({ topics }: EditableRequest<"OffsetCommit">) => topics.flatMap((topic) => topic.partitions)

/** In whichever shape the version has. */
const offsetsIn = ({ topics, groups }: EditableResponse<"OffsetFetch">) =>
  [...topics, ...groups.flatMap((group) => group.topics)].flatMap((topic) => topic.partitions)

/** The hooks of a server that changes each offset of a commit before it stores it. */
const editCommits = (change: (one: ReturnType<typeof committed>[number]) => object) => () => ({
  OffsetCommit: editRequest<"OffsetCommit">((request) =>
    committed(request).map((one) => Object.assign(one, change(one))),
  ),
})

/** The hooks of a server that returns the last commit of a group whenever the broker has none. */
function rememberCommits(isKept: (deleted: ReadonlySet<string>, group: string) => boolean): ServerMutant["hooks"] {
  return () => {
    const offsets = new Map<string, bigint>()
    const deleted = new Set<string>()
    return {
      OffsetCommit: editRequest((request) => {
        for (const one of committed(request))
          offsets.set(`${request.groupId} ${one.partitionIndex}`, one.committedOffset)
      }),
      DeleteGroups: editRequest(({ groupsNames }) => groupsNames.map((name) => deleted.add(name))),
      OffsetFetch: editResponse((response, { request }) => {
        const group = request.groups.at(-1)?.groupId ?? request.groupId
        for (const one of isKept(deleted, group) ? offsetsIn(response) : [])
          if (one.committedOffset < 0) one.committedOffset = offsets.get(`${group} ${one.partitionIndex}`) ?? -1n
      }),
    }
  }
}

/** Servers that keep the offsets of groups wrongly. */
export const committedOffsetMutants: readonly ServerMutant[] = [
  {
    rule: "commits-are-accepted",
    wrong: "takes commits only from members",
    hooks: recode("NONE", "UNKNOWN_MEMBER_ID", "OffsetCommit"),
  },
  {
    rule: "committed-offsets-are-kept",
    wrong: "keeps 32 bits of an offset",
    hooks: editCommits(({ committedOffset }) => ({ committedOffset: committedOffset % 2n ** 32n })),
  },
  {
    rule: "commit-metadata-is-kept",
    wrong: "drops the metadata",
    hooks: editCommits(() => ({ committedMetadata: "" })),
  },
  {
    rule: "commit-leader-epochs-are-kept",
    wrong: "drops the leader epoch",
    hooks: editCommits(() => ({ committedLeaderEpoch: -1 })),
  },
  {
    rule: "new-groups-have-no-offsets",
    wrong: "refuses to fetch the offsets of a new group",
    hooks: () => ({
      OffsetFetch: editResponse((response) => {
        if (offsetsIn(response).some(({ committedOffset }) => committedOffset >= 0)) return
        for (const group of [response, ...response.groups]) group.errorCode = errorCode("GROUP_ID_NOT_FOUND")
      }),
    }),
  },
  {
    rule: "all-offsets-can-be-fetched",
    wrong: "reads a missing list of topics as an empty one",
    hooks: () => ({
      OffsetFetch: editRequest((request) => {
        for (const group of [request, ...request.groups]) group.topics ??= []
      }),
    }),
  },
  {
    rule: "groups-are-fetched-together",
    wrong: "gives every group of a request the offsets of the first",
    hooks: () => ({
      OffsetFetch: editResponse(({ groups }) => {
        for (const group of groups) group.topics = groups[0]?.topics ?? []
      }),
    }),
  },
  {
    rule: "refused-commits-change-nothing",
    wrong: "stores an offset before it checks the size of the metadata",
    hooks: () => ({
      OffsetCommit: editResponse(async (_, { request, forward }) => {
        const large = committed(request).filter(({ committedMetadata }) => (committedMetadata ?? "").length > 4096)
        for (const one of large) one.committedMetadata = ""
        if (large.length > 0) await forward()
      }),
    }),
  },
  {
    rule: "commits-need-a-partition",
    wrong: "acknowledges a commit for any partition",
    hooks: recode("UNKNOWN_TOPIC_OR_PARTITION", "NONE", "OffsetCommit"),
  },
  {
    rule: "commit-metadata-is-limited",
    wrong: "cuts long metadata short",
    hooks: editCommits(({ committedMetadata }) => ({ committedMetadata: committedMetadata?.slice(0, 4096) })),
  },
  {
    rule: "deleted-topics-lose-their-offsets",
    wrong: "keeps offsets by the name of their topic",
    hooks: rememberCommits((deleted, group) => !deleted.has(group)),
  },
  {
    rule: "empty-groups-can-be-deleted",
    wrong: "counts a group with offsets as not empty",
    hooks: recode("NONE", "NON_EMPTY_GROUP", "DeleteGroups"),
  },
  {
    rule: "deleted-groups-lose-their-offsets",
    wrong: "keeps the offsets of a deleted group",
    hooks: rememberCommits((deleted, group) => deleted.has(group)),
  },
  {
    rule: "unknown-groups-cannot-be-deleted",
    wrong: "acknowledges the deletion of any group",
    hooks: recode("GROUP_ID_NOT_FOUND", "NONE", "DeleteGroups"),
  },
  {
    rule: "groups-have-one-coordinator",
    wrong: "leaves the id of the coordinator out of old answers",
    hooks: () => ({ FindCoordinator: editResponse((response) => Object.assign(response, { nodeId: -1 })) }),
  },
  {
    rule: "only-the-coordinator-takes-commits",
    wrong: "has a second broker that takes commits too",
    hooks: () => ({
      Metadata: editResponse(({ brokers }) =>
        brokers.push(...brokers.map((one) => ({ ...one, nodeId: one.nodeId + 1 }))),
      ),
      CreateTopics: editRequest(({ topics }) => topics.map((topic) => Object.assign(topic, { replicationFactor: 1 }))),
    }),
  },
]
