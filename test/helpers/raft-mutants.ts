// Mutants of the example's Raft, for the requirements in docs/reference/raft-requirements.md that none of its own bugs violates.
//
// A mutant is a few edits of the example's source, so the example needs no switch for it and stays short enough to read.

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { NodeAdapter } from "quorate"
import type { AdapterRule } from "../../src/adapters/protocol/rules.ts"
import { packageRoot } from "../../src/support/package-root.ts"

/** The text must occur exactly once in the example. In its replacement, `$&` stands for that text. */
type Edit = readonly [text: string, replacement: string]

/** A correct Raft. */
interface RaftVariant {
  readonly adapter: "plain" | "production"
  readonly edits: readonly Edit[]
}

interface RaftMutant {
  readonly of: RaftVariant
  /** The rule for its requirement, and then those that a run may violate earlier. */
  readonly rules: readonly [AdapterRule, ...AdapterRule[]]
  readonly edits: readonly Edit[]
}

const plain: RaftVariant = { adapter: "plain", edits: [] }
const production: RaftVariant = { adapter: "production", edits: [] }

/** The requests of a candidate say whether a transfer has started it. */
const marksTransfers: readonly Edit[] = [
  ["#campaign(isPreVoting: boolean)", "#campaign(isPreVoting: boolean, isTransfer = false)"],
  ["this.#mayCampaign) this.#campaign(false)", "this.#mayCampaign) this.#campaign(false, true)"],
  ['type: isPreVoting ? "pre-vote" : "vote",', "$& isTransfer,"],
]

const offersTransfers: Edit = [
  "powerLoss: () => disk.losePower(),",
  "$& transferLeadership: (target) => raft.transferLeadership(target),",
]

export const raftVariants = {
  transfers: { adapter: "plain", edits: [offersTransfers, ...marksTransfers] },
  /** An append has one entry, and a rejection leads back to the follower's commit index. So an append can end before a conflict. */
  smallBatches: {
    adapter: "plain",
    edits: [
      ["entries: this.#log.entriesAfter(prevIndex),", "entries: this.#log.entriesAfter(prevIndex).slice(0, 1),"],
      ["Math.min(prevIndex - 1, this.#log.lastIndex)", "Math.min(prevIndex - 1, this.#commitIndex)"],
      [
        "progress.next = progress.match + 1",
        `if (progress.next <= progress.match && progress.match < this.#log.lastIndex) this.#replicate(follower, progress.match)
        $&`,
      ],
    ],
  },
  /** A follower applies one entry for each append, so it is often midway. Each leader begins with an empty entry. */
  slowApply: {
    adapter: "plain",
    edits: [
      ["Math.min(commitIndex, index)", "Math.min(commitIndex, index, this.#commitIndex + 1)"],
      ["if (this.#log.membersIndex > this.#commitIndex || this.members.outgoing) this.#append", "this.#append"],
    ],
  },
  /** A leader reads locally for four ticks after it has sent an append that a majority confirms. */
  leases: {
    adapter: "plain",
    edits: [
      offersTransfers,
      ...marksTransfers,
      ["  electionTicks,\n  startNode(host) {\n    const disk", "synchronizedClocks: true, $&"],
      [
        "#leaseTicks = 0\n  #first",
        "#now = 0; #echo = 0; #transferTerm = 0; #leaseTicks = electionTicks / 2\n  #first",
      ],
      ["      this.#leaseTicks = 0\n", ""],
      ["this.#leaseTicks -= 1", "$&; this.#now += 1"],
      ["{ ...body, term: this.#disk.term }", "{ ...body, term: this.#disk.term, sentAt: this.#now, echo: this.#echo }"],
      [
        "if (message.term > this.#disk.term) {",
        `if (message.type === "vote" && !message.isTransfer && this.#leaseTicks > 0) return
        this.#echo = message.sentAt
        $&`,
      ],
      ["#handleReply({ type,", "#handleReply({ echo, type,"],
      ["this.#heard.add(follower)", "$&; if (isStored) progress.leaseEnd = echo + 4"],
      ["const { match = 0 } =", "this.#transferTerm = this.#disk.term; $&"],
      [
        'if (this.#bug !== "local-read" || !seemsCurrent)',
        `const grantors = [...this.#progress].flatMap(([peer, { leaseEnd }]) => (leaseEnd > this.#now ? peer : []))
        const hasLease = this.#isQuorum([this.#options.id, ...grantors]) && this.#transferTerm < this.#disk.term
        if (!hasLease || !seemsCurrent)`,
      ],
    ],
  },
} as const satisfies Record<string, RaftVariant>

const { transfers, smallBatches, slowApply, leases } = raftVariants

const mutant = (of: RaftVariant, rules: RaftMutant["rules"], ...edits: readonly Edit[]): RaftMutant => ({
  of,
  rules,
  edits,
})

