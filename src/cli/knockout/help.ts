export const knockoutHelp = `quorate knockout [SCENARIO]

Shows which protocol rule protects which property, like mutation testing. It sets every rule of a scenario to each of
its other values, one at a time, and checks all properties (in random runs, or exhaustively if the scenario says so).
It prints a matrix of rules and properties, with the length of each counterexample.

If a change violates nothing, it tries the smaller scenarios of the built-in traces of mutants and published bugs, and
the matrix names the trace. If no property detects the change, it prints the reason documented with the rule
(\`unnoticed\`), or reports a gap. The verdict and the exit code are about the unchanged scenario.

  --set path.to.key=value   change the configuration; may be repeated
  --runs N                  random runs for each change
  --seed N                  the same seed gives the same runs
  --budget 5m               total time limit, shared by all changes (default: 5m)
  --junit FILE              write the verdict of the unchanged scenario as JUnit XML
  --json                    one JSON document on stdout

Example
$ quorate knockout smallest --budget 2m`
