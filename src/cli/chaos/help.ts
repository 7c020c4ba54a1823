import { applicationProperties, faultKinds, faultLabel } from "../../commands/chaos/catalogue.ts"

const rows = (entries: readonly (readonly [string, { readonly says: string }])[]): string =>
  entries.map(([name, { says }]) => `  ${name.padEnd(21)}${says}`).join("\n")

const properties = Object.entries(applicationProperties)
const faults = Object.entries(faultKinds).map(([kind, about]) => [faultLabel(kind), about] as const)

export const chaosHelp = `quorate chaos [OPTIONS] -- COMMAND…

Tests whether your producer or consumer loses records or gets stuck. Runs COMMAND against in-memory Kafka clusters,
injects random faults, and reports the smallest set of faults that still fails.

The application must read the brokers from KAFKA_BOOTSTRAP_SERVERS. Quorate produces the input records, and matches
outputs to them by key. To report work outside Kafka, print a line such as {"quorate":"processed","id":"order-4"}.

Options
  --input TOPIC        the topic that the application reads
  --output TOPIC       a topic that it writes; may be repeated
  --records FILE       your own input records, one per line: {"key":"a","value":"b"}, or just the value
  --property NAME,…    also check these properties (alias: --promise)
  --fault NAME,…       inject only these faults. To add one to the default faults, write default,NAME
  --runs N             the number of runs (default 40)
  --budget TIME        keep starting runs for this long, such as 5m
  --seed N             the same seed generates the same faults (default 1)
  --parallel N         concurrent runs (default 8). Use 1 if the instances share a database or a port
  --port N             serve on this port and the next ones, one run at a time
  --slow TIME          how long a slow record takes (default 3s)
  --outage TIME        how long an outage lasts (default 3s)
  --timeout TIME       how long to wait for progress after the last fault (default 30s; alias: --patience)
  --save FILE          where a failure is saved (default: a new file in this folder)
  --replay FILE        run the faults of a saved failure again
  --html FILE, --junit FILE, --json    write the report as HTML, JUnit XML or JSON
  --brokers, --topic, --kafka, --set, --set-file   as in quorate serve

Default properties
${rows(properties.filter(([, { isDefault }]) => isDefault))}
Only with --property
${rows(properties.filter(([, { isDefault }]) => !isDefault))}

Default faults
${rows(faults.filter(([, { family }]) => family !== "on request"))}
Only with --fault
${rows(faults.filter(([, { family }]) => family === "on request"))}

Examples
$ quorate chaos --input orders --output invoices -- node app.js
$ quorate chaos --input orders --property exactly-once --budget 5m -- python3 app.py`
