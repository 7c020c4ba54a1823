import { faultCommands } from "../../serve/commands.ts"

export const consoleHelp = [
  ...faultCommands,
  ["at API [N] [MOMENT] FAULT", "a fault at the Nth request from now: at Produce 2 appended crash it"],
  ["", "MOMENT is received, appended or done (default); it is the request's broker"],
  ["status", "show all brokers, partitions and groups"],
  ["quit", "end the cluster"],
]
  .map(([usage, about]) => `  ${usage?.padEnd(30)}${about}`)
  .join("\n")

export const serveHelp = `quorate serve [OPTIONS]

A Kafka cluster for tests. Real clients connect to it, and the model decides what it answers. It needs neither
Java nor Docker, and keeps everything in memory. It prints its URL on stdout when it is ready.

Options
  --port N               the port of broker 1; the others follow. 0 takes free ports (default 9092)
  --brokers N            from 1 to 7 (default 3)
  --topic NAME[:P[:R]]   a topic with P partitions and R replicas; may be repeated
  --kafka RELEASE        follow the rules of that release, such as 3.9 (default: the newest)
  --set KEY=VALUE        a setting of the brokers, or a rule of the model; may be repeated
  --http PORT            take faults, and show records, over HTTP. 0 takes a free port (default: off)
  --memory SIZE          the limit for records (default 512m)
  --host ADDRESS         listen there (default 127.0.0.1). There is no login, so anyone who reaches it can use it
  --advertise HOST       the host that clients connect to (default: --host)
  --json                 print the addresses as one line of JSON

While it runs, type one of these
${consoleHelp}

Examples
$ quorate serve --topic orders:6
$ quorate serve --port 0 --brokers 1 --http 0 --json
$ quorate serve --kafka 3.9 --set auto.create.topics.enable=false`
