/** A term that `quorate explain` defines. */
export interface GlossaryEntry {
  readonly term: string
  /** Other names that lead to it, including those in ids, files and earlier versions. */
  readonly also: readonly string[]
  readonly says: string
}

/** Terms that have no usual name. `npm run generate -- readme` writes them to docs/reference/glossary.md. */
export const glossary: readonly GlossaryEntry[] = [
  {
    term: "scenario",
    also: [],
    says: "A YAML file that tells `check` what to search: a model, its configuration, and the faults to inject.",
  },
  {
    term: "rule",
    also: [],
    says: "One behaviour of Kafka or ZooKeeper, such as how a follower truncates its log, with its source.",
  },
  {
    term: "choice",
    also: ["rule choice"],
    says: "A configuration key that selects a variant of a rule, such as `kafka.truncation`. In a trace step, it holds the action's parameters.",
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
    says: "The setting that lists the message types to deliver immediately, which makes a search smaller.",
  },
  {
    term: "late",
    also: ["delay bound"],
    says: "The setting for how many channels may still delay `prompt` messages in one run.",
  },
  {
    term: "convention",
    also: ["as Kafka does it", "as ZooKeeper does it"],
    says: "A rule of `quorate test` about a detail, such as the exact error code. A violation is reported, but the server still passes.",
  },
]

/** The usual terms of model checking and testing, as they apply to Quorate. */
const usualTerms: readonly GlossaryEntry[] = [
  {
    term: "property",
    also: ["promise"],
    says: "A statement that must hold in every run of a model. Select one with `--property`.",
  },
  {
    term: "invariant",
    also: ["always", "safety", "safety property"],
    says: "A property that must hold in every state, written with `always`. Use `alwaysNext` for one that must hold for every step.",
  },
  {
    term: "liveness property",
    also: ["afterHealing", "liveness"],
    says: "A property that must eventually hold once faults stop, written with `afterHealing`. It assumes that the system keeps taking its own steps (fairness).",
  },
  {
    term: "allowed outcome",
    also: ["notice"],
    says: "Something bad that no property forbids, such as a lost record with acks=1. A check reports it and still passes.",
  },
  {
    term: "known bug",
    also: ["known defect", "expected failure"],
    says: "A bug in a release that a scenario lists under `knownDefects`. A check that hits it reports it, applies its fix to the model, and continues.",
  },
  {
    term: "trace",
    also: ["counterexample"],
    says: "The steps that violate a property (a counterexample) or reach a goal. Run them again with `replay`.",
  },
  {
    term: "timeline",
    also: ["story", "printed trace"],
    says: "A trace printed as sentences, with a column for each process.",
  },
  {
    term: "linearization",
    also: ["witness"],
    says: "An order of events in which a correct system returns all the responses in a history.",
  },
  {
    term: "recording",
    also: ["tape"],
    says: "The events that real servers went through, and their state after each one.",
  },
  {
    term: "differential test",
    also: ["lockstep"],
    says: "The model replays a recording of real servers, and the two are compared after each event.",
  },
  { term: "reproduce", also: ["stage"], says: "To run the steps of a trace on real servers, with `replay --real`." },
  {
    term: "mutant",
    also: ["wrong model"],
    says: "A model with a rule that is wrong on purpose. It shows that a property can fail.",
  },
  {
    term: "incompatibility",
    also: ["divergence"],
    says: "A server response that violates a rule of `quorate test`. The report shows each one once, with the few requests that lead to it.",
  },
  {
    term: "guarantee",
    also: ["requirement"],
    says: "A rule of `quorate test` that applications rely on. A violation fails the test, because applications could lose or duplicate data, read wrong data, or get stuck.",
  },
  {
    term: "unreported bug",
    also: ["unreported defect", "candidate bug"],
    says: "A bug that the model predicts and no issue reports. It has a name such as `missed-epoch`, and commands also accept its number, CANDIDATE-5.",
  },
]

/** Every term that `quorate explain` defines without a run of the model. */
export const allGlossaryEntries: readonly GlossaryEntry[] = [...usualTerms, ...glossary]
