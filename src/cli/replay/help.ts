export const replayHelp = `quorate replay TRACE…

Runs the steps of a trace again, and reports whether they still break the promise. TRACE is a file, the ID of a
published bug, or the name of another trace in the package.

  violated         exit code 1: the steps still break it
  fixed            exit code 0: --set has made them harmless
  avoided          exit code 0: --set has only made some of them impossible, which shows no fix
  not-reproduced   exit code 0: they do not break it without --set either
  undecided        exit code 2: a step is not possible; replay says which one, and why
  reached          exit code 0: the trace is that of a goal, and the steps still reach it
  unreached        exit code 3: they do not reach it any more

If --set changes the configuration, steps that are no longer possible are left out and named. The other steps still
run and decide the result, so it is never undecided.

  --set path.to.key=value   replay with a changed configuration; may be repeated
  --steps                   list every step by name
  --changes                 list every step with all that it changed
  --html FILE               write a page to step through the trace in a browser
  --json                    one JSON document on stdout; everything else goes to stderr
  --mermaid                 the same with a sequence diagram, to paste into an issue or a pull request
  --svg                     the same with a sequence diagram as an image, for a slide or a wiki
  --itf                     the same with the states in the format of Apalache and Quint

With --real, it stages the trace on a Kafka cluster that it starts on this machine, and compares the cluster with the
model after each event. That needs Java 17 and Maven. It first runs the events in the model, with rest after each.

  reproduced         exit code 1: the real cluster shows the violation
  cannot-be-staged   exit code 2: it names the step and the reason, and starts no server
  differs            exit code 3: Kafka differs from the model; it names the step, and shows both sides

  --real                    stage one trace on real servers; also with --set and --json
  --release VERSION         the release of Kafka to run, such as 3.9.1; by default the one nearest to the trace

Examples
$ quorate replay KIP-101
$ quorate replay KIP-101 --mermaid
$ quorate replay KIP-101 --set kafka.truncation=fetch
$ quorate replay stale-elr-index --real`
