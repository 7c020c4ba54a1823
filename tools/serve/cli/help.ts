import { clusterUsages, type FaultCommandUsage } from "../faults/usages.ts"
import { ensembleUsages } from "../zookeeper/usages.ts"

const table = (rows: readonly FaultCommandUsage[]): string =>
  rows.map(([usage, about]) => `  ${usage.padEnd(33)}${about}`).join("\n")

export const clusterConsoleHelp = table([
  ...Object.values(clusterUsages),
  ["at API [N] [MOMENT] FAULT", "inject a fault at the Nth request from now: at Produce 2 appended crash it"],
  ["", "MOMENT is received, appended or done (default: done, or received for error)"],
  ["", 'as BROKER, write "it" for the broker that received the request'],
  ["status", "show all brokers, controllers, partitions, groups, active faults and triggers"],
  ["quit", "stop the cluster"],
])

export const ensembleConsoleHelp = table([
  ...Object.values(ensembleUsages),
  ["at REQUEST [N] [MOMENT] FAULT", "inject a fault at the Nth request from now: at delete received lose"],
  ["", 'MOMENT is received or done (default). As SERVER, "it" received the request'],
  ["status", "show all servers, sessions, active faults and triggers"],
  ["quit", "stop the ensemble"],
])

export const serveHelp = `quorate serve [OPTIONS]

Starts an in-memory Kafka cluster for tests, without Java or Docker. Real clients connect to it, and Quorate's model
of Kafka computes the responses. The command prints the cluster's URL on stdout when it is ready.

Options
  --port N               the port of broker 1; the other brokers use the next ports. 0 picks free ports (default 9092)
  --brokers N            from 1 to 7 (default 3)
  --controllers N        from 1 to 5 (default 3)
  --topic NAME[:P[:R]]   create a topic with P partitions and replication factor R; may be repeated
                         topic settings can follow: prices:1:cleanup.policy=compact
  --kafka RELEASE        behave like this Kafka release, such as 3.9 (default: the newest)
  --set KEY=VALUE        a broker setting, also as KAFKA_KEY, or a model rule (see quorate rules); may be repeated
  --set-file FILE        serve the cluster that these files describe, such as a Compose file or a server.properties:
                         all that quorate survive reads. Without it, the cluster has the setup recommended
  --http PORT            serve an HTTP API to inject faults, read records and stop. 0 picks a free port (default: off)
  --memory SIZE          the memory limit for records (default 512m)
  --json                 print the addresses as one line of JSON

Listeners and security
  --host ADDRESS         the listen address (default 127.0.0.1)
  --http-host ADDRESS    the listen address of the HTTP API, which has no TLS (default 127.0.0.1, whatever --host is)
  --advertise ADDRESS    the HOST that clients connect to (default: --host), or HOST:PORT if broker 1's port is mapped.
                         NAME://HOST[:PORT] is for that --listener; may be repeated
  --listener LISTENER    a listener beside the main one, as NAME://HOST:PORT, with one port per broker; may be repeated.
                         The names PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL also choose its security protocol
  --protocol NAME        the security protocol of the main listener (default: what --tls and --user imply)
  --tls                  require TLS, with a generated certificate
  --write-ca FILE        write that certificate's CA to FILE, for clients to trust
  --tls-cert FILE        require TLS, with your PEM certificate
  --tls-key FILE         its unencrypted PEM key (default: in the same file)
  --user NAME:PASSWORD   require SASL with PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512; may be repeated, also for one NAME.
                         HTTP requests from other hosts then need a user too, as Basic authentication

Commands to type while the cluster runs
${clusterConsoleHelp}

ZooKeeper
  --zookeeper N          serve a ZooKeeper ensemble of 1 to 7 servers in place of Kafka, by default from port 2181.
                         It takes --port, --host, --advertise, --http, --http-host, --memory and --json, and settings
                         of zoo.cfg with --set and --set-file. Type help while it runs to see its faults

Examples
$ quorate serve --topic orders:6
$ quorate serve --port 0 --brokers 1 --http 0 --json
$ quorate serve --zookeeper 3
$ quorate serve --kafka 3.9 --set auto.create.topics.enable=false`
