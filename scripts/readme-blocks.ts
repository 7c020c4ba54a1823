import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { groupScripts } from "../conformance/findings/groups/scripts.ts"
import { atomic, twoPhaseCommit } from "../examples/two-phase-commit/two-phase-commit.ts"
import { type EvidenceKind, evidenceKinds, findEvidenceKind } from "../src/formats/spec/bug-evidence.ts"
import { type Bug, readOpenBugs } from "../src/formats/spec/bugs.ts"
import { glossary } from "../src/formats/spec/glossary.ts"
import { endingOf, endings } from "../src/incidents/events/endings.ts"
import { vocabularies } from "../src/incidents/events/vocabularies.ts"
import { assertModel } from "../src/index.ts"
import { formatBuild } from "../src/support/build-id.ts"
import { groupBy } from "../src/support/collections.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { actionTables } from "./action-tables.ts"
import { printed } from "./bundled-command.ts"
import { listBugsByGuarantee } from "./guarantee-bugs.ts"
import { headlineFigures } from "./headline-figures.ts"
import { listCurrentBugs, listCurrentEntries } from "./obstacles.ts"
import { peerTable } from "./peer-table.ts"
import { conditional, goals, propertiesByTopic } from "./property-tables.ts"
import { divergenceOutput, proofOutput, suiteOutput } from "./readme-outputs.ts"

/** A generated part of a page. */
export interface ReadmeBlock {
  /** Stands between `<!-- generated: NAME -->` and `<!-- end -->`. */
  readonly name: string
  readonly page: string
  readonly text: string
}

const fenced = (language: string, text: string): string => [`\`\`\`${language}`, text, "```"].join("\n")

const shell = (args: readonly string[], output: string): string =>
  fenced("console", `$ npx quorate ${args.join(" ")}\n${output}`)

/** Tables that come from data, and the failure of the example's test. */
export function quickBlocks(): readonly ReadmeBlock[] {
  return [
    { name: "kafka-events", page: incidentsPage, text: kafkaEvents() },
    { name: "endings", page: incidentsPage, text: endingsTable() },
    { name: "ensemble-events", page: incidentsPage, text: ensembleEvents() },
    { name: "actions", page: "docs/internals/real-code.md", text: actionTables() },
    ...listBugsByGuarantee(listCurrentBugs()).map((block) => ({ ...block, page: "docs/reference/guarantees.md" })),
    { name: "current-bugs", page: "docs/reference/bugs.md", text: bugsTable() },
    { name: "group-bugs", page: "docs/findings/consumer-groups.md", text: groupBugs() },
    { name: "figures", page: "README.md", text: headlineFigures() },
    { name: "peers", page: "BENCHMARKS.md", text: peerTable() },
    { name: "glossary", page: "docs/reference/glossary.md", text: glossaryTable() },
    { name: "properties", page: "docs/reference/modelled.md", text: propertiesByTopic() },
    { name: "goals", page: "docs/reference/modelled.md", text: goals() },
    { name: "conditional", page: "docs/reference/modelled.md", text: conditional() },
    {
      name: "failure",
      page: "examples/two-phase-commit/README.md",
      text: fenced("text", failure()),
    },
  ]
}

const incidentsPage = "docs/guides/incidents.md"

type EventRow = readonly [usage: string, meaning: string]

const eventRows = (model: string): readonly EventRow[] =>
  (vocabularies.get(model)?.words ?? []).map(({ usage, about }) => [`\`${usage}\``, about])

function kafkaEvents(): string {
  const [kraft, cluster] = [eventRows("kraft"), eventRows("cluster")]
  const isShared = ([usage]: EventRow): boolean => [kraft, cluster].every((rows) => rows.some(([one]) => one === usage))
  const isOwn = (row: EventRow): boolean => !isShared(row)
  return [
    table(["Event", "Meaning"], kraft.filter(isShared)),
    table(["Only with KRaft", "Meaning"], kraft.filter(isOwn)),
    table(["Only with ZooKeeper", "Meaning"], cluster.filter(isOwn)),
  ].join("\n\n")
}

