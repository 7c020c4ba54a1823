export const testHelp = `quorate test URL
quorate test --rules [kafka|zookeeper]

Sends random requests to a live server, and compares each answer with a strict model of a healthy one. Each divergence
is shrunk to the few requests that show it. URL is kafka://HOST:PORT or zookeeper://HOST:PORT. For a cluster, list all
servers with commas between them. A request can crash a faulty server, so never test one that is in production.

What to test
  --feature NAME          test this feature only; may be repeated
  --runs N                number of runs; 400 by default, for at most 30 seconds
  --budget 60s            begin no run after this time. Without --runs, use all of it
  --seed N                the same seed draws the same runs
  --parallel N            runs at the same time; 8 by default
  --timeout 10s           how long an answer may take
  --known FILE            accept the divergences that FILE names, one on each line; also reads the file of --save
  --replay FILE           run the cases that --save or --json wrote, in place of random ones
  --rules                 list the features and their rules, each with its source; needs no server

Several clients at once (the feature concurrency)
  --fault 'COMMAND'       run this shell command while they work, to restart or pause a server
  --faults N              how often to run it; 3 by default
  --record FILE           keep their history, for quorate judge

Access
  --command-config FILE   a client.properties with the settings for TLS and SASL; see docs/guides/connecting.md
  --allow-advertised      also connect to the addresses that the brokers advertise
  --allow-shared          test a server although it holds other topics or nodes

Output
  --verbose               list each rule with its count, and every request of a divergence
  --save FILE             write the case of each divergence, for --replay and --known
  --junit FILE            write JUnit XML, with one test case for each rule
  --html FILE             write a page with the report and all rules
  --json                  one JSON document on stdout; everything else goes to stderr

Examples
$ quorate test kafka://localhost:9092
$ quorate test kafka://localhost:9092 --feature transactions --budget 5m
$ quorate test kafka://localhost:9092 --known known.txt --junit results.xml
$ quorate test zookeeper://localhost:2181`
