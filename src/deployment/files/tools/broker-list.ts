// Sources: apache/kafka, BrokerApiVersionsCommand.java with `Node.toString`, and `listEndpoints` in ClusterTool.java.
import type { ClusterCollector } from "./cluster-collector.ts"
import type { TerminalTranscript } from "./transcript.ts"

/** Matches `kafka-1:9092 (id: 1 rack: east isFenced: false) -> (`. */
const versionsLine = /^\S+:\d+ \(id: (\d{1,10}) rack: (.{1,255}?)(?: isFenced: (true|false))?\)(?: ->(.*))?$/
/** Matches `1  kafka-1  9092  east  unfenced  broker`. */
const endpointRow = /^(\d{1,10})\s+\S+\s+\d{1,5}\s+(\S.{0,255}?)\s+(?:(fenced|unfenced)\s+)?(broker|controller)$/

/** Reads the current line if it names a node in `kafka-broker-api-versions` or in `kafka-cluster list-endpoints`. */
export function readBrokerList(lines: TerminalTranscript, collector: ClusterCollector): boolean {
  if (/^\S+:\d+ \(id: \d/.test(lines.current)) return readVersions(lines, collector)
  if (!/^\d+\s+\S+\s+\d+\s/.test(lines.current)) return false
  const { place } = lines
  // A terminal can wrap a line at a space, which is then lost. The replacements here and in `readVersions` put it back.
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
  // The list shows that a controller has registered, but not that it runs.
  if (role === "controller") collector.registered.set(node.id, { ...node, role: "controller" })
  else collector.process({ ...node, role: "broker", isUp: state !== "fenced" })
  // Only KRaft lists these, so the line is evidence of the mode.
  if (state === "fenced" || role === "controller") collector.kraft ??= place
  return true
}

function readVersions(lines: TerminalTranscript, collector: ClusterCollector): true {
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
  collector.process({ id: Number(id), role: "broker", ...place, ...state, ...(rack !== "null" && { rack }) })
  return true
}