/** An event that Kafka's tables explain in the same words is only named. */
function ensembleEvents(): string {
  const explained = new Set(eventRows("cluster").map((row) => row.join()))
  const { repeated = [], own = [] } = Object.groupBy(eventRows("zookeeper"), (row) =>
    explained.has(row.join()) ? "repeated" : "own",
  )
  const names = repeated.map(([usage]) => usage.replace(/ .*`/, "`")).join(", ")
  return `${table(["Event", "Meaning"], own)}\n\nThese events are the same as in Kafka: ${names}.`
}

function endingsTable(): string {
  const names = new Set(
    [...vocabularies.values()].flatMap(({ words }) => words.map(({ usage }) => usage.replace(/ .*/, ""))),
  )
  const rows = Object.entries(endings).map(([ending, when]) => {
    const own = [...names].filter((name) => endingOf(name) === ending).map((name) => `\`${name}\``)
    return [ending === "atOnce" ? "All others" : own.join(", "), when]
  })
  return table(["Events", "They have ended"], rows)
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n")

const glossaryTable = (): string =>
  table(
    ["Term", "Meaning"],
    glossary.map(({ term, says }) => [term, says]),
  )

/** Only the names, because `quorate bugs` describes each bug and its fix. */
function bugsTable(): string {
  const byModel = groupBy(listCurrentEntries(), (entry) => ("model" in entry ? `\`${entry.model}\`` : "None"))
  const rows = [...byModel].map(([model, bugs]) => {
    const names = (kind: EvidenceKind): string =>
      bugs
        .filter((bug) => findEvidenceKind(bug) === kind)
        .map(({ id }) => id)
        .join(", ")
    return [model, ...evidenceKinds.map(names)]
  })
  return table(["Model", "Real servers", "Server classes", "The model alone"], rows)
}

/** Those with a real run come first, in the order of their scripts. The page says once that all fixes are only in the model. */
function groupBugs(): string {
  const rank = ({ id }: Bug): number => [...Object.keys(groupScripts), id].indexOf(id)
  const bugs = readOpenBugs(join(packageRoot, "spec/bugs")).filter(({ model }) => model === "consumer-groups")
  const sections = bugs
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ id, says, story, source, fix }) => {
      const control = groupScripts[id]?.control
      const real = control ? `Real Kafka shows it, and does not if ${control}.` : "It was not run on real Kafka."
      return [
        `## ${id}`,
        `${says} ${real}`,
        story.map((line, at) => `${at + 1}. ${line}`).join("\n"),
        `Code: \`${"section" in source && source.section}\`. Fix: ${fix.replace("No release has a fix. In the model, ", "")}`,
      ]
    })
  return sections.join("\n\n")
}

/** The diagram in the README. */
export const counterexample = (): { readonly path: string; readonly text: string } => ({
  path: "docs/kip-101.svg",
  text: `${printed(["replay", "KIP-101", "--svg"])}\n`,
})

function failure(): string {
  try {
    assertModel(twoPhaseCommit("always"), [atomic], { seed: 1 })
  } catch (error) {
    // With the id, the page would change with each commit.
    return (error instanceof Error ? error.message : String(error)).replace(` (${formatBuild()})`, "")
  }
  throw new Error("the planted bug was not found")
}

/** A famous bug: found and replayed. And the outputs that need a planted bug. */
export async function searchBlocks(): Promise<readonly ReadmeBlock[]> {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-pages-"))
  try {
    const found = printed(["check", "kip-101", "--trace-dir", "found"], cwd)
    const trace = /replay (found\/\S+)/.exec(found)?.[1]
    if (trace === undefined) throw new Error(`no trace was written: ${found}`)
    const replay = ["replay", trace]
    return [
      { name: "divergence", page: "docs/guides/test.md", text: fenced("text", await divergenceOutput()) },
      { name: "suite-output", page: "README.md", text: fenced("text", await suiteOutput()) },
      { name: "replay", page: "docs/reference/traces.md", text: shell(replay, printed(replay, cwd)) },
    ]
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

export const proofBlock = (): ReadmeBlock => ({
  name: "proof-output",
  page: "README.md",
  text: fenced("text", proofOutput()),
})

const marked = (name: string): RegExp => new RegExp(`(<!-- generated: ${name} -->\n)(.*?)(<!-- end -->)`, "s")

/** The block of a page, or undefined where there is none of that name. */
export const blockIn = (page: string, name: string): string | undefined => marked(name).exec(page)?.[2]?.trimEnd()

/** The page with the block in its place. */
export function withBlock(page: string, { name, text }: ReadmeBlock): string {
  if (blockIn(page, name) === undefined) throw new Error(`there is no place for ${name}`)
  return page.replace(marked(name), (_all, start: string, _old, end: string) => `${start}${text}\n${end}`)
}
