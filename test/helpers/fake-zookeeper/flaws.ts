/** The wrong ZooKeeper servers, each with the rule that it violates. */
export const ruleViolatedBy = {
  "reads version -1 as 0": "valid-writes-succeed",
  "returns the name for the path": "create-returns-its-path",
  "overwrites at a create": "create-never-overwrites",
  "creates orphans": "create-needs-a-parent",
  "confirms the delete of a missing node": "missing-nodes-cannot-change",
  "deletes whole subtrees": "parents-cannot-be-deleted",
  "cuts data at a zero byte": "get-returns-the-last-write",
  "looks only for the parent at an exists": "exists-finds-the-nodes",
  "lists grandchildren": "children-are-listed",
  "shows the first data to a session that lags": "reads-never-go-back",
  "keeps its cache at a sync": "sync-catches-up",
  "says APIError for NodeExists": "errors-name-their-cause",
  "stores null as empty": "null-data-differs-from-empty",
  "takes any name": "bad-paths-are-refused",

  "begins versions at 1": "version-counts-sets",
  "ignores versions": "wrong-versions-are-refused",
  "takes no zxid for a delete": "zxids-rise",
  "takes no zxid for a close": "close-takes-a-zxid",
  "answers reads with zxid 0": "answers-carry-the-newest-zxid",
  "counts only creates in cversion": "cversion-counts-child-changes",
  "counts deleted children": "num-children-counts-children",
  "counts characters": "data-length-counts-bytes",
  "moves czxid at a set": "czxid-names-the-create",
  "keeps mzxid at a set": "mzxid-names-the-last-set",
  "keeps pzxid at a delete": "pzxid-names-the-last-child-change",
  "moves ctime at a set": "ctime-is-the-time-of-the-create",
  "keeps mtime at a set": "mtime-is-the-time-of-the-last-set",
  "returns the stat of the parent at a create2": "create2-returns-the-stat",

  "takes at most two parts": "valid-multis-succeed",
  "tries each part on the old tree": "later-parts-see-earlier-ones",
  "skips a delete that fails in a multi": "multi-fails-with-any-part",
  "passes the check of a missing node": "check-guards-a-multi",
  "stores only the first part": "multi-applies-every-part",
  "does not roll back": "failed-multi-changes-nothing",
  "returns no result for a check": "multi-returns-each-result",
  "says APIError for a failed multi": "multi-names-the-error",
  "gives all parts the error": "multi-marks-the-other-parts",
  "takes a zxid for each part": "multi-has-one-zxid",

  "shows no owner": "ephemerals-name-their-owner",
  "creates below ephemeral nodes": "ephemerals-have-no-children",
  "keeps ephemeral nodes at a close": "close-removes-ephemerals",
  "removes all nodes that a session created": "close-keeps-other-nodes",
  "numbers by the living children": "sequence-numbers-rise",
  "numbers by cversion": "sequence-numbers-count-creates",

  "fires nothing at a set": "data-watches-fire",
  "sets no watch on a missing node": "exists-watches-fire",
  "fires no child watch at a create": "child-watches-fire",
  "fires no child watch when its node goes": "child-watches-see-the-delete",
  "fires nothing at a close": "close-fires-watches",
  "fires a child watch when a child is set": "events-have-a-cause",
  "sends events after the answer": "events-come-before-answers",
  "sends the newest event first": "events-come-in-order",
  "keeps watches that have fired": "watches-fire-once",
  "fires a persistent watch once": "persistent-watches-stay",
  "watches no descendants": "recursive-watches-see-descendants",
  "fires nothing at setWatches": "missed-changes-fire-watches",
  "sets nothing at setWatches": "watches-move-with-the-session",

  "resumes no session": "sessions-resume",
  "loses ephemeral nodes at a resume": "ephemerals-outlive-connections",
  "ignores the password": "resume-needs-the-password",
  "resumes closed sessions": "closed-sessions-stay-closed",
  "runs waiting writes before waiting reads": "pipelined-requests-run-in-order",
} as const

/** Servers that give no response, or none that a client can use. */
export type UnusableResponse =
  | "hangs at a multi"
  | "closes at a multi"
  | "cuts the answer to a multi short"
  | "announces gigabytes at a multi"
  | "lists two billion children"
  | "answers waiting requests backwards"
  | "closes at newer requests"
  | "refuses every delete"
  | "never greets"

/** Servers for the properties of the second phase that no other flaw violates first. */
type Lag =
  | "reads from a copy that only its writes refresh"
  | "reads from a copy that only a sync refreshes"
  | "loses the data of sequential nodes"

export type FakeServerBug = keyof typeof ruleViolatedBy | UnusableResponse | Lag

/** Whether the server has this flaw. */
export type HasBug = (flaw: FakeServerBug) => boolean
