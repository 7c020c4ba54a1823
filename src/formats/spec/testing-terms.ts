import type { GlossaryEntry } from "./terms.ts"

/** The usual terms of model checking and testing, as they apply to Quorate. */
export const testingTerms: readonly GlossaryEntry[] = [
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
    also: ["afterHealing", "leadsTo", "liveness"],
    says: "A property that must eventually hold once faults stop, written with `afterHealing`, or while they continue, written with `leadsTo`. It assumes that the system keeps taking its own steps (fairness).",
  },
  {
    term: "allowed outcome",
    also: ["notice"],
    says: "Something bad that Kafka allows, such as a record that a consumer skips. A check reports it, and fails only if a weak setting has cost an acknowledged record.",
  },
  {
    term: "known bug",
    also: ["known defect", "expected failure"],
    says: "A bug that a release has. A search that hits it applies its fix to the model, and continues. It fails if the bug harms clients, a later release fixes it, and `knownBugs` does not list it.",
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
    says: "A property that applications rely on, such as that acknowledged records survive, apart from the exemptions in docs/reference/guarantees.md. In `quorate test`, it is a rule whose violation fails the test, unlike a convention.",
  },
  {
    term: "unreported bug",
    also: ["unreported defect", "candidate bug"],
    says: "A bug that the model predicts and no issue reports. It has a name such as `missed-epoch`, and commands also accept its number, CANDIDATE-5.",
  },
  {
    term: "model",
    also: ["specification"],
    says: "A protocol written as an initial state and the actions that change it. It has the system's rules, but none of its code.",
  },
  {
    term: "model checker",
    also: ["model checking"],
    says: "A tool that explores the states of a model, and checks properties in each one.",
  },
  {
    term: "property tester",
    also: ["property testing", "property-based testing"],
    says: "A tool that checks a property on many random inputs, and shrinks an input that fails. Here, an input is a run of a model.",
  },
  {
    term: "state",
    also: ["reachable state"],
    says: "All data of a model at one moment, such as logs and messages in flight. A state is reachable if some run leads to it.",
  },
  {
    term: "action",
    also: ["step"],
    says: "One thing that can happen in a model, with a guard that says when, and an effect on the state. A step is an action with its parameters.",
  },
  {
    term: "run",
    also: ["random run"],
    says: "A sequence of steps from an initial state. Random runs find bugs, but prove nothing.",
  },
  {
    term: "exhaustive search",
    also: ["exhaustive", "proof"],
    says: "A search that visits every reachable state. If it finishes, it proves the checked properties, but only for that configuration.",
  },
  {
    term: "breadth first",
    also: ["depth first"],
    says: "Two orders of an exhaustive search. Quorate searches breadth first: it visits the states nearest to the start first, so an invariant's counterexample is a shortest one. A depth-first search follows one run to its end, and then backtracks.",
  },
  {
    term: "engine",
    also: [],
    says: "The code that picks steps and checks properties. `--engine` selects how it searches.",
  },
  { term: "violation", also: [], says: "A state, step or run in which a property does not hold." },
  {
    term: "shrinking",
    also: ["shrink"],
    says: "Removing steps from a counterexample while it still violates the property.",
  },
  {
    term: "seed",
    also: [],
    says: "The number that determines the random choices of a search. Within one version of Quorate, the same seed gives the same runs.",
  },
  {
    term: "fault",
    also: ["failure", "fault injection"],
    says: "An event that the system should tolerate, such as a crash or a network partition.",
  },
  {
    term: "race",
    also: ["race condition"],
    says: "A bug that shows only if concurrent events happen in a certain order.",
  },
  { term: "mutation score", also: ["mutation testing"], says: "The share of mutants that a check detects." },
  { term: "twin", also: [], says: "A test that repeats a suite with a broken rule, and expects a violation." },
  {
    term: "fast-check",
    also: [],
    says: "A property testing library for JavaScript. It runs the tests that use `clusterRuns` or `modelRun`, and gives `check` its random numbers.",
  },
  {
    term: "arbitrary",
    also: ["modelRun"],
    says: "A fast-check generator of random values, which can also shrink them. `modelRun` is the arbitrary of a model's runs.",
  },
  {
    term: "draft",
    also: ["immer"],
    says: "A mutable stand-in for an immutable state, as in the library immer. An action changes the draft, and the result is the next state.",
  },
  {
    term: "adapter",
    also: [],
    says: "Your code that lets `test --adapter` drive your own implementation of a replicated log or a quorum.",
  },
  {
    term: "history",
    also: ["client history"],
    says: "A log of the requests that clients sent and the responses that they got. `judge` checks whether a correct system could have responded so.",
  },
  { term: "TLC", also: ["TLA+"], says: "The model checker for specifications in the language TLA+." },
  { term: "Spin", also: [], says: "A model checker that compiles a model in the language Promela to a C program." },
]
