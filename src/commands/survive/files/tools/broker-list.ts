// Sources: apache/kafka, BrokerApiVersionsCommand.java with `Node.toString`, and `listEndpoints` in ClusterTool.java.
import type { Seen } from "./seen.ts"
import type { Transcript } from "./transcript.ts"

const versionsLine = /^\S+:\d+ \(id: (\d{1,10}) rack: (.{1,255}?)(?: isFenced: (true|false))?\)(?: ->(.*))?$/
const endpointRow = /^(\d{1,10})\s+\S+\s+\d{1,5}\s+(\S.{0,255}?)\s+(?:(fenced|unfenced)\s+)?(broker|controller)$/

/** Reads the current line if it names a node in `kafka-broker-api-versions` or in `kafka-cluster list-endpoints`. */
export function readBrokerList(lines: Transcript, seen: Seen): boolean {
  if (/^\S+:\d+ \(id: \d/.test(lines.current)) return readVersions(lines, seen)
  if (!/^\d+\s+\S+\s+\d+\s/.test(lines.current)) return false
  const { place } = lines
  const row = lines.unwrapped(
    (text) => endpointRow.exec(text.replaceAll(/\s+/g, " ").replace("fencedbroker", "fenced broker")) ?? undefined,
    (next) => /^[a-z ]+$/.test(next),
  )
  if (row === undefined) {
    if (/fenced\b/.test(lines.current)) throw lines.unreadable("ID, HOST, PORT, RACK, STATE and ENDPOINT_TYPE")
    return false
  }
  const [, id, rack = "null", state, role] = row
  const node = { id: Number(id), ...place, ...(rack !== "null" && { rack }) }
  if (role === "controller") seen.registered.set(node.id, { ...node, role: "controller" })
  else seen.process({ ...node, role: "broker", isUp: state !== "fenced" })
  if (state === "fenced" || role === "controller") seen.kraft ??= place
  return true
}

function readVersions(lines: Transcript, seen: Seen): true {
  const { place } = lines
  const head = lines.unwrapped(
    (text) =>
      versionsLine.exec(
        text.replace(/(?<=\S)(rack:|isFenced:|->)/g, " $1").replace(/(rack:|isFenced:)(?=\S)/g, "$1 "),
      ) ?? undefined,
    (next, previous) => !previous.includes(")") && !next.includes("(id:"),
  )
  if (head === undefined) throw lines.unreadable("HOST:PORT (id: N rack: NAME)")
  const [, id, rack = "null", isFenced, answer = ""] = head
  // A broker that gave the tool no answer may still run: the cluster has just listed it.
  const state = answer.includes("ERROR") ? {} : { isUp: isFenced !== "true" }
  seen.process({ id: Number(id), role: "broker", ...place, ...state, ...(rack !== "null" && { rack }) })
  return true
}
