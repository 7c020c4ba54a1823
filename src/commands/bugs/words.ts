// Reduces questions and entries to terms, so that the usual ways of saying the same thing become equal.
import { stemmer } from "stemmer"
import { cached } from "../../support/collections.ts"
import { stopWords, synonyms } from "./vocabulary.ts"

/** The words and numbers of a text in lower case. `OutOfOrderSequence` and `OUT_OF_ORDER_SEQUENCE` have the same ones. */
export const splitWords = (text: string): readonly string[] =>
  text
    .replaceAll(/\b[a-z]+n['’]t\b/gi, (verb) => (/^can/i.test(verb) ? "cannot" : `${verb.slice(0, -3)} not`))
    .replaceAll(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/g, " ")
    .toLowerCase()
    .match(/[a-z]+|\d+/g) ?? []

const stems = new Map<string, string>()
/** Short words are not stemmed, because the stemmer would turn "one" into "on". */
const stem = (word: string): string => (word.length <= 3 ? word : cached(stems, word, () => stemmer(word)))
const stemPhrase = (phrase: string): readonly string[] => splitWords(phrase).map(stem)

const stopStems = new Set(stopWords.map(stem))
const usualStems = new Map(
  Object.entries(synonyms).flatMap(([usual, others]) =>
    others.map((other) => [stemPhrase(other).join(" "), stemPhrase(usual)] as const),
  ),
)
/** The lengths of the synonyms that begin with a stem, longest first. */
const synonymLengths = new Map<string, number[]>()
for (const words of [...usualStems.keys()].map((key) => key.split(" ")).sort((a, b) => b.length - a.length))
  cached(synonymLengths, words[0] ?? "", () => []).push(words.length)

function replaceSynonyms(words: readonly string[]): readonly string[] {
  const replaced: string[] = []
  let next = 0
  for (const [at, word] of words.entries()) {
    if (at < next) continue
    const findUsual = (length: number): readonly string[] | undefined =>
      usualStems.get(words.slice(at, at + length).join(" "))
    const length = synonymLengths.get(word)?.find(findUsual)
    replaced.push(...((length && findUsual(length)) || [word]))
    next = at + (length ?? 1)
  }
  return replaced
}

const numerals = ["zero", "one", "two", "three", "four", "five", "six", "seven"]
const javaPackage = /\b(?:org|java|javax|io|com|kafka)(?:\.[a-z]+){1,8}\.(?=[A-Z])/g
/** Unlike other numbers, a small count of servers or acknowledgements often is the point of a question. */
const smallCount = /(?<![\w.-])[1-7](?= (?:node|broker|server|replica|controller|to \d|of \d))|(?<=acks ?= ?)[01]\b/g

/** The stems of the words that carry meaning. */
function stemWords(text: string): readonly string[] {
  const plain = text
    .replaceAll(javaPackage, "")
    // `__consumer_offsets` becomes one word, because it would otherwise match every text about a consumer's offsets.
    .replaceAll("consumer_offsets", "offsetstopic")
    .replaceAll(/(?<=leader\W{1,3})-1\b/gi, "none")
    .replaceAll(smallCount, (digit) => numerals[Number(digit)] ?? digit)
    .replaceAll(/\d+/g, " ")
  return replaceSynonyms(stemPhrase(plain)).filter((word) => word.length > 1 && !stopStems.has(word))
}

/** Many entries share a line, and both the ranking and the test for a match read it. */
const termsByLine = new Map<string, readonly string[]>()

/** The words of a line, and each pair of neighbours, so that a phrase outranks its scattered words. */
export const extractTerms = (line: string): readonly string[] =>
  cached(termsByLine, line, () => {
    const words = stemWords(line)
    return [...words, ...words.slice(1).map((word, at) => `${words[at]} ${word}`)]
  })

export const isPair = (term: string): boolean => term.includes(" ")