/** A lost entry shows first in any of these. The node itself fails if a leader overwrites a committed entry. */
const loss: RaftMutant["rules"] = [
  "leader-has-committed-entries",
  "one-leader-per-epoch",
  "acknowledged-writes-survive",
  "committed-logs-agree",
  "reads-are-linearizable",
  "no-node-fails",
]

const twoLeaders: RaftMutant["rules"] = ["one-leader-per-epoch", ...loss]
const stall: RaftMutant["rules"] = ["majority-acknowledges-writes", "every-node-catches-up"]
const lag: RaftMutant["rules"] = ["every-node-catches-up", "majority-acknowledges-writes"]
/** A node with the wrong voters can break almost anything. */
const wrongVoters: RaftMutant["rules"] = [...lag, "voters-agree", "counted-entries-are-stored", ...loss]

const onBoot = (code: string): Edit => ['if (this.#bug === "vote-not-saved")', `${code}; $&`]
const onReceive = (code: string): Edit => ["if (message.term > this.#disk.term) {", `${code}; $&`]
const onRead = (code: string): Edit => ["const seemsCurrent =", `${code}; $&`]
const isStranger = "!listVoters(this.members).includes(from)"
const logLead = "lastTerm - this.#log.termAt(this.#log.lastIndex) || lastIndex - this.#log.lastIndex"

