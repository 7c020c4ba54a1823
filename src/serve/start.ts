import { QuorateError } from "../support/errors.ts"
import type { Address } from "../wire/dial.ts"
import type { Listener } from "../wire/listen.ts"
import { addressText } from "../wire/url.ts"
import { runFaultCommand } from "./commands.ts"
import { clusterStatus, committedOffsets, partitionNamed, runningLeader, storedRecords } from "./contents.ts"
import { faultsOf } from "./faults.ts"
import type { ServedCluster } from "./library.ts"
import { checkOptions, clusterSchema } from "./options.ts"
import { addFirstTopics, planOf } from "./plan.ts"
import { Ports } from "./ports.ts"
import { Server } from "./server.ts"
import { startTimers } from "./timers.ts"
import { armTrigger } from "./triggers.ts"
import type { ClusterOptions } from "./types.ts"

/** A cluster, with the parts that only Quorate itself uses. */
export interface Started {
  readonly cluster: ServedCluster
  readonly server: Server
  readonly ports: Ports
}

const reasons: Readonly<Record<string, string>> = {
  EADDRINUSE: "another program has that port. Choose another port, or 0 for a free one",
  EACCES: "this user may not use that port. Choose one above 1023",
  ERR_SOCKET_BAD_PORT: "each broker takes the next port, and the last is 65535",
}

async function listening<T>(address: Address, open: (address: Address) => Promise<T>): Promise<T> {
  return open(address).catch((cause: NodeJS.ErrnoException) => {
    throw new QuorateError(
      "USAGE",
      `cannot listen on ${addressText(address)}: ${reasons[`${cause.code}`] ?? cause.message}`,
      { cause },
    )
  })
}

export async function startServer(options: ClusterOptions): Promise<Started> {
  checkOptions(clusterSchema, options)
  const server = new Server(await planOf(options))
  const { port = 0, host = "127.0.0.1", advertise = host } = options
  if (advertise === "0.0.0.0" || advertise === "::")
    throw new QuorateError(
      "USAGE",
      `clients cannot connect to ${advertise}. Set the option advertise to the host that they should use`,
    )
  addFirstTopics(server, options)
  const ports = new Ports(server)
  let http: Listener | undefined
  async function stop(): Promise<void> {
    server.clock.stop()
    await Promise.all([ports.close(), http?.close()])
    if (server.errors.length > 0) throw server.errors.pop()
  }
  try {
    for (const broker of server.driver.brokers) {
      await listening({ host, port: port && port + broker - 1 }, (wanted) => ports.open(broker, wanted, advertise))
    }
    const brokers = [...ports.addresses.values()].map(addressText)
    const cluster: Omit<ServedCluster, "httpUrl"> = {
      brokers,
      bootstrapServers: brokers.join(),
      url: `kafka://${brokers.join()}`,
      ...faultsOf(server),
      at: (trigger, act) => armTrigger(ports, trigger, act),
      run: (command) => runFaultCommand(cluster, command, server.plan),
      status: () => clusterStatus(server),
      leaderOf: (topic, partition) => runningLeader(server, partitionNamed(server, topic, partition)),
      records: (topic, how) => storedRecords(server, topic, how),
      committedOffsets: (group) => committedOffsets(server, group),
      stop,
    }
    if (options.http !== undefined) {
      const { listenForHttp } = await import("./http.ts")
      http = await listening({ host, port: options.http }, (wanted) => listenForHttp(cluster, wanted, advertise))
    }
    startTimers(server)
    return {
      server,
      ports,
      cluster: { ...cluster, httpUrl: http && `http://${addressText({ ...http.address, host: advertise })}` },
    }
  } catch (error) {
    await stop()
    throw error
  }
}
