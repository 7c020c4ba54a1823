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
