import { action, afterHealing, always, type Model, type Story, sometimes } from "quorate"

type Name = "alice" | "bob" | "carol"

/** The whole state, as plain data. */
interface State {
  readonly participants: Readonly<Record<Name, "working" | "ready" | "committed" | "aborted">>
  readonly votes: Readonly<Record<Name, "yes" | "no" | null>>
  readonly coordinator: "undecided" | "commit" | "abort"
}

const names: readonly Name[] = ["alice", "bob", "carol"]

/** A participant votes yes, and must then follow the coordinator's decision. */
const vote = action<State, Name>("Vote", {
  kind: "protocol",
  choices: names,
  guard: ({ participants }, name) => participants[name] === "working",
  effect: ({ participants, votes }, name) => {
    participants[name] = "ready"
    votes[name] = "yes"
  },
})

/** The coordinator commits if everybody has voted yes, and aborts as soon as somebody votes no. */
const decide = action<State, "commit" | "abort">("Decide", {
  kind: "protocol",
  choices: ["commit", "abort"],
  guard: ({ coordinator, votes }, decision) =>
    coordinator === "undecided" &&
    (decision === "commit" ? names.every((name) => votes[name] === "yes") : names.some((name) => votes[name] === "no")),
  effect: (state, decision) => {
    state.coordinator = decision
  },
})

/** A participant receives the decision. */
const obey = action<State, Name>("Obey", {
  kind: "protocol",
  choices: names,
  guard: ({ coordinator, participants }, name) =>
    coordinator !== "undecided" && (participants[name] === "working" || participants[name] === "ready"),
  effect: ({ coordinator, participants }, name) => {
    participants[name] = coordinator === "commit" ? "committed" : "aborted"
  },
})

/** A participant times out and aborts. After voting yes it must not, so `always` is the bug. */
const giveUp = (givesUp: "untilVote" | "always") =>
  action<State, Name>("GiveUp", {
    kind: "fault",
    choices: names,
    guard: ({ participants }, name) =>
      participants[name] === "working" || (givesUp === "always" && participants[name] === "ready"),
    effect: ({ participants, votes }, name) => {
      participants[name] = "aborted"
      votes[name] ??= "no"
    },
  })

/** Optional: the columns and sentences of a timeline, and the arrows of a diagram. */
const story: Story<State> = {
  summary: ({ participants, coordinator }) => ({ ...participants, coordinator }),
  happenings(before, after, step) {
    if (step.action === "Decide") return [{ who: "the coordinator", does: `decides to ${after.coordinator}` }]
    const who = step.choice as Name
    if (step.action === "Obey")
      return [{ who, does: "obeys", arrow: { from: "coordinator", to: who, says: after.coordinator } }]
    const vote = before.votes[who] === null && { arrow: { from: who, to: "coordinator", says: `${after.votes[who]}` } }
    return [{ who, does: step.action === "Vote" ? "votes yes" : "gives up", ...vote }]
  },
}

/** Two-phase commit of three participants; `givesUp: "always"` is wrong. */
export const twoPhaseCommit = (givesUp: "untilVote" | "always"): Model<State> => ({
  name: "two-phase-commit",
  initial: {
    participants: { alice: "working", bob: "working", carol: "working" },
    votes: { alice: null, bob: null, carol: null },
    coordinator: "undecided",
  },
  actions: [vote, decide, obey, giveUp(givesUp)],
  story,
})

/** The protocol's invariant. */
export const atomic = always<State>({
  name: "atomic",
  says: "Nobody commits what another one aborts",
  broken: ({ participants }) => {
    const committed = names.find((name) => participants[name] === "committed")
    const aborted = names.find((name) => participants[name] === "aborted")
    return committed && aborted ? { committed, aborted } : null
  },
})

/** Without this goal, a protocol that never commits anything would pass. */
const committed = sometimes<State>({
  name: "committed",
  says: "Everybody commits",
  reached: (_before, { participants }) => names.every((name) => participants[name] === "committed"),
})

/** Checked after participants have stopped giving up, and everything else that can happen has happened. */
export const everybodyKnows = afterHealing<State>({
  name: "everybody-knows",
  says: "In the end everybody has committed or aborted",
  broken: ({ participants }) => {
    const waiting = names.filter((name) => participants[name] === "working" || participants[name] === "ready")
    return waiting.length > 0 ? { waiting } : null
  },
})

/** What `quorate check --module` reads. */
export const model = twoPhaseCommit("always")
export const properties = [atomic, committed, everybodyKnows]
