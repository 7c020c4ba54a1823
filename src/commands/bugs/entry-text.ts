import type { BugEffect } from "../../formats/spec/effects.ts"
import { harms } from "../../formats/spec/impact.ts"
import { type CatalogueBug, modeOf } from "../../formats/spec/release-bugs.ts"
import type { CatalogueEntry } from "./catalogue.ts"

/** The texts by which an entry of any kind is found. */
export interface EntryText {
  /** What programs print, with `…` for a part that varies. */
  readonly messages: readonly string[]
  /** What users observe, and what the entry says about itself. */
  readonly statements: readonly string[]
  /** What users observe of this entry and of others with its effect. */
  readonly shared: readonly string[]
  /** The product, the trigger and the remedy. They help to rank an entry, but identify none. */
  readonly details: readonly string[]
}

const hasEffect = ({ id, property = "" }: CatalogueBug, { bugs, properties }: BugEffect): boolean =>
  bugs.includes(id) || properties.includes(property)

const describeEffects = (effects: readonly BugEffect[]): Pick<EntryText, "messages" | "shared"> => ({
  messages: effects.flatMap(({ messages }) => messages),
  shared: effects.flatMap(({ symptoms }) => symptoms),
})

/** Keeps only the first two statements, which for a common error or a report are its name and its first sentence. */
export const keepHeadline = ({ statements }: EntryText): EntryText => ({
  messages: [],
  statements: statements.slice(0, 2),
  shared: [],
  details: [],
})

export function describeEntry(entry: CatalogueEntry, effects: readonly BugEffect[]): EntryText {
  switch (entry.kind) {
    case "usualCause": {
      const { id, messages, symptoms, cause, check } = entry.error
      return { messages, statements: [id, ...symptoms], shared: [], details: [cause, check] }
    }
    case "report": {
      const { name, about, happened, model } = entry.report
      return {
        ...describeEffects(effects.filter(({ reports }) => reports.includes(name))),
        statements: [name, about, happened],
        details: [model === "cluster" ? "Kafka" : model],
      }
    }
    case "bug": {
      const { says, system, takes = "", harm, symptoms = [] } = entry.bug
      return {
        ...describeEffects(effects.filter((effect) => hasEffect(entry.bug, effect))),
        statements: [says, ...symptoms],
        details: [system, modeOf(entry.bug) ?? "", takes, harm === undefined ? "" : harms[harm]],
      }
    }
  }
}
