import { explainHelp } from "./commands/explain-help.ts"
import { judgeHelp } from "./judge/help.ts"
import { mergeHelp } from "./merge/help.ts"
import { quorumHelp } from "./quorum/help.ts"
import { surviveHelp } from "./survive/help.ts"

/** What `quorate` can do. Lines that begin with `$` are examples, printed as this installation is called. */
export const mainHelp = `quorate: a model checker for Kafka and ZooKeeper

  quorate demo                 a tour in a few seconds: a check that passes, and a famous bug
  quorate check [SCENARIO…]    look for a broken promise, in random runs or in every reachable state
  quorate merge REPORT…        put together the parts of a check that ran on several machines
  quorate replay TRACE…        run the steps of a trace again: does it still break its promise?
  quorate survive [FILE…]      which failures stop your cluster, and which lose a record?
  quorate judge HISTORY…       could a correct cluster have given the answers that your clients recorded?
  quorate vectors              requests with all their right answers, to test another implementation
  quorate list                 models, their promises, and the scenarios of the package
  quorate bugs [ID…]           published bugs, reproduced; --matrix shows which version has which
  quorate explain [TERM]       what ISR, quorum, leader epoch and others mean, with a tiny run that shows it
  quorate rules [ID]           the modelled rules, each with its source
  quorate profiles [NAME…]     Kafka and ZooKeeper versions, and the rules that each shipped with
  quorate knockout [SCENARIO]  disable each rule in turn: which promise does it protect?
  quorate quorum N…            how many of N servers make a quorum, and how many may fail
  quorate help [COMMAND]       this text, or the options of a command with examples

Every command takes --help. Every command except demo and help takes --json: one JSON document on stdout.

Exit codes
  0    fine                          64   wrong command line
  1    a promise is violated         65   wrong scenario, trace, history or report file
  2    undecided                     70   a bug in quorate
  3    a goal was not reached        74   the results could not be written
                                     130  stopped by Ctrl-C (129 and 143: by SIGHUP and SIGTERM)

Examples
$ quorate demo
$ quorate check smallest
$ quorate help check`

export const vectorsHelp = `quorate vectors --system kafka|zookeeper

Prints requests in their order, each with every answer that a correct system can give, as one JSON object a line. Send
them to your implementation one after another, and compare. docs/judge-your-own.md says how.

  --system kafka|zookeeper
  --seed N       the same seed gives the same requests; 1 by default
  --steps N      how many requests and restarts; 100 by default

Example
$ quorate vectors --system zookeeper --steps 10`

export const checkHelp = `quorate check [SCENARIO…]

Looks for a way to break a promise. SCENARIO is a YAML file, or the name of one in the package (quorate list); without
one, the default scenario runs.

What to check
  --set path.to.key=value   change the configuration; may be repeated
  --property NAME           judge this promise only; may be repeated; none judges no promise, only explores
  --goal NAME               the shortest way to a situation (quorate list MODEL names them); judges no promise
  --deadlock                also judge states in which nothing more can happen

How
  --engine random           random runs: the default, unless the scenario says otherwise
  --engine exhaustive       every reachable state
  --depth N                 states on a path at most, the initial one included
  --workers N               threads that work together; the result is the same. Without it, random runs use all cores
                            if they would take more than about 10 seconds
  --budget 60s              stop after this time
  --max-memory 2g           stop when the process uses this much memory. An exhaustive search first keeps only hashes
                            of states, and reports the probability that it took two states for one

Random runs
  --runs N                  number of runs
  --seed N                  the same seed gives the same result
  --strategy swarm          faults come in bursts (the default)
  --strategy uniform        every possible step is equally likely
  --strategy priorities     some steps wait for long while others run
  --strategy actionPriorities
                            all steps of some actions wait for long while others run
  --shard 3/16              make the third of 16 parts of the runs; quorate merge reads its --json
  --known FILE              report the share of the states of a saved search that the runs reached

Exhaustive search
  --max-states N            distinct states to remember at most
  --symmetry on|off         keep one of several states that differ only in which individual is which; refused where
                            that is not sound
  --all                     go on after a violation: a shortest trace for every promise that can be broken
  --checkpoint FILE         save the search regularly and when it ends; if FILE exists, continue from it
  --checkpoint-every 60s    how often to save
  --verify                  compare every step with the model's own code; for authors of models

Output
  --steps                   list every step of a violation by name
  --changes                 print everything: each step with all that it changed, every promise, and the coverage
  --trace-dir DIR           write each violation to a file in DIR that can be replayed
  --html FILE               write a page about each violation, to step through it in a browser
  --json                    one JSON document on stdout; everything else goes to stderr
  --mermaid                 the same with each violation as a sequence diagram, to paste into an issue or a pull request
  --itf                     the same with the first violation as states in the format of Apalache and Quint

Examples
$ quorate check smallest
$ quorate check kip-101 --steps
$ quorate check --set kafka.brokers=4 --runs 200 --trace-dir found`

