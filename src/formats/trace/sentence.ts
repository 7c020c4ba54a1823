/**
 * Joins the events of a timeline's line into one English sentence. Each event has a subject (`who`) and a predicate
 * (`does`). Events with the same predicate share a plural subject, neighbours with the same subject are joined with
 * "and", and an event that another one implies is dropped.
 */
import type { Happening } from "../../engine/index.ts"
import { groupBy } from "../../support/collections.ts"
import { formatList } from "../../support/text.ts"

/** What happened, as one sentence: `brokers 1 and 3 copy r1; broker 2 crashes and leaves the ISR`. */
export function formatSentence(happenings: readonly Happening[]): string {
  const implied = new Set(happenings.flatMap(({ implies = [] }) => implies))
  const shown = happenings.filter(({ who, does }) => !implied.has(`${who} ${does}`))
  const clauses: { readonly subject: string; readonly predicates: string[] }[] = []
  for (const [does, same] of groupBy(shown, ({ does }) => does)) {
    const who = [...new Set(same.map((one) => one.who))]
    const subject = joinLinks(who) ?? joinSubjects(who)
    const predicate = who.length > 1 ? pluralise(does) : does
    const last = clauses.at(-1)
    // A predicate that has a clause of its own cannot go on with "and".
    if (last?.subject === subject && !hasClause(last.predicates.at(-1) ?? "")) last.predicates.push(predicate)
    else clauses.push({ subject, predicates: [predicate] })
  }
  return clauses.map(({ subject, predicates }) => `${subject} ${formatList(mergePredicates(predicates))}`).join("; ")
}

const hasClause = (predicate: string): boolean => predicate.replaceAll(/\(.*?\)/g, "").includes(", ")

/**
 * Joins neighbouring predicates that have the same object, as in `logs and applies r1`, or the same verb of receiving,
 * as in `gets the replicas 1,2 and epoch 1`.
 */
function mergePredicates(predicates: readonly string[]): readonly string[] {
  const all: { readonly verbs: string[]; readonly objects: string[] }[] = []
  for (const predicate of predicates) {
    const [verb = "", ...rest] = predicate.split(" ")
    const object = rest.join(" ")
    const last = all.at(-1)
    if (last?.objects.join() === object) last.verbs.push(verb)
    else if (last?.verbs.join() === verb && /^(gets?|receives?|miss(es)?)$/.test(verb)) last.objects.push(object)
    else all.push({ verbs: [verb], objects: [object] })
  }
  return all.map(({ verbs, objects }) => `${formatList(verbs)} ${formatList(objects)}`.trimEnd())
}

/** `broker 1`, `broker 3` → `brokers 1 and 3`; but `ZooKeeper 1 and 3`. */
export function joinSubjects(who: readonly string[]): string {
  const kinds = new Set(who.map((one) => one.slice(0, Math.max(one.lastIndexOf(" "), 0))))
  const [kind = ""] = kinds
  if (who.length < 2 || kinds.size > 1 || kind === "") return formatList(who)
  const plural = /^[A-Z]\S*$/.test(kind) ? kind : `${kind}s`
  return `${plural} ${formatList(who.map((one) => one.slice(kind.length + 1)).toSorted(byNumber))}`
}

/** Broker 9 comes before broker 10. */
const byNumber = (a: string, b: string): number => Number(a) - Number(b) || (a < b ? -1 : 1)

/** The links of one process to several others, in both directions: `the links between broker 2 and brokers 1 and 3`. */
function joinLinks(who: readonly string[]): string | undefined {
  const links = who.map((one) => /^the link from (.+) to (.+)$/.exec(one)?.slice(1) ?? [])
  const centre = links[0]?.find((end) => links.every((link) => link.includes(end)))
  const others = [...new Set(links.flat())].filter((end) => end !== centre)
  if (centre === undefined || others.length < 2 || links.length !== 2 * others.length) return undefined
  const byKind = groupBy(others, (one) => one.replace(/ \d+$/, ""))
  return `the links between ${centre} and ${[...byKind.values()].map(joinSubjects).join(", ")}`
}

const irregular: Readonly<Record<string, string>> = { is: "are", has: "have", does: "do" }

/** A verb in the third person, and the rest, for several: `copies r1` → `copy r1`. */
function pluralise(does: string): string {
  const [verb = "", ...rest] = does.split(" ")
  const regular = verb.endsWith("ies") ? `${verb.slice(0, -3)}y` : verb.replace(/(?<=sh|ch|ss|x|o)es$|s$/, "")
  return [irregular[verb] ?? regular, ...rest.map((word) => (word === "its" ? "their" : word))].join(" ")
}
