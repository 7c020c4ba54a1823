import type { Property } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { committedMetadataIsDurable } from "./durability.ts"
import { anotherControllerLeads, controllerTruncates, voterJoins } from "./goals.ts"
import {
  activeControllersLead,
  leadersHaveAMajority,
  leadersStayWhileHeard,
  quorumEpochsNeverFall,
  resignedLeadersAreForgotten,
  votersAgreeOnLeaders,
} from "./leaders.ts"
import {
  commitsBindElections,
  commitsReachAMajority,
  committedMetadataStays,
  leadersHaveAllMetadata,
  logsMatch,
  noRecordOfALaterEpoch,
  snapshotsCoverTheStart,
} from "./logs.ts"
import { controllersKnowTheirVoters, removedLeadersLeave, votersOverlap } from "./members.ts"
import { controllersDoNotFail, onlyVotersStand, rolesChangeAsAllowed, votesStayInTheirEpoch } from "./roles.ts"

/** What a quorum of several voters guarantees, and what must happen in some run of it. */
export function quorumProperties(grain: "log" | "raft" | "voters"): readonly Property<KraftCluster>[] {
  if (grain === "log") return []
  return [
    votersAgreeOnLeaders,
    committedMetadataStays,
    committedMetadataIsDurable,
    quorumEpochsNeverFall,
    onlyVotersStand,
    rolesChangeAsAllowed,
    controllersDoNotFail,
    votesStayInTheirEpoch,
    commitsReachAMajority,
    commitsBindElections,
    logsMatch,
    noRecordOfALaterEpoch,
    activeControllersLead,
    leadersStayWhileHeard,
    resignedLeadersAreForgotten,
    leadersHaveAMajority,
    anotherControllerLeads,
    controllerTruncates,
    ...(grain === "voters"
      ? [
          snapshotsCoverTheStart,
          leadersHaveAllMetadata,
          votersOverlap,
          controllersKnowTheirVoters,
          removedLeadersLeave,
          voterJoins,
        ]
      : []),
  ]
}
