/**
 * The format of the rule catalogue in `spec/rules`, and its reader. Each rule states one behaviour of Kafka or
 * ZooKeeper with its source, what older releases did instead, and what the model leaves out. Actions cite rules by
 * their ids.
 */
import { existsSync, readdirSync } from "node:fs"
import { join, relative } from "node:path"
import * as z from "zod"
import { QuorateError } from "../../support/errors.ts"
import { inputError } from "../../support/problem.ts"
import { checkDocument } from "../../support/validate.ts"
import { readDocument, type SpecDocument } from "../../support/yaml/document.ts"
import { impact } from "./impact.ts"
import { versionSchema } from "./versions.ts"

const code = z.strictObject({
  repo: z.string().regex(/^[\w.-]+\/[\w.-]+$/, "owner/name of a repository"),
  commit: z.string().regex(/^[0-9a-f]{7,40}$/, "a commit: 7 to 40 hexadecimal digits"),
  path: z.string().min(1),
  lines: z.array(z.int().min(1)).min(1).max(2).optional().meta({ description: "First and last line." }),
})

const text = z.strictObject({
  document: z.string().min(1).meta({ description: "A KIP, a JIRA issue, a paper, a manual page." }),
  section: z.string().min(1).optional(),
})

/** Where something can be read: code at a commit, or a document. */
export const sourceSchema = z.union([code, text])

const backports = z.array(versionSchema).min(1).optional().meta({
  description: "The first release with the same change in each line before that of `until`.",
})

/** What a version did differently: which value of the choice, and from which release until which. */
const formerSchema = z.strictObject({
  is: z.string().min(1).meta({ description: "The value of the choice." }),
  from: versionSchema
    .optional()
    .meta({ description: "The first release that did this; left out if the oldest version did." }),
  until: versionSchema.optional().meta({
    description:
      "The first release that does it differently, in the newest line that got the change; left out if there is none.",
  }),
  backports,
  see: z.string().min(1).meta({ description: "The issue, proposal or commit that changed it." }),
  bug: z
    .strictObject({
      says: z.string().min(1).meta({ description: "What goes wrong, in one sentence." }),
      harm: impact.harm,
      needs: impact.needs,
    })
    .optional()
    .meta({
      description:
        "Set if this behaviour is a bug without an entry in spec/bugs. `quorate bugs` lists it under `see` for these releases.",
    }),
})

export type FormerBehaviour = z.infer<typeof formerSchema>

