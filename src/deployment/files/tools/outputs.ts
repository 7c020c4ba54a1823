// The entry of the readers for saved tool output. It offers each line to the reader of each tool, so one file may mix
// the output of several commands with prompts and remarks.

import { type ClusterInput, isRelevant } from "../setting.ts"
import { readBrokerList } from "./broker-list.ts"
import { ClusterCollector, partialListingNote } from "./cluster-collector.ts"
import { ConfigsReader } from "./configs.ts"
import { KcatReader } from "./kcat.ts"
import { QuorumReader } from "./quorum.ts"
import { ReplicaListReader } from "./replica-list.ts"
import { readTopicList } from "./topic-list.ts"
import { TerminalTranscript, toPlainText } from "./transcript.ts"

/** Fragments that only the output of one of the supported tools has. */
const signs = new RegExp(
  [
    /[Tt]opic:[ \t]*[\w.-]{1,249}?[ \t]*(?:TopicId|PartitionCount|[Pp]artition):/,
    /Leader: ?\S{1,10}[ \t]+Replicas:/,
    /partition \d+, leader -?\d|broker \d+ at \S{1,255}:\d|"originating_broker"/,
    /onfigs? for (?:topic|broker)s?[ :][^\n]{1,260} are\b| sensitive=(?:true|false) synonyms=/,
    /\| *Leader *\|[^\n]{0,60}In ISR|"is_in_isr" *:/,
    /CurrentVoters:\s*\[|NodeId[ \t]+(?:DirectoryId[ \t]+)?LogEndOffset/,
    /:\d+ \(id: \d+ rack: [^\n]{1,280}\) -> |PORT[ \t]+RACK[ \t]+(?:STATE|ENDPOINT_TYPE)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
)

/** Whether a text has output of one of Kafka's tools outside its comments. */
export function isToolOutput(written: string): boolean {
  const text = toPlainText(written)
  signs.lastIndex = 0
  for (;;) {
    const at = signs.exec(text)?.index
    if (at === undefined) return false
    if (!/^\s*#/.test(text.slice(text.lastIndexOf("\n", at) + 1, at))) return true
    signs.lastIndex = text.indexOf("\n", at) + 1 || text.length
  }
}

/** A line of log4j or librdkafka. */
const logLine = /^(?:\[?\d{4}-\d\d-\d\d[ T][\d:.,]+\]? +\[?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b|%\d\|)/
const commandLine = /(?:^|[\s/\\])(?:kafka-[a-z-]+(?:\.sh|\.bat)?|kcat|kafkacat)\s+(?:-|list-endpoints)/
const failure = /^(?:Error while executing|Exception in thread|% ERROR|command terminated with exit code)/
const strayData = /\b(?:Isr|isrs|PartitionCount|ReplicationFactor):|\bLeader: ?\S+\s+Replicas:|\bReplicas: ?\d+,\d/

/** Reads what Kafka's tools and kcat printed about one running cluster, as it was saved or copied from a terminal. */
export class ToolOutputs {
  readonly #collector = new ClusterCollector()

  /** Reads one file, which may have the output of several tools. False if it has none. */
  read(text: string, file: string): boolean {
    const collector = this.#collector
    const lines = new TerminalTranscript(toPlainText(text), file)
    const readers = [
      new ReplicaListReader(collector),
      new KcatReader(collector),
      new ConfigsReader(collector),
      new QuorumReader(collector),
    ]
    let hasData = false
    while (lines.advance()) {
      const { current } = lines
      if (!current.startsWith("Topic:")) noteSelection(lines, collector)
      if (current === "" || logLine.test(current)) continue
      if (!current.startsWith("Topic:") && commandLine.test(current) && !strayData.test(current))
        for (const reader of readers) reader.end()
      else if (current.startsWith("#")) continue
      else if (
        readTopicList(lines, collector) ||
        readBrokerList(lines, collector) ||
        readers.some((one) => one.read(lines))
      )
        hasData = true
      else checkOther(lines, collector)
    }
    for (const reader of readers) reader.end()
    return hasData
  }

  /** The cluster that all files show together. */
  described(): ClusterInput {
    return this.#collector.described()
  }
}

/** A command, or a heading of kcat, that lists only some of the topics or partitions. */
const selecting =
  /^(?=.*\bkafka-topics\b)(?=.*--describe).*(?:--topic\b|--topics-with|-partitions\b|--exclude-internal|\| *(?:head|tail|e?grep)\b)|^Metadata for (?!all topics)\S+ \(from/
const omission =
  /^[[(<]?(?:\.{3,}|…|snip|-+ ?More\b.*)[\])>]?$|^\W*(?:\d+ (?:more )?\w+ |output )?(?:truncated|omitted)\W*$/i
const loggedFailure = /^\S+ \S+ ERROR \S*Exception/

/** The command, or a mark between the lines, may show that a listing is not whole. */
function noteSelection({ current, place }: TerminalTranscript, collector: ClusterCollector): void {
  const start = current.slice(0, 1000)
  if (selecting.test(start)) collector.note(place, partialListingNote)
  if (omission.test(start)) collector.note(place, "lines of the output are missing here. Pass the whole output")
  if (failure.test(start) || loggedFailure.test(start))
    collector.note(place, "a tool reported an error, so its output may be incomplete. Run it again")
}

/**
 * Checks a line that no reader has taken. Prompts and remarks are ignored. A line that may hold a fact is an error, or
 * gets a note.
 */
function checkOther(lines: TerminalTranscript, collector: ClusterCollector): void {
  const { current, place } = lines
  if (strayData.test(current) || /partition \d+, leader|"originating_broker"/.test(current))
    throw lines.unreadable("a whole line of kafka-topics --describe or kcat -L")
  // The second test finds a line that was cut within its first word.
  if (current.startsWith("Topic:") || "Topic".startsWith(current))
    collector.note(place, "a topic's line is truncated. Pass the whole output")
  const hasSetting = current.split(",").some((part) => isRelevant(/^([\w.]+) ?=/.exec(part)?.[1] ?? ""))
  if (hasSetting || current.includes(" synonyms={"))
    collector.note(
      place,
      "a setting in the tool output belongs to no topic or broker, and is ignored. Pass properties as a separate file",
    )
}
