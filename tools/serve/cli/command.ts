import type { CommandContext } from "../../../src/cli/context.ts"
import { type ExitCode, exitUnwritable } from "../../../src/cli/exit.ts"
import { commonOptions, parse, parseMemorySize, parseWholeNumber } from "../../../src/cli/input/arguments.ts"
import type { Io } from "../../../src/cli/io.ts"
import { checkOutputFiles, writeOutput } from "../../../src/cli/print/output-files.ts"
import { noteRelease } from "../../../src/cli/print/release-note.ts"
import { parseReleaseName } from "../../../src/formats/spec/release-names.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { formatCount } from "../../../src/support/text.ts"
import { type ServedCluster, startCluster, startEnsemble } from "../library.ts"
import type { ClusterOptions } from "../types.ts"
import { runConsole } from "./console.ts"
import { clusterConsoleHelp, ensembleConsoleHelp, serveHelp } from "./help.ts"
import { formatListeners, listenerFlags, parseListenerOptions } from "./listeners.ts"
import { clusterFlags, describeSetup, parseClusterOptions } from "./options.ts"

const ensembleFlags = [
  ...Object.keys(commonOptions),
  ..."zookeeper port host advertise set set-file http http-host memory".split(" "),
]

/** `quorate serve`: a cluster or an ensemble for real clients, until `quit`, `POST /stop` or a signal. */
export function serve(args: readonly string[], { io, help }: Pick<CommandContext, "io" | "help">): ExitCode {
  const text = { type: "string" } as const
  const { values, positionals } = parse("serve", args, {
    ...clusterFlags,
    http: text,
    "http-host": text,
    memory: text,
    ...listenerFlags,
    "write-ca": text,
    controllers: text,
    zookeeper: text,
  })
  if (values.help === true) return help(serveHelp)
  if (positionals.length > 0) throw new QuorateError("USAGE", `serve: expected only options, found ${positionals[0]}`)
  const servers = parseWholeNumber("zookeeper", values.zookeeper, 1, 7)
  const ofKafka = servers && Object.keys(values).find((flag) => !ensembleFlags.includes(flag))
  if (ofKafka)
    throw new QuorateError(
      "USAGE",
      `--${ofKafka} is for Kafka, and --zookeeper serves ZooKeeper alone. Leave one of them out`,
    )
  const log = (line: string): void => io.err(escapeControlCharacters(line))
  const described = parseClusterOptions({ port: servers ? "2181" : "9092", ...values }, log)
  const options: ClusterOptions = {
    ...described.options,
    ...parseListenerOptions(values),
    http: parseWholeNumber("http", values.http, 0, 65535),
    httpHost: values["http-host"],
    memory: parseMemorySize("memory", values.memory),
    log,
  }
  if (servers) return serveZooKeeper(servers, options, values.json === true, io)
  checkOutputFiles(values)
  return startCluster(options).then(async (cluster) => {
    try {
      if (!writeCa(cluster, values["write-ca"], io)) return exitUnwritable
      announce(cluster, described, values.json === true, io)
      return await runConsole(cluster, clusterConsoleHelp, io)
    } finally {
      await cluster.stop()
    }
  })
}

/** Returns false if the file cannot be written. */
function writeCa({ listeners }: ServedCluster, file: string | undefined, io: Io): boolean {
  const ca = Object.values(listeners).find((one) => one.ca)?.ca
  if (file === undefined) {
    if (ca)
      io.err("Clients must trust the generated certificate. Get its CA with --write-ca FILE, --json or GET /ca.pem.")
    return true
  }
  if (ca) return writeOutput(file, ca, io)
  throw new QuorateError("USAGE", "--write-ca: no certificate is generated. Pass --tls, without --tls-cert")
}

/** Scripts wait for the first line on stdout. */
function announce(
  cluster: ServedCluster,
  { options: { kafka }, hasClusterFiles }: ReturnType<typeof parseClusterOptions>,
  isJson: boolean,
  io: Io,
): void {
  const { url, brokers, bootstrapServers, httpUrl, ca } = cluster
  // Test fixtures without a JSON parser search the line for a field's name. So `listeners` is left out if it would only
  // repeat the main listener's fields.
  const listeners = Object.keys(cluster.listeners).length > 1 ? cluster.listeners : undefined
  io.out(isJson ? JSON.stringify({ url, brokers, bootstrapServers, httpUrl, ca, listeners }) : `kafka://${brokers[0]}`)
  if (httpUrl !== undefined && !isJson) io.out(httpUrl)
  noteRelease(kafka, io)
  const release = kafka === undefined ? "the newest Kafka" : `Kafka ${parseReleaseName(kafka)?.version}`
  io.err(`${formatCount(brokers.length, "broker")} with the rules of ${release}: bootstrap.servers=${bootstrapServers}`)
  io.err(describeSetup(hasClusterFiles))
  for (const line of formatListeners(cluster)) io.err(line)
  const lacks = cluster.protocol.startsWith("SASL") ? "ACLs" : "authentication"
  io.err(`This cluster is for tests: it keeps everything in memory, and has no ${lacks}. Type crash 1, help or quit.`)
}

async function serveZooKeeper(count: number, options: ClusterOptions, isJson: boolean, io: Io): Promise<number> {
  const { port, host, advertise, set, http, httpHost, memory, log } = options
  const ensemble = await startEnsemble({ servers: count, port, host, advertise, set, http, httpHost, memory, log })
  const { url, servers, connectString, httpUrl } = ensemble
  io.out(isJson ? JSON.stringify({ url, servers, connectString, httpUrl }) : url)
  if (httpUrl !== undefined && !isJson) io.out(httpUrl)
  io.err(`${formatCount(count, "ZooKeeper server")}, with the connect string ${connectString}`)
  io.err("This ensemble is for tests: it keeps everything in memory, and enforces no ACLs. Type crash 1, help or quit.")
  return runConsole(ensemble, ensembleConsoleHelp, io).finally(ensemble.stop)
}
