export const checkHelp = `quorate check [SCENARIO…]

Looks for a way to break a promise. SCENARIO is a YAML file, or the name of one in the package (quorate list); without
one, the default scenario runs.

What to check
  --set path.to.key=value   change the configuration; may be repeated
  --property NAME           judge this promise only; may be repeated; none judges no promise, only explores
  --goal NAME               the shortest way to a situation (quorate list MODEL names them); judges no promise
  --deadlock                also judge states in which nothing more can happen
  --strict                  excuse nothing: a known defect or an allowed loss is a violation, with exit code 1

How
  --engine random           random runs: the default, unless the scenario says otherwise
  --engine exhaustive       every reachable state
  --depth N                 states on a path at most, the initial one included
  --workers N               threads that work together; the result is the same. Without it, random runs use all cores
                            if they would take more than about 10 seconds
  --budget 60s              stop after this time. Without --runs, the strategy mixed uses all of it for a deeper search
  --max-memory 2g           stop when the process uses this much memory. An exhaustive search first keeps only hashes
                            of states, and reports the probability that it took two states for one

Random runs
  --runs N                  number of runs
  --seed N                  the same seed gives the same result
  --strategy mixed          the default: runs of events and races in the clusters that the scenario allows, and small
                            exhaustive searches. The others run the scenario's own cluster
  --strategy events         a few faults and requests; the protocol settles between them, but some steps wait
  --strategy races          the same faults come again and again, in the middle of the protocol
  --strategy swarm          faults come in bursts; the default for a model without budgets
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
  --verbose                 list each promise and goal with its result, and all that was covered
  --steps                   list every step of a violation by name
  --changes                 print everything: each step with all that it changed, every promise, and the coverage
  --trace-dir DIR           write each violation to a file in DIR that can be replayed
  --html FILE               write a page about each violation, to step through it in a browser
  --json                    one JSON document on stdout; everything else goes to stderr
  --mermaid                 the same with each violation as a sequence diagram, to paste into an issue or a pull request
  --svg                     the same with a sequence diagram as an image, for a slide or a wiki
  --itf                     the same with the first violation as states in the format of Apalache and Quint

Examples
$ quorate check smallest
$ quorate check kip-101 --steps
$ quorate check kraft --budget 10m
$ quorate check --set kafka.brokers=4 --runs 200 --trace-dir found`
