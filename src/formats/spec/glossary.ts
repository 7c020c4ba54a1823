/** One of Quorate's own words. */
export interface Word {
  readonly term: string
  /** What the literature on model checking and testing calls it. */
  readonly also: readonly string[]
  readonly says: string
}

/** `quorate explain` prints these, and `npm run readme` writes them to docs/reference/glossary.md. */
export const glossary: readonly Word[] = [
  {
    term: "promise",
    also: ["property"],
    says: "A claim about every run of a model. The flag `--property` and the library use the usual word.",
  },
  {
    term: "always",
    also: ["invariant", "safety", "safety property"],
    says: "A promise that must hold in every state: nothing bad happens. `alwaysNext` is the same for every step.",
  },
  {
    term: "afterHealing",
    also: ["liveness", "liveness property"],
    says: "A promise that something good happens in the end, once faults stop. It assumes that the system keeps taking its own steps (fairness).",
  },
  {
    term: "goal",
    also: ["reachability property"],
    says: "A state that some run should reach, written with `sometimes`. It shows that a check met the cases that its promises are about.",
  },
  {
    term: "notice",
    also: ["allowed outcome"],
    says: "Something bad that no promise forbids, such as a lost record with acks=1. A check reports it, and still passes.",
  },
  {
    term: "known defect",
    also: ["expected failure"],
    says: "A bug of a release that a scenario lists. A check that meets it reports it, corrects it, and goes on.",
  },
  {
    term: "sweep",
    also: ["pairwise testing"],
    says: "A part of `check`: one tiny exhaustive search for each pair of kinds of faults, and then for each triple.",
  },
  {
    term: "trace",
    also: ["counterexample"],
    says: "The steps that break a promise or reach a goal. `replay` runs them again.",
  },
  {
    term: "story",
    also: ["printed trace"],
    says: "The steps of a trace in sentences, with a column for each process.",
  },
  { term: "profile", also: ["release"], says: "The rule choices of one release of Kafka or ZooKeeper." },
  {
    term: "witness",
    also: ["linearization"],
    says: "An order of events in which a correct system gives all answers of a history.",
  },
  {
    term: "tape",
    also: ["recording"],
    says: "The events that real servers went through, and their state after each one.",
  },
  {
    term: "lockstep",
    also: ["differential test"],
    says: "The model follows a tape, and the two are compared after each event.",
  },
  { term: "stage", also: ["reproduce"], says: "To play the steps of a trace on real servers, with `replay --real`." },
  {
    term: "wrong model",
    also: ["mutant"],
    says: "A model with a rule that is wrong on purpose. It shows that a promise can fail.",
  },
  {
    term: "grain",
    also: ["level of abstraction"],
    says: "The level of detail of ZooKeeper or of the KRaft quorum. A finer one shows more bugs, and has more states.",
  },
  {
    term: "one log",
    also: ["abstract replication"],
    says: "The level of detail of the model `transactions`. Each partition is the log of its present leader, and a new leader may lack entries above the high watermark.",
  },
  {
    term: "prompt",
    also: ["synchronous delivery"],
    says: "The kinds of messages that arrive as soon as they are sent. This makes a search smaller.",
  },
  {
    term: "late",
    also: ["delay bound"],
    says: "The number of channels on which prompt messages may be delayed in one run.",
  },
  {
    term: "budgets",
    also: ["fault bounds"],
    says: "How often each fault or request may happen in one run. The flag `--budget` is something else: a time limit.",
  },
  {
    term: "divergence",
    also: ["incompatibility"],
    says: "An answer of a live server that breaks a rule of `quorate test`. The report shows each one once, with the few requests that lead to it.",
  },
  {
    term: "guarantee",
    also: ["requirement"],
    says: "A rule of `quorate test` that applications rely on. If a server breaks it, they lose, double or wrongly see data, or get stuck. That fails the test.",
  },
  {
    term: "convention",
    also: ["as Kafka does it", "as ZooKeeper does it"],
    says: "A rule of `quorate test` about a detail, such as the exact error code. A server that breaks it is reported, and still passes.",
  },
  {
    term: "unreported defect",
    also: ["candidate bug"],
    says: "A bug that the model predicts and no issue reports. It has a name such as `missed-epoch`, and commands also accept its number, CANDIDATE-5.",
  },
]
