import type { MetadataImage } from "../state.ts"

/** The errors with which the controller rejects an administrator. */
export type ControllerError =
  | "ELECTION_NOT_NEEDED"
  | "ELIGIBLE_LEADERS_NOT_AVAILABLE"
  | "INVALID_CONFIG"
  | "INVALID_REPLICA_ASSIGNMENT"
  | "INVALID_REPLICATION_FACTOR"
  | "NO_REASSIGNMENT_IN_PROGRESS"
  | "PREFERRED_LEADER_NOT_AVAILABLE"
  | "TOPIC_ALREADY_EXISTS"
  | "UNKNOWN_SERVER_ERROR"
  | "UNKNOWN_TOPIC_OR_PARTITION"

/** The metadata after a request, or why the controller rejects it. It stays the same object where nothing changes. */
export type ControllerDecision = MetadataImage | ControllerError