/** A bug or incident of real clusters that the model cannot show, because it simplifies the rule. */
const hiddenSchema = z.strictObject({
  see: z
    .string()
    .regex(
      /^([A-Z]+-\d+|[\w.-]+\/[\w.-]+#\d+|https:\/\/\S+)$/,
      "an issue such as KAFKA-5473 or owner/name#12, or a link",
    )
    .meta({ description: "The issue, proposal or page that reports it." }),
  says: z.string().min(1).meta({ description: "What happens there, in one sentence." }),
  from: versionSchema
    .optional()
    .meta({ description: "The first release that does this; left out if the oldest does." }),
  until: versionSchema
    .optional()
    .meta({ description: "The first x.y.0 release without this behaviour; left out if all have it." }),
  backports,
  system: z.string().min(1).optional().meta({
    description:
      "The system of which this is true, such as cluster for a Kafka with ZooKeeper; left out if it is true of all.",
  }),
})

export type HiddenBug = z.infer<typeof hiddenSchema>

/** Stands for the list where a search found no report. */
const noneFound = "none found"

/** One rule of the real systems, in a sentence, with its source pinned. */
const ruleSchema = z
  .strictObject({
    id: z.string().regex(/^[a-z][\w-]*(\.[\w-]+)+$/, "an id of at least two parts, such as kafka.election.clean"),
    says: z.string().min(1).meta({ description: "The current rule in one plain sentence, in our own words." }),
    details: z.string().min(1).optional().meta({
      description:
        "Conditions, special cases and reasons that the sentence leaves out, and what the other values of the choice do.",
    }),
    source: sourceSchema.meta({ description: "Where it can be read: code at a commit, or a document." }),
    also: z
      .array(z.union([z.string().min(1), sourceSchema]))
      .optional()
      .meta({ description: "More places to read about it: issues, KIPs, or sources." }),
    reference: z
      .union([z.string(), z.array(z.string())])
      .optional()
      .meta({ description: "Labels for other tools. Only `quorate rules --json` prints them." }),
    since: z.string().optional().meta({ description: "The first version that has the rule, if that is certain." }),
    choice: z
      .string()
      .optional()
      .meta({ description: "The key of the configuration that changes the rule, such as kafka.truncation." }),
    history: z.array(formerSchema).min(1).optional().meta({
      description: "What older versions did, the oldest first. Profiles of versions are made from it.",
    }),
    unnoticed: z
      .record(z.string(), z.string().min(1))
      .optional()
      .meta({ description: "For a value of the choice: why it violates no property of the models." }),
    status: z.enum(["modelled", "out of scope"]),
    coarse: z
      .string()
      .optional()
      .meta({ description: "What the model leaves out or simplifies, and why that is sound." }),
    hides: z
      .union([z.literal(noneFound), z.array(hiddenSchema).min(1)])
      .optional()
      .meta({
        description: `Published bugs and reports that no model with this rule can show, because of what \`coarse\` leaves out or because the rule is out of scope. Or \`${noneFound}\`. \`coarse\` requires it. \`quorate profiles NAME\` prints those that only some releases have.`,
      }),
    reason: z.string().optional().meta({ description: "Why it is out of scope." }),
  })
  .refine((rule) => rule.coarse === undefined || rule.hides !== undefined, {
    path: ["coarse"],
    message: `expected \`hides\` beside \`coarse\` (the published bugs that are hidden by what is left out, or \`${noneFound}\`), found none`,
  })
  .refine((rule) => rule.status === "modelled" || rule.reason !== undefined, {
    path: ["status"],
    message: "expected a `reason` for what is out of scope, found none",
  })
  .refine((rule) => rule.unnoticed === undefined || rule.choice !== undefined, {
    path: ["unnoticed"],
    message: "expected a `choice` for the values in `unnoticed`, found none",
  })
  .refine((rule) => rule.history === undefined || rule.choice !== undefined, {
    path: ["history"],
    message: "expected a `choice` whose history this is, found none",
  })
  .meta({ dependencies: { coarse: ["hides"] } })

/** A file of the catalogue: a list of rules. */
export const rulesSchema = z.array(ruleSchema).min(1)

export type RuleSource = z.infer<typeof sourceSchema>

export interface SpecRule extends z.infer<typeof ruleSchema> {
  /** The file that it stands in, below the folder of rules. */
  readonly file: string
}

/** The published bugs and reports that a rule hides. */
export const hiddenBy = ({ hides = noneFound }: Pick<SpecRule, "hides">): readonly HiddenBug[] =>
  hides === noneFound ? [] : hides

/** All rules of a folder and the folders in it, in the order of files and lines; ids are unique. */
export const readRules = (folder: string): readonly SpecRule[] => readRulesWithPlaces(folder).map(({ rule }) => rule)

/** A rule, and where it stands. */
export interface PlacedRule {
  readonly rule: SpecRule
  readonly document: SpecDocument
  /** Its place in the list of its document. */
  readonly index: number
}

/** Like `readRules`, with the place of each rule, for the errors of further checks. */
export function readRulesWithPlaces(folder: string): readonly PlacedRule[] {
  const rules = new Map<string, PlacedRule>()
  for (const path of rulesFiles(folder)) {
    const document = readDocument(path)
    const file = relative(folder, path).replaceAll("\\", "/")
    for (const [index, rule] of checkDocument(document, rulesSchema).entries()) {
      const other = rules.get(rule.id)?.rule
      const says = `expected each id once, found ${rule.id} again (it is in ${other?.file} too)`
      if (other !== undefined) throw inputError("BAD_SPEC", path, [{ ...document.place([index, "id"]), says }])
      rules.set(rule.id, { rule: { ...rule, file }, document, index })
    }
  }
  return [...rules.values()]
}

function rulesFiles(folder: string): readonly string[] {
  if (!existsSync(folder)) throw new QuorateError("FILE", `${folder}: there is no such folder`)
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".yaml"))
    .toSorted()
    .map((file) => join(folder, file))
}
