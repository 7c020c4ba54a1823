// Classifies the error in a ZooKeeper response. Some errors say something about the tree, such as NoNode. Others mean
// only that nothing changed, or that the outcome is unknown. Each client library spells them in its own way.

import type { TreeError } from "./model/operations.ts"

/**
 * What an error says about a request. `other` rejects it for a reason that is not in the tree, such as missing rights.
 * `unanswered` leaves open whether it was done.
 */
export type ZooKeeperErrorClass = TreeError | "other" | "unanswered"

/**
 * ZooKeeper's codes, and what the clients call them: the Java client and Curator, the C client, kazoo, go-zookeeper and
 * node-zookeeper-client. Spellings that `normalize` makes equal are listed once.
 */
const errors: Readonly<Record<ZooKeeperErrorClass, readonly (readonly (string | number)[])[]>> = {
  NoNode: [[-101, "NoNode", "node does not exist"]],
  BadVersion: [[-103, "BadVersion", "version conflict"]],
  NoChildrenForEphemerals: [[-108, "NoChildrenForEphemerals", "ephemeral nodes may not have children"]],
  NodeExists: [[-110, "NodeExists", "node already exists"]],
  NotEmpty: [[-111, "NotEmpty", "Directory not empty", "node has children"]],
  other: [
    [-6, "Unimplemented"],
    [-8, "BadArguments", "invalid arguments", "InvalidPath", "InvalidFlags"],
    [-102, "NoAuth", "not authenticated"],
    [-113, "InvalidCallback", "invalid callback specified"],
    [-114, "InvalidACL", "invalid ACL specified", "invalid flags specified"],
    [-119, "NotReadOnly", "NotReadOnlyCall", "Not a read-only call"],
    [-119, "state-changing request is passed to read-only server"],
    [-120, "EphemeralOnLocalSession", "Ephemeral node on local session"],
    [-120, "attempt to create ephemeral node on a local session"],
    [-125, "QuotaExceeded", "Quota has exceeded"],
    [-127, "ThrottledOp", "Op throttled due to high load", "Operation was throttled due to high load"],
  ],
  // A client that loses its connection or its session fails all open requests with one of these.
  unanswered: [
    [-1, "SystemError", "SystemZookeeperError"],
    [-2, "RuntimeInconsistency"],
    [-3, "DataInconsistency"],
    [-4, "ConnectionLoss", "CuratorConnectionLoss", "ConnectionClosed", "ConnectionDropped"],
    [-5, "MarshallingError"],
    [-7, "OperationTimeout", "KazooTimeout"],
    [-9, "InvalidState", "invalid zhandle state", "NoServer", "could not connect to a server"],
    [-12, "UnknownSession"],
    [-100, "APIError"],
    [-112, "SessionExpired", "session has been expired by the server"],
    [-115, "AuthFailed", "authentication failed", "client authentication failed"],
    [-116, "Closing", "zookeeper is closing", "ZookeeperStopped"],
    [-118, "SessionMoved", "session moved to another server, so operation is ignored"],
    [-122, "RequestTimeout"],
    [-124, "SessionClosedRequireSaslAuth", "SessionClosedRequireSasl", "SessionClosedRequireAuth"],
    [-124, "Session closed because client failed to authenticate"],
    [-124, "session closed by server because client is required to do SASL authentication"],
  ],
}

/** `NoNode`, `NO_NODE`, `no node`, `NoNodeError` and `NoNodeException` are the same name. */
const normalize = (name: string): string =>
  /^-\d+$/.test(name)
    ? name
    : name
        .toLowerCase()
        .replace(/[^a-z]/g, "")
        .replace(/(error)?(exception)?$/, "")

const meanings: ReadonlyMap<string, ZooKeeperErrorClass> = new Map(
  Object.entries(errors).flatMap(([meaning, names]) =>
    names.flat().map((name) => [normalize(String(name)), meaning as ZooKeeperErrorClass] as const),
  ),
)

/** Undefined for an error that no known client gives. */
export function classifyError(error: string): ZooKeeperErrorClass | undefined {
  for (const name of splitNames(error)) {
    // The second lookup drops the prefix of the C client or of Go, as in `ZNONODE` and `ErrNoNode`.
    const meaning = meanings.get(normalize(name)) ?? meanings.get(normalize(name.replace(/^(z|Err)/i, "")))
    if (meaning !== undefined) return meaning
  }
  return undefined
}

/** An error without the path that it is about, which may contain any word. */
export const withoutPath = (error: string): string => error.replace(/(\s+for\s+|[@\s]['"]?)\/.*/s, "").trim()

/** The parts of a message that may be a name: `a.b.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /a`. */
const splitNames = (error: string): readonly string[] =>
  withoutPath(error)
    .split(/[:=$.()[\]']/)
    .map((part) => part.trim())
