import { kafkaTerms } from "./kafka-terms.ts"
import type { GlossaryEntry } from "./terms.ts"
import { testingTerms } from "./testing-terms.ts"

/** Terms that have no usual name. `npm run generate -- readme` writes them to docs/reference/glossary.md. */
export const glossary: readonly GlossaryEntry[] = [
  {
    term: "scenario",
    also: [],
    says: "A YAML file that tells `check` what to search: a model, its configuration, and the faults to inject.",
  },
  {
    term: "general scenario",
    also: [],
    says: "A bundled scenario that allows every fault and request of its model, such as `kraft`, `default` (Kafka with ZooKeeper) or `ensemble`.",
  },
  {
    term: "rule",
    also: [],
    says: "One behaviour of Kafka or ZooKeeper, such as how a follower truncates its log, with its source.",
  },
  {
    term: "choice",
    also: ["rule choice"],
    says: "A configuration key that selects a variant of a rule, such as `kafka.truncation`. The key `choice` in a step of a trace is unrelated: it holds the action's parameters.",
  },
  { term: "profile", also: ["release"], says: "The rule choices that match one Kafka or ZooKeeper release." },
  {
    term: "budget",
    also: ["budgets", "fault bounds"],
    says: "How often a fault or request may happen in one run. The `--budget` flag is unrelated: it sets a time limit.",
  },
  {
    term: "goal",
    also: ["reachability property"],
    says: "A state that some run should reach, written with `sometimes`. It shows that a check exercised the cases that its properties cover.",
  },
  {
    term: "sweep",
    also: ["pairwise testing"],
    says: "A phase of `check` that runs a small exhaustive search for each pair of fault types, and then for each triple.",
  },
  {
    term: "grain",
    also: ["level of abstraction"],
    says: "The setting for how much detail the ZooKeeper or KRaft quorum model has. A finer grain shows more bugs, but has more states.",
  },
  {
    term: "one log",
    also: ["abstract replication"],
    says: "How the `transactions` model simplifies replication. Each partition is just its current leader's log, and a new leader may lack entries above the high watermark.",
  },
  {
    term: "prompt",
    also: ["synchronous delivery"],
    says: "The setting that lists the message types that are always delivered immediately. The search then tries no delays of those messages, so it has fewer states.",
  },
  {
    term: "late",
    also: ["delay bound"],
    says: "The setting that allows exceptions to `prompt`. With `late: 1`, any one connection in each run may delay its messages in one direction.",
  },
  {
    term: "convention",
    also: ["as Kafka does it", "as ZooKeeper does it"],
    says: "A detail of Kafka's or ZooKeeper's behaviour that `quorate test` compares, such as the exact error code. A server that differs in it is reported, but still passes.",
  },
]

/** Every term that `quorate explain` defines without a run of the model. */
export const allGlossaryEntries: readonly GlossaryEntry[] = [...kafkaTerms, ...testingTerms, ...glossary]
