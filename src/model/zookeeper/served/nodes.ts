import { parentOf } from "../data/tree.ts"
import type { DataTree, Znode, ZnodePath } from "../state.ts"

/* The znodes of an ensemble whose clients are outside the model. */

export interface Acl {
  readonly permissions: number
  readonly scheme: string
  readonly id: string
}

/** The `data` of a znode: all that real clients see of it, and that no rule of replication reads. */
export interface ZnodeContent {
  readonly bytes: Uint8Array | null
  readonly acl: readonly Acl[]
  /** The version of the ACL. */
  readonly aversion: number
  readonly ctime: number
  readonly mtime: number
  readonly numChildren: number
  readonly isContainer: boolean
}

export const contentOf = ({ data }: Znode): ZnodeContent => data as ZnodeContent

export const withContent = (node: Znode, changed: Partial<ZnodeContent>): Znode => ({
  ...node,
  data: { ...contentOf(node), ...changed },
})

/** `ZooDefs.Perms.ALL`: one bit each for read, write, create, delete and admin. */
const allPermissions = 31

export const blankContent: ZnodeContent = {
  bytes: new Uint8Array(),
  acl: [{ permissions: allPermissions, scheme: "world", id: "anyone" }],
  aversion: 0,
  ctime: 0,
  mtime: 0,
  numChildren: 0,
  isContainer: false,
}

/** The nodes that every ensemble has, and that nobody can delete. */
export const systemPaths: readonly ZnodePath[] = ["/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"]

const childrenAtFirst = (path: ZnodePath): number =>
  systemPaths.filter((one) => one !== "/" && parentOf(one) === path).length

export function firstTree(): DataTree {
  const node: Znode = { data: blankContent, version: 0, czxid: 0, mzxid: 0, pzxid: 0, creates: 0, ephemeralOwner: null }
  const nodes = systemPaths.map((path) => [path, withContent(node, { numChildren: childrenAtFirst(path) })])
  return { nodes: Object.fromEntries(nodes), sessions: {} }
}

/**
 * Whether ZooKeeper accepts a path (`PathUtils.validatePath`). It must have no segment that is empty, `.` or `..`, and none of
 * the control characters and Unicode ranges that ZooKeeper forbids.
 */
export const isValidPath = (path: string): boolean =>
  path === "/" || (path.startsWith("/") && !/\/\.{0,2}(\/|$)|[\p{Cc}\ud800-\uf8ff\ufff0-\u{10ffff}]/u.test(path))

/** The containers that have lost their last child (`ContainerManager.getCandidates`). */
export const listEmptiedContainers = ({ nodes }: DataTree): readonly ZnodePath[] =>
  Object.entries(nodes)
    .filter(([, node]) => contentOf(node).isContainer && node.creates > 0 && contentOf(node).numChildren === 0)
    .map(([path]) => path)
