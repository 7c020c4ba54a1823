import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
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
import {
  gateOutput,
  implementationOutput,
  incidentOutput,
  planOutput,
  proofOutput,
  suiteOutput,
} from "./readme-outputs.ts"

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

/** Tables that come from data, a short command, and the failure of the example's test. */
export function quickBlocks(): readonly ReadmeBlock[] {
  const survive = ["survive", "--controllers", "3"]
  const quorum = ["quorum", "3", "4", "5"]
  const incident = ["replay", incidentFile]
  return [
    { name: "incident", page: incidentsPage, text: codeBlock("yaml", incidentFile) },
    { name: "settled", page: incidentsPage, text: shell(incident, printed(incident)) },
    { name: "kafka-events", page: incidentsPage, text: eventsTable("kraft", "cluster") },
    { name: "endings", page: incidentsPage, text: endingsTable() },
    { name: "ensemble-events", page: incidentsPage, text: eventsTable("zookeeper") },
    { name: "survives", page: "docs/guides/survive.md", text: shell(survive, printed(survive)) },
    { name: "actions", page: "docs/internals/real-code.md", text: actionTables() },
    ...listBugsByGuarantee(listCurrentBugs()).map((block) => ({ ...block, page: "docs/reference/guarantees.md" })),
    { name: "current-bugs", page: "docs/reference/bugs.md", text: bugsTable() },
    { name: "group-bugs", page: "docs/findings/consumer-groups.md", text: groupBugs() },
    { name: "suite", page: "README.md", text: codeBlock("typescript", "examples/durability.test.ts") },
    { name: "figures", page: "README.md", text: headlineFigures() },
    { name: "peers", page: "BENCHMARKS.md", text: peerTable() },
    { name: "quorum", page: "docs/guides/quorums.md", text: shell(quorum, printed(quorum)) },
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
const plansPage = "docs/guides/plans.md"
const planFile = "examples/plan.yaml"
const incidentFile = "examples/incident.yaml"

const codeBlock = (language: string, file: string): string =>
  `\`\`\`${language}\n${readFileSync(join(packageRoot, file), "utf8")}\`\`\``

/** An event that only one of the models has is marked with that model. */
function eventsTable(...models: readonly string[]): string {
  const all = models.flatMap((model) => (vocabularies.get(model)?.words ?? []).map((word) => ({ model, ...word })))
  const rows = [...groupBy(all, ({ usage }) => usage)].map(([usage, [first, ...others]]) => [
    `\`${usage}\``,
    `${others.length + 1 < models.length ? `Only \`${first.model}\`: ` : ""}${first.about}`,
  ])
  return table(["Event", "Meaning"], rows)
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

/** The verdict on the history that the example records. */
export function judgedBlock(cwd: string): ReadmeBlock {
  const recorder = join(packageRoot, "examples/recorder/print.ts")
  writeFileSync(
    join(cwd, "history.ndjson"),
    spawnSync(process.execPath, ["--import", import.meta.resolve("tsx"), recorder]).stdout,
  )
  const judge = ["judge", "history.ndjson"]
  return { name: "judged", page: "docs/guides/judge-your-own.md", text: shell(judge, printed(judge, cwd)) }
}

/** A famous bug: found and replayed. A history, checked. And what the README's examples print. */
export async function searchBlocks(): Promise<readonly ReadmeBlock[]> {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-pages-"))
  try {
    const found = printed(["check", "kip-101", "--trace-dir", "found"], cwd)
    const trace = /replay (found\/\S+)/.exec(found)?.[1]
    if (trace === undefined) throw new Error(`no trace was written: ${found}`)
    const replay = ["replay", trace]
    return [
      judgedBlock(cwd),
      { name: "suite-output", page: "README.md", text: fenced("text", await suiteOutput()) },
      { name: "incident-output", page: "README.md", text: fenced("console", incidentOutput()) },
      { name: "gate-output", page: "README.md", text: fenced("console", gateOutput()) },
      { name: "plan-verdict", page: "README.md", text: fenced("console", planOutput()) },
      { name: "plan", page: plansPage, text: codeBlock("yaml", planFile) },
      { name: "plan-output", page: plansPage, text: shell(["check", planFile], printed(["check", planFile])) },
      { name: "implementation-output", page: "README.md", text: fenced("text", await implementationOutput()) },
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

/** Text without what differs from run to run: how long it took. */
export const maskTimes = (text: string): string => text.replaceAll(/\b[\d,.]+ (?:s|ms|min)\b/g, "some time")
