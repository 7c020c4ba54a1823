// Matches the words of `quorate bugs WORDS` against the bundled public reports of incidents. `about` and `happened` are
// a report's descriptions.
import type { ReportedIncident } from "../../formats/spec/reported-incidents.ts"
import { sharesSubjects } from "./subjects.ts"
import { newOverlapScorer, stemWords } from "./words.ts"

/** A report tells an incident in everyday words, of which each reporter chooses others. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/\b(?:gone|missing|disappear\w*|wiped|vanish\w*)\b/gi, "lost"],
  [/\b(?:never (?:ends|finishes|completes)|not (?:finish|complet)\w*)\b/gi, "stuck"],
  [/\b(?:re-?created?|created again)\b/gi, "recreated"],
  [/\b(?:started again|reboot\w*)\b/gi, "restart"],
  [/\b(?:(?:comes?|came) back|reappear\w*|there again)\b/gi, "returns"],
  [/\b(?:grow(?:s|n|ing)?|expand\w*)\b/gi, "scaled"],
  [/\b(?:down|dies|died|dead|crash\w*|failures?)\b/gi, "fails"],
  [/\b(?:data ?cent(?:er|re)s?|dcs?)\b/gi, "site"],
  [/\bzookeeper (?:nodes?|instances?)\b/gi, "zookeeper server"],
  [/(?<=zookeeper.{0,60}\d )replicas?\b/gi, "server"],
  [/\b(?:bitnami|strimzi|confluent|helm|docker|kubernetes|k8s)\b/gi, ""],
  [/\bensembles?\b/gi, "zookeeper"],
  [/\bznodes?\b/gi, "node"],
  [/\b(?:why|how|what|happens?|questions?|bug|apache|cluster|possible|using|work(?:s|ing)?|even|still|out|up)\b/gi, ""],
]
const numerals = ["zero", "one", "two", "three", "four", "five", "six", "seven"]

/** A small number often is the point of a report, as in "2 servers" or "acks=1". Those of a version are not. */
const reword = (text: string): string =>
  synonyms
    .reduce((now, [others, word]) => now.replaceAll(others, word), text)
    .replaceAll(/(?<![\w.-])[0-7](?![\w-]|\.\d)/g, (digit) => numerals[Number(digit)] ?? digit)

/** A report fits if it has this share of the question's words, and the question this share of one of its sentences. Rare words weigh more. */
const overlapMin = { ofQuestion: 0.7, ofSentence: 0.4 }
/** Fewer words, such as "broker restart", describe no incident. */
const wordsMin = 3
/** More reports than these would hide the known bugs. */
const reportsMax = 2

const listSentences = ({ about, happened }: ReportedIncident): readonly string[] =>
  [about, ...happened.split(". ")].filter((sentence) => sentence !== "")

const describeIncident = (report: ReportedIncident): string =>
  [
    report.name.replaceAll("-", " "),
    report.model === "cluster" ? "Kafka" : report.model,
    ...listSentences(report),
  ].join("\n")

const listWords = (text: string): readonly string[] => [...new Set(stemWords(reword(text)))]

/** The reports of the incident that a question describes, best first. */
export function searchReports(reports: readonly ReportedIncident[], question: string): readonly ReportedIncident[] {
  const words = listWords(question)
  if (words.length < wordsMin) return []
  const overlap = newOverlapScorer(reports.map((report) => reword(describeIncident(report))))
  return reports
    .filter((report) => sharesSubjects(question, describeIncident(report)))
    .map((report) => ({
      report,
      ofQuestion: overlap(words, listWords(describeIncident(report))),
      ofSentence: Math.max(...listSentences(report).map((sentence) => overlap(listWords(sentence), words))),
    }))
    .filter(({ ofQuestion, ofSentence }) => ofQuestion >= overlapMin.ofQuestion && ofSentence >= overlapMin.ofSentence)
    .sort((a, b) => b.ofQuestion + b.ofSentence - a.ofQuestion - a.ofSentence)
    .slice(0, reportsMax)
    .map(({ report }) => report)
}
