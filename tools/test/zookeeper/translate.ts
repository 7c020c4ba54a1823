// Converts paths, operations and responses between the model and the wire. The model's `/` is the run's own root node.

import type { ExchangeFields } from "../../strict/core/pattern.ts"
import type { StrictTreeOperation } from "../../strict/zookeeper/operations.ts"
import type { ZooKeeperWireOperation as WireOperation } from "../../wire/zookeeper/operations.ts"
import type { ZooKeeperWireReply } from "../../wire/zookeeper/requests.ts"
import type { HexStat, ZooKeeperWireResult } from "../../wire/zookeeper/responses.ts"

/** The path on the server for a path of the model. */
export const toServerPath = (root: string, path: string): string => (path === "/" ? root : `${root}${path}`)

/** The path of the model for a path on the server. */
export function toModelPath(root: string, path: string): string {
  return `${path}/`.startsWith(`${root}/`) ? path.slice(root.length) || "/" : `${path} (outside the run)`
}

export function toWireOperation(root: string, operation: StrictTreeOperation): WireOperation {
  const moved =
    operation.f === "multi"
      ? { operations: operation.operations.map((part) => toWireOperation(root, part)) }
      : { path: toServerPath(root, operation.path) }
  return { ...operation, ...moved } as WireOperation
}

/** A response with the fields of the model. `ownerOf` gives the number of a session. */
export function toModelResponse(
  root: string,
  operation: StrictTreeOperation,
  reply: ZooKeeperWireReply,
  ownerOf: (id: string) => number | string,
): ExchangeFields {
  const { zxid, error, errors, results, value, isNull = false, exists, children, stat } = reply
  if (error !== undefined) return { error, ...(errors && { results: errors }) }
  const created = (results ?? [reply]).flatMap(({ path }) => (path === undefined ? [] : [toModelPath(root, path)]))
  return {
    zxid,
    ...(operation.f === "create" && { created }),
    ...(results && { created, results: results.map(formatResult) }),
    ...(value !== undefined && { value, isNull }),
    ...(exists !== undefined && { exists }),
    ...(children && { children: children.toSorted() }),
    ...(stat && { ...statFields(stat), ephemeralOwner: ownerOf(stat.ephemeralOwner) }),
  }
}

const formatResult = ({ path, version }: ZooKeeperWireResult): string =>
  path === undefined && version !== undefined ? `version ${version}` : "ok"

const statFields = (stat: HexStat): ExchangeFields => ({
  ...stat,
  czxid: Number(stat.czxid),
  mzxid: Number(stat.mzxid),
  pzxid: Number(stat.pzxid),
})
