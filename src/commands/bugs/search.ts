import MiniSearch from "minisearch"
import { stemmer } from "stemmer"
import { harms } from "../../formats/spec/impact.ts"
import type { CatalogueBug } from "../../formats/spec/release-bugs.ts"

const stopWords = new Set(
  `a an the is are was were be been has have had it its of to in on at for from by with and or as that this my our we i when
  while after but do does did get gets got kafka error exception warn info all should because which so can
  will would if then there some any due during issue issues problem`.split(/\s+/),
)

/** Other words for the same thing, and the errors that Java and the protocol call differently. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/\bzoo keeper\b|\bzk\b/g, "zookeeper"],
  [/\bpid\b/g, "producer id"],
  [/\btxn\b/g, "transaction"],
  [/\bleader for partition exception\b/g, "leader or follower"],
  [/\b(messages?|data)\b/g, "record"],
  [/\b(loss|loses?|losing)\b/g, "lost"],
  [/\b(hangs?|hanging|hung|stalls?|stalled)\b/g, "stuck"],
  [/\bregistrations?\b/g, "register"],
  [/\bsubscriptions?\b/g, "subscribe"],
  [/\bstartup\b/g, "start"],
  [/\btime[sd]? out\b/g, "timeout"],
  [/\b(unable to|fail(s|ed|ing)? to|refuses to|does not|doesn t|won t|can t|cannot)\b/g, "not"],
  [/\brefus(e[sd]?|ing)\b/g, "reject"],
  [/\bfor ever\b/g, "forever"],
]

/** `OutOfOrderSequenceException` and `OUT_OF_ORDER_SEQUENCE` have the same words. Packages and numbers are left out. */
function stemWords(text: string): readonly string[] {
  const plain = text
    .replaceAll(/\b(?:org|java|kafka)(?:\.[a-z]+){1,8}\.(?=[A-Z])/g, "")
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ")
    .toLowerCase()
    .replaceAll(/[^a-z]+/g, " ")
  return synonyms
    .reduce((now, [others, word]) => now.replaceAll(others, word), plain)
    .split(" ")
    .filter((word) => word.length > 1 && !stopWords.has(word))
    .map(stemmer)
}

const pairWords = (words: readonly string[]): readonly string[] =>
  words.slice(1).map((word, at) => `${words[at]} ${word}`)

/** Neighbours count as a term of their own, so that a phrase outranks its scattered words. */
const extractTerms = (text: string): string[] =>
  text
    .split("\n")
    .map(stemWords)
    .flatMap((words) => [...words, ...pairWords(words)])

/** The terms of each symptom of several words, and of each long clause in one, because people paste only a part of a message. */
const extractPhrases = (symptoms: string): readonly (readonly string[])[] =>
  [
    ...symptoms.split("\n").filter((line) => stemWords(line).length > 1),
    ...symptoms.split(/\n|[,:.] /).filter((clause) => stemWords(clause).length > 3),
  ].map(extractTerms)

/** Score factors. Users paste symptoms, details mention unrelated things, and the words of a pair also score on their own. */
const boosts = { symptoms: 1.5, details: 0.7, wordPair: 0.5, unreleased: 0.5 } as const

/** A result must reach this share of the best score. */
const scoreShareMin = 0.25

/** An entry fits if it has this share of the query's words, or if the query has this share of one symptom. Rare words weigh more. */
const overlapMin = { ofQuery: 0.75, ofSymptom: 0.7 }

/** Returns the share of some terms that others include, weighted by inverse document frequency. */
function newOverlapScorer(texts: readonly string[]): (terms: readonly string[], others: readonly string[]) => number {
  const counts = new Map<string, number>()
  for (const text of texts)
    for (const term of new Set(extractTerms(text))) counts.set(term, (counts.get(term) ?? 0) + 1)
  const weightOf = (terms: readonly string[]): number =>
    terms.reduce((sum, term) => sum + Math.log(1 + texts.length / (counts.get(term) ?? 1)), 0)
  return (terms, others) => weightOf(terms.filter((term) => others.includes(term))) / weightOf(terms)
}

/** The bugs that match an error, a log line or a symptom, best first. Sharing a few words is no match. */
export function searchBugs(bugs: readonly CatalogueBug[], query: string): readonly CatalogueBug[] {
  const index = new MiniSearch({ fields: ["symptoms", "says", "more"], tokenize: extractTerms })
  const documents = bugs.map(({ symptoms = [], says, takes = "", harm, system, fix = "", story = [] }, id) => ({
    id,
    symptoms: symptoms.join("\n"),
    says: [says, system, takes, harm ? harms[harm] : ""].join("\n"),
    more: [fix, ...story].join("\n"),
  }))
  index.addAll(documents)
  const overlap = newOverlapScorer(documents.map(({ symptoms, says, more }) => [symptoms, says, more].join("\n")))
  const words = [...new Set(stemWords(query))]
  // The name of an error counts only as a whole.
  const required = /\s/.test(query.trim()) ? [] : pairWords(stemWords(query))
  function fits(id: number, terms: readonly string[]): boolean {
    const { symptoms = "", says = "" } = documents[id] ?? {}
    if (!required.every((pair) => terms.includes(pair))) return false
    if (required.length > 0 || words.length === 1) return true
    // A fix and a counterexample mention too many things to count here.
    if (overlap(words, extractTerms(`${symptoms}\n${says}`)) >= overlapMin.ofQuery) return true
    return extractPhrases(symptoms).some((phrase) => overlap(phrase, terms) >= overlapMin.ofSymptom)
  }
  const results = index
    .search(query, {
      tokenize: (text) => [...new Set(extractTerms(text))],
      boost: { symptoms: boosts.symptoms, more: boosts.details },
      boostTerm: (term) => (term.includes(" ") ? boosts.wordPair : 1),
      // Few people hit a bug that no release has.
      boostDocument: (id: number) => (bugs[id]?.releases === "none" ? boosts.unreleased : 1),
    })
    .filter(({ id, queryTerms }) => fits(id, queryTerms))
  return results
    .filter(({ score }) => score >= scoreShareMin * (results[0]?.score ?? 0))
    .flatMap(({ id }) => bugs[id] ?? [])
}
