import type { Line, Operation } from "../read/line.ts"
import type { ZooKeeperEvent } from "./events.ts"

type Asked = Pick<ZooKeeperEvent, "path" | "value" | "version" | "ephemeral" | "sequential"> & { readonly f: string }

/** An operation in words: what a client requested, and what it was answered. */
export const textOf = ({ request, answer }: Operation<ZooKeeperEvent>) => ({
  request: requestText(request.event),
  answer: answer === undefined ? "no answer" : answerText(answer),
})

function requestText(event: ZooKeeperEvent): string {
  const { f, type, path, event: kind, operations = [] } = event
  if (type === "event") return f === "watch" ? `is told ${kind} of ${path}` : `is ${f}`
  if (f === "multi") return `does at once: ${operations.map(writeText).join(", ")}`
  if (f === "get") return `reads ${path}`
  if (f === "exists") return `asks whether ${path} exists`
  if (f === "children") return `lists the children of ${path}`
  return path === undefined || f === "sync" ? `${f}s` : writeText(event)
}

function writeText({ f, path, value, version = -1, ephemeral, sequential }: Asked): string {
  const data = value === undefined ? "" : ` to ${JSON.stringify(value)}`
  const condition = version === -1 ? "" : ` if its version is ${version}`
  if (f !== "create") return `${f}s ${path}${f === "set" ? data : ""}${condition}`
  const kinds = [ephemeral && "ephemeral", sequential && "sequential"].filter((kind) => typeof kind === "string")
  return `creates ${[...kinds, path].join(" ")}${value === undefined ? "" : ` with ${JSON.stringify(value)}`}`
}

function answerText({ event }: Line<ZooKeeperEvent>): string {
  const { type, error, value, version, stat, exists, children, path } = event
  if (type === "info") return "no answer"
  if (type === "fail") return error ?? "refused"
  if (children !== undefined) return `[${children.join(", ")}]`
  if (exists === false || stat === null) return "it does not exist"
  return shownText({ value, version: version ?? stat?.version, path })
}

interface ShownInAnswer {
  readonly value?: string | undefined
  readonly version?: number | undefined
  readonly path?: string | undefined
}

/** What an answer shows of a node. */
export function shownText({ value, version, path }: ShownInAnswer): string {
  const parts = [path, value && JSON.stringify(value), version === undefined ? undefined : `version ${version}`]
  return parts.filter((part) => part !== undefined).join(", ") || "ok"
}
