import { readdirSync, readFileSync, readlinkSync } from "node:fs"
import type { Socket } from "node:net"
import { groupBy } from "../../../../src/support/collections.ts"

/* Finds the instance at the other end of a loopback connection, from Linux's /proc. */

/** The variable that holds the name of an instance. */
export const instanceVariable = "QUORATE_INSTANCE_NAME"

/** A process can end, or close a file, at any time. */
function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

const readProcFile = (path: string): string => unlessGone(() => readFileSync(`/proc/${path}`, "utf8")) ?? ""
const parsePort = (address = ""): number => Number.parseInt(address.slice(-4), 16)

/** The inode of the client's socket, unless the client has closed it. A JVM uses IPv6 sockets for IPv4 too. */
export function findClientInode({ localPort, remotePort }: Socket): string | undefined {
  for (const row of `${readProcFile("net/tcp")}${readProcFile("net/tcp6")}`.split("\n")) {
    const columns = row.trim().split(/\s+/)
    // Columns 1 and 2 have the local and the remote address, each with its port in hexadecimal. Column 9 has the inode.
    const inode = columns[9]
    if (parsePort(columns[1]) === remotePort && parsePort(columns[2]) === localPort && inode !== "0") return inode
  }
  return undefined
}

function readParent(pid: string): string | undefined {
  const stat = readProcFile(`${pid}/stat`)
  // The state and the parent's id follow the program's name, which is in parentheses and may have spaces.
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]
}

function holdsSocket(pid: string, inode: string): boolean {
  const descriptors = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? []
  return descriptors.some((one) => unlessGone(() => readlinkSync(`/proc/${pid}/fd/${one}`)) === `socket:[${inode}]`)
}

/** The name of the instance that holds a socket. Only descendants of this process are searched. */
export function findSocketOwner(inode: string): string | undefined {
  const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name))
  const children = groupBy(pids, readParent)
  const listTree = (pid: string): readonly string[] => [pid, ...(children.get(pid) ?? []).flatMap(listTree)]
  const trees = (children.get(`${process.pid}`) ?? []).map(listTree)
  const tree = trees.find((one) => one.some((pid) => holdsSocket(pid, inode))) ?? []
  const variables = tree.flatMap((pid) => readProcFile(`${pid}/environ`).split("\0"))
  return variables.find((one) => one.startsWith(`${instanceVariable}=`))?.slice(instanceVariable.length + 1)
}
