import MiniSearch from "minisearch"
import { extractTerms, isPair } from "./words.ts"

/**
 * The parameters of BM25. `b` is the penalty for a long text, and is low so that entries with many wordings do not
 * suffer. MiniSearch's `d` is a bonus for each shared term, which would favour those entries.
 */
const bm25 = { k: 1, b: 0.5, d: 0 }
/** A pair weighs less than a word, because its two words also score on their own. */
const pairBoost = 0.35

/** A text that shares terms with the question. */
export interface TextHit {
  /** Its index among the texts. */
  readonly at: number
  readonly score: number
  readonly terms: readonly string[]
}

export interface TextSearch {
  readonly hits: readonly TextHit[]
  /** The part of the question's words that some terms cover. A rare word weighs more. */
  readonly shareOf: (terms: readonly string[]) => number
}

/** Scores texts, each a list of lines, by BM25. */
export function searchTexts(texts: readonly (readonly string[])[], question: string): TextSearch {
  const asked = new Set(extractTerms(question))
  const index = new MiniSearch({
    fields: ["text"],
    tokenize: (text) => text.split("\n").flatMap(extractTerms),
    // The index serves one question. To leave out all other terms changes no score, and saves most of the time.
    processTerm: (term) => (asked.has(term) ? term : null),
  })
  index.addAll(texts.map((lines, id) => ({ id, text: lines.join("\n") })))
  const hits = index
    .search(question, { tokenize: () => [...asked], boostTerm: (term) => (isPair(term) ? pairBoost : 1), bm25 })
    // MiniSearch multiplies each score by the number of shared terms, which favours long texts.
    .map(({ id, score, queryTerms }): TextHit => ({ at: id, score: score / queryTerms.length, terms: queryTerms }))
  const weights = new Map(
    [...asked]
      .filter((term) => !isPair(term))
      .map((word) => {
        const count = hits.filter(({ terms }) => terms.includes(word)).length
        return [word, Math.log(1 + texts.length / Math.max(1, count))]
      }),
  )
  const weigh = (terms: Iterable<string>): number =>
    [...new Set(terms)].reduce((sum, term) => sum + (weights.get(term) ?? 0), 0)
  const weight = weigh(asked)
  return { hits, shareOf: (terms) => weigh(terms) / weight }
}
