export const mergeHelp = `quorate merge REPORT…

Puts the shards of a check together, and gives the report and the exit code of one machine that made all runs. Each
REPORT is a file with the stdout of check --shard 3/16 --json. The order does not matter, and a shard may be there
twice. A shard that is missing, cut off or from another check is an error. docs/guides/parallel.md has examples for
Kubernetes, CI and Redis.

  --workers N       threads for the runs after a violation, which look for a shorter one
  --verbose, --steps, --changes, --trace-dir DIR, --html FILE, --json, --mermaid, --svg, --itf
                    as for check

Example
$ quorate check --shard 1/2 --json > 1.json
$ quorate check --shard 2/2 --json > 2.json
$ quorate merge 1.json 2.json`