export const raftMutants: Readonly<Record<string, RaftMutant>> = {
  // Terms and elections
  "term-not-saved": mutant(
    plain,
    ["votes-and-epochs-are-kept"],
    onBoot("this.#disk.term = this.#log.termAt(this.#log.lastIndex)"),
  ),
  "newer-term-ignored": mutant(
    production,
    lag,
    onReceive(`const hasLeader = this.role === "leader" || this.#leaseTicks > 0
    if (hasLeader && message.term > this.#disk.term && /pre-vote|reply/.test(message.type)) return`),
  ),
  "deposed-leader-stays": mutant(
    plain,
    [...twoLeaders, "counted-entries-are-stored"],
    ['this.role = "follower"\n      this.#disk.term', 'if (this.role !== "leader") $&'],
  ),
  "stale-append-accepted": mutant(
    plain,
    ["leader-only-appends", "counted-entries-are-stored", ...loss],
    ["if (!isCurrent || !isMatch)", "if (!isMatch)"],
  ),
  "restarts-as-leader": mutant(plain, loss, onBoot('if (this.#disk.votedFor === options.id) this.role = "leader"')),
  "no-idle-heartbeat": mutant(
    plain,
    ["leader-stays"],
    [
      'if (this.role === "leader") this.#replicateToAll()',
      `const isIdle = [...this.#progress.values()].every(({ match }) => match === this.#log.lastIndex)
      this.idleTicks = isIdle ? (this.idleTicks ?? 0) + 1 : 0
      if (this.role === "leader" && this.idleTicks > 2) return
      $&`,
    ],
  ),
  "heartbeat-ignored": mutant(
    plain,
    ["leader-stays"],
    [
      "if (isCurrent) this.#follow()",
      'if (isCurrent && (entries.length > 0 || this.role !== "follower")) this.#follow()',
    ],
  ),
  "refusal-resets-timer": mutant(
    plain,
    ["majority-acknowledges-writes"],
    ['if (this.role === "leader") this.#resetTimer()', "this.#resetTimer()"],
  ),
  "campaigns-once": mutant(
    plain,
    ["majority-acknowledges-writes"],
    ["this.#ticksLeft <= 0 && this.#mayCampaign", '$& && this.role === "follower"'],
  ),
  "fixed-timeout": mutant(plain, ["majority-acknowledges-writes"], ["this.#options.random()", "1"]),
  "own-vote-not-recorded": mutant(
    plain,
    ["one-leader-per-epoch", "votes-and-epochs-are-kept"],
    ["this.#disk.votedFor = id", "this.#disk.votedFor = undefined"],
  ),
  "votes-twice": mutant(
    plain,
    ["votes-and-epochs-are-kept"],
    [" && (this.#disk.votedFor ?? candidate) === candidate", ""],
  ),
  "half-elects": mutant(plain, twoLeaders, [
    "!this.#isQuorum(this.#votes)",
    "2 * this.#votes.length < this.members.voters.length",
  ]),
  "candidate-ignores-leader": mutant(production, lag, [
    "if (isCurrent) this.#follow()",
    'if (this.role === "candidate") return; $&',
  ]),

  // Replication
  "leader-drops-entry": mutant(
    plain,
    ["leader-only-appends"],
    [
      "if (index < 0 || index + 1 >= progress.next) return",
      "this.#disk.log = this.#log.replaceAfter(Math.max(index, this.#commitIndex), []); $&",
    ],
  ),
  "index-reused": mutant(
    plain,
    ["committed-logs-agree", "acknowledged-writes-survive"],
    [
      "replaceAfter(this.#log.lastIndex, [entry])",
      "replaceAfter(Math.min(this.#log.lastIndex, Math.max(this.#commitIndex, this.#firstIndexOfTerm) + 1), [entry])",
    ],
  ),
  "previous-term-ignored": mutant(
    plain,
    ["logs-match", "counted-entries-are-stored", ...loss],
    ["this.#log.termAt(prevIndex) === prevTerm", "prevIndex <= this.#log.lastIndex"],
  ),
  "tail-kept": mutant(
    plain,
    ["logs-match", "counted-entries-are-stored", ...loss],
    [
      "replaceAfter(index - 1, entries.slice(offset))",
      "replaceAfter(index - 1, [entry, ...this.#log.entriesAfter(index)])",
    ],
  ),
  "next-index-stays": mutant(plain, stall, ["if (index < 0 || index + 1 >= progress.next) return", "return"]),
  "match-survives-election": mutant(plain, ["counted-entries-are-stored"], ["this.#progress.clear()", ""]),
  "minority-commits": mutant(plain, loss, [
    "this.#isQuorum([id, ...[...this.#progress]",
    "this.#isQuorum([id, id, ...[...this.#progress]",
  ]),
  "commit-beyond-append": mutant(
    smallBatches,
    ["committed-logs-agree", ...loss],
    ["Math.min(commitIndex, index)", "commitIndex"],
  ),
  "heartbeat-without-commit": mutant(
    plain,
    ["every-node-catches-up"],
    ["if (!this.#isStuck) this.#commit(Math.min", "if (entries.length > 0) this.#commit(Math.min"],
  ),
  "early-acknowledgement": mutant(
    plain,
    ["acknowledged-writes-survive", "reads-are-linearizable"],
    ["this.#onApplied.set(entry, onApplied)", "$&; if (value !== undefined) onApplied()"],
  ),
  "vote-by-length": mutant(plain, loss, [logLead, "lastIndex - this.#log.lastIndex"]),
  "vote-by-term": mutant(plain, loss, [logLead, "lastTerm - this.#log.termAt(this.#log.lastIndex)"]),
  "repeat-appended": mutant(
    plain,
    ["only-writes-are-committed", "logs-match", "counted-entries-are-stored", ...loss],
    [
      "this.#store(prevIndex, entries)",
      "this.#store(this.#log.termAt(prevIndex + 1) === term ? this.#log.lastIndex : prevIndex, entries)",
    ],
  ),
  "applied-again": mutant(
    plain,
    ["only-writes-are-committed", "reads-are-linearizable"],
    ["this.#restore()\n    this.#resetTimer()", "$&; this.values = this.#disk.values ??= this.values"],
  ),

  // Transfers
  "transfer-never-aborted": mutant(
    transfers,
    ["majority-acknowledges-writes"],
    ['this.#send(target, { type: "timeout-now" })', "{ this.transferTerm = this.#disk.term; $& }"],
    ['if (this.role !== "leader") return false', "$&; if (this.transferTerm === this.#disk.term) return false"],
  ),
  // This needs a rival that wins the epoch before the requests of the transfer's target arrive.
  "transfer-overrides-vote": mutant(
    transfers,
    ["votes-and-epochs-are-kept", "one-leader-per-epoch"],
    ["(this.#disk.votedFor ?? candidate) === candidate", "(request.isTransfer || $&)"],
  ),
  "transfer-refused": mutant(leases, ["transfers-finish"], ["this.#campaign(false, true)", "this.#campaign(true)"]),

  // Members
  "changes-overlap": mutant(production, loss, [
    " || this.#log.membersIndex > this.#commitIndex || this.members.outgoing) return",
    ") return",
  ]),
  "truncated-change-stays": mutant(production, wrongVoters, [
    "return this.#membersAt(this.#log.lastIndex)",
    "this.newestMembers = this.#log.membersAt(this.#log.lastIndex) ?? this.newestMembers; return this.newestMembers ?? this.#firstMembers",
  ]),
  "unknown-leader-ignored": mutant(
    production,
    lag,
    onReceive(`if (message.type === "append" && ${isStranger}) return`),
  ),
  "unknown-candidate-ignored": mutant(
    production,
    stall,
    onReceive(`if (message.type.endsWith("vote") && ${isStranger}) return`),
  ),
  "learners-dropped": mutant(
    production,
    ["every-node-catches-up", "voter-changes-finish"],
    [
      "// A change that an earlier",
      "if (this.members.learners.length > 0) this.#append({ term: this.#disk.term, members: { ...this.members, learners: [] } })\n$&",
    ],
  ),
  "silent-voter-dropped": mutant(
    production,
    ["voters-follow-requests", "every-node-catches-up"],
    [
      'if (this.#bug !== "isolated-leader-stays")',
      `const heard = this.members.voters.filter((id) => id === this.#options.id || this.#heard.has(id))
      if (hasQuorum && heard.length < this.members.voters.length)
        this.changeMembers((members) => ({ ...members, voters: heard, outgoing: members.voters }))
      $&`,
    ],
  ),
  "removed-leader-counts": mutant(
    production,
    [...stall, ...loss],
    [
      "this.#isQuorum([id, ...[...this.#progress]",
      "this.#isQuorum([listVoters(this.members).includes(id) ? id : this.members.voters[0], ...[...this.#progress]",
    ],
  ),
  "removed-candidate-counts": mutant(production, twoLeaders, [
    "!this.#isQuorum(this.#votes)",
    "!this.#isQuorum(listVoters(this.members).includes(this.#options.id) ? this.#votes : this.#votes.with(0, this.members.voters[0]))",
  ]),
  "removed-leader-stays": mutant(
    production,
    [...stall, "reads-finish"],
    ["else if (!members.voters.includes(this.#options.id)) this.#stepDown()", ""],
    ['if (this.role !== "leader") return false', "$&; if (!this.#mayCampaign) return false"],
  ),
  "joint-counts-old-only": mutant(production, loss, [
    'this.#bug === "joint-counts-new-only" ? { ...members, outgoing: undefined } : members',
    "{ voters: members.outgoing ?? members.voters }",
  ]),
  "joint-skips-old": mutant(
    production,
    ["majority-acknowledges-writes", "every-node-catches-up", "voter-changes-finish"],
    ["for (const peer of [...listVoters(members),", "for (const peer of [...members.voters,"],
  ),

  // Snapshots
  "snapshot-without-members": mutant(production, wrongVoters, ["members: this.#log.membersAt(index) }", "}"]),
  "snapshot-newest-members": mutant(
    production,
    ["voters-agree", ...wrongVoters],
    ["members: this.#log.membersAt(index) }", "members: this.members }"],
  ),
  "snapshot-not-loaded": mutant(
    plain,
    ["acknowledged-writes-survive", "committed-logs-agree", "reads-are-linearizable"],
    ["this.#restore()\n    this.#resetTimer()", "$&; this.values = []"],
  ),
  "snapshot-never-sent": mutant(plain, lag, ['this.#send(peer, { type: "snapshot", snapshot })', ""]),
  // This needs a snapshot that ends at an entry which a later term has committed. Only a node midway through its catch-up takes one.
  "snapshot-seems-obsolete": mutant(
    slowApply,
    ["committed-logs-agree", "counted-entries-are-stored", ...loss],
    [
      "if (index > this.#log.lastIndex || this.#bug",
      "if (this.#log.termAt(this.#log.lastIndex) > term) return false; $&",
    ],
  ),

  // Clients
  "read-before-first-commit": mutant(
    plain,
    ["reads-are-linearizable"],
    onRead("const early = [...this.values]; return this.propose(undefined, () => onRead(early))"),
  ),
  "read-before-apply": mutant(
    production,
    ["reads-are-linearizable"],
    ["(values) => respond(end, [...values])", "() => end(pipeline.applied)"],
  ),
  "follower-reads-locally": mutant(
    plain,
    ["reads-are-linearizable"],
    onRead('if (this.role === "follower" && this.#leaseTicks > 0) { onRead(this.values); return true }'),
  ),
  "lease-with-drift": mutant(leases, ["reads-are-linearizable"], ["synchronizedClocks: true,", ""]),
  "lease-survives-transfer": mutant(
    leases,
    ["reads-are-linearizable"],
    [" && this.#transferTerm < this.#disk.term", ""],
  ),
}

const exampleFolder = join(packageRoot, "examples/raft")

/** Loads a copy of the example that has the edits of a variant, and then further ones. */
export function loadRaft(variant: RaftVariant, edits: readonly Edit[] = []): NodeAdapter {
  const names = readdirSync(exampleFolder).filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts"))
  const sources = new Map(names.map((name) => [name, readFileSync(join(exampleFolder, name), "utf8")]))
  for (const [text, replacement] of [...variant.edits, ...edits]) {
    const count = [...sources.values()].join("").split(text).length - 1
    if (count !== 1) throw new Error(`expected this once in examples/raft, found it ${count} times: ${text}`)
    for (const [name, source] of sources) sources.set(name, source.replace(text, replacement))
  }
  const folder = mkdtempSync(join(tmpdir(), "raft-"))
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }')
  for (const [name, source] of sources) writeFileSync(join(folder, name), source)
  // Vitest would transform the files of an `import()`.
  const load = createRequire(join(folder, "package.json"))
  return variant.adapter === "plain"
    ? load("./adapter.ts").raftAdapter()
    : load("./production-adapter.ts").productionAdapter()
}