export const replayHelp = `quorate replay TRACE…

Runs the steps of a trace again, and reports whether they still break the promise. TRACE is a file, the ID of a
published bug, or the name of another trace in the package.

  violated    exit code 1: the steps still break it
  fixed       exit code 0: they do not break it any more
  undecided   exit code 2: one of the steps is no longer possible

  --set path.to.key=value   replay with a changed configuration; may be repeated
  --steps                   list every step by name
  --changes                 list every step with all that it changed
  --html FILE               write a page to step through the trace in a browser
  --json                    one JSON document on stdout; everything else goes to stderr
  --mermaid                 the same with a sequence diagram, to paste into an issue or a pull request
  --itf                     the same with the states in the format of Apalache and Quint

Examples
$ quorate replay KIP-101
$ quorate replay KIP-101 --mermaid
$ quorate replay KIP-101 --set kafka.truncation=fetch`

export const rulesHelp = `quorate rules [ID]

Lists the rules that the models follow. With an ID, shows that rule with its source, what the model simplifies, and the
published bugs that this hides. With the beginning of an ID, lists all rules that begin so.

  --json   one JSON document on stdout

Examples
$ quorate rules kafka
$ quorate rules kafka.truncation`

export const bugsHelp = `quorate bugs [ID…] [--matrix]

Without an ID: lists the published bugs, with the results of the last full run.

With IDs: reproduces each bug now. Searches exhaustively under the old rule for a shortest trace, searches 1.5 times as
deep under the current rule, and tries random runs with ten seeds. Exit code 0: every bug was found, and none with the
current rule.

  --matrix          search the bugs, all or those named, under the rules of every version (quorate profiles)
  --max-states N    matrix: distinct states of a search at most; default 2,000,000
  --budget 60s      matrix: stop after this time
  --json            one JSON document on stdout

Signs of the matrix
  ●         found
  ·         not found, in up to two steps more than the bug needs
  ~         not found, but not searched that far
  ?         not searched
  (blank)   the scenario cannot be built with the rules of that version
  !         contradicts what the bug's entry says of that version
  *         contradicts it, and the entry explains why
Exit code 1: a contradiction is not explained. Exit code 2: something was not searched far enough.

Examples
$ quorate bugs KIP-101
$ quorate bugs --matrix KIP-101 KAFKA-7128`

export const knockoutHelp = `quorate knockout [SCENARIO]

Shows which rule protects which promise. Sets every rule of a scenario to each of its other values, one at a time, and
checks all promises (in random runs, or exhaustively if the scenario says so). Prints a matrix of rules and promises:
the number of steps that break a promise without the rule.

If none of these runs breaks a promise, smaller scenarios are tried: those of the traces that the package keeps of
wrong models and published bugs. The matrix names the trace. If nothing notices the change, the reason from the rule's
entry is printed (\`unnoticed\`), or the rule is reported as a gap. Exit code 1: the scenario breaks a promise without
any change.

  --set path.to.key=value   change the configuration; may be repeated
  --runs N                  random runs for each change
  --seed N                  the same seed gives the same runs
  --budget 5m               time for all of it, shared by the changes; this is the default
  --json                    one JSON document on stdout

Example
$ quorate knockout smallest --budget 2m`

export const profilesHelp = `quorate profiles [NAME…]

Lists the versions of Kafka and ZooKeeper whose rules a scenario can use: each rule, and what it was in which versions.
With a NAME: all rules of that version, and what ended each. Then the known bugs and differences of that release that
the profile does not have.

Any command with --set can use a version. Rules that the scenario or another --set gives stay as they are.

  --json   one JSON document on stdout

Examples
$ quorate profiles kafka-2.0
$ quorate check --set kafka.profile=kafka-2.0
$ quorate check ensemble --set zookeeper.profile=zookeeper-3.8.0`

export const listHelp = `quorate list

Lists the models with their promises and goals, and the scenarios of the package.

  --json   one JSON document on stdout

Example
$ quorate list`

export const demoHelp = `quorate demo

A tour in a few seconds: what three brokers survive, why four ZooKeeper servers are no better than three, a small
cluster in which every state is searched, a famous bug (KIP-101) with the steps that lead to it, and the same steps
under the current rule.

Example
$ quorate demo`

/** The help of each command. */
export const helpOf: Readonly<Record<string, string>> = {
  check: checkHelp,
  merge: mergeHelp,
  replay: replayHelp,
  judge: judgeHelp,
  vectors: vectorsHelp,
  quorum: quorumHelp,
  survive: surviveHelp,
  explain: explainHelp,
  rules: rulesHelp,
  bugs: bugsHelp,
  knockout: knockoutHelp,
  profiles: profilesHelp,
  list: listHelp,
  demo: demoHelp,
}
