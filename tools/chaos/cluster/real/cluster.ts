import { QuorateError } from "../../../../src/support/errors.ts"
import { describeFileError } from "../../../../src/support/file.ts"
import type { NewRecord, Undo } from "../../../serve/index.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { ChaosSetup } from "../../options/resolved.ts"
import type { ChaosCluster } from "../interface.ts"
import { RealFaults } from "./faults.ts"
import { InputProducer } from "./producer.ts"
import { BrokerProxies } from "./proxies.ts"
import { logRequest } from "./request-log.ts"
import type { StartedBrokers } from "./start.ts"
import { RealClusterView } from "./view.ts"

/** Fetches wait at most this long for a burst of inputs. That is well within the request timeouts of clients. */
const burstMsMax = 1500

/** Puts proxies in front of real brokers, and gives a run the same view of them as of the model. */
export async function adaptRealCluster(
  context: ChaosRunContext,
  setup: ChaosSetup,
  started: StartedBrokers,
): Promise<ChaosCluster> {
  const { client, metadata } = started
  const { servers } = client
  const ids = servers.plan.brokers
  const view = new RealClusterView(context, started, setup.kinds.includes("compact"))
  const proxies = new BrokerProxies({
    brokerPorts: ids.map((broker) => servers.port(broker)),
    prepare: (request) => view.readAround(request),
    conclude: (request, fate) => logRequest(context.log, request, fate),
    onError: context.fail,
  })
  context.defer(() => proxies.close())
  proxies.watch((request, moment) => {
    if (moment === "received") return
    view.groups.see(request)
    view.transactions.see(request)
  })
  const faults = new RealFaults(context, started, view, proxies)
  const producer = new InputProducer(client, metadata)
  const listen = async (name: string) => proxies.listen(name, await servers.processes.ports(ids.length))
  const listenFrom = (port: number) =>
    proxies
      .listen(
        "main",
        ids.map((_, index) => port + index),
      )
      .catch((error) => {
        throw new QuorateError("USAGE", `--port: cannot listen from port ${port} on: ${describeFileError(error)}`)
      })
  const main = await (setup.port ? listenFrom(setup.port) : listen("main"))
  view.poll().catch(faults.report)
  view.watchHealth(() => faults.phase() === "recovering" || faults.isReplicationHeld()).catch(faults.report)

  let burst: { readonly release: Undo; isWriting: boolean } | undefined
  /** The model stores consecutive inputs at once. So fetches wait for the last one, and a poll gets several here too. */
  async function produce(topic: string, record: NewRecord): Promise<number | undefined> {
    if (burst === undefined) {
      burst = { release: proxies.hold(({ api }) => api === "Fetch"), isWriting: true }
      context.clock.after(burstMsMax, burst.release)
    }
    burst.isWriting = true
    const offset = await producer.send(topic, record, () => faults.areWritesHeld()).catch(faults.report)
    burst.isWriting = false
    // Within a burst, the next call of `produce` comes before this callback. If none has come, the burst is over.
    setImmediate(() => {
      if (burst?.isWriting) return
      burst?.release()
      burst = undefined
    })
    return offset
  }

  async function readToEnd(): Promise<void> {
    await client.until("open transactions to abort", () => view.transactions.abortOpen())
    await view.logs.reread()
    await client.until("the committed offsets", () => view.groups.refresh())
  }

  return {
    brokers: main.brokers,
    faults,
    listen,
    watch: (watcher) => proxies.watch(watcher),
    timeouts: () => view.timeouts(),
    partitions: () =>
      metadata.partitions.map((one) => ({
        ...one,
        isr: one.isr.filter((broker) => !metadata.down.has(broker)),
        logStartOffset: view.logs.logStartOf(one),
      })),
    brokerState(broker) {
      if (metadata.down.has(broker)) return "down"
      return metadata.unfenced.includes(broker) ? "up" : "fenced"
    },
    produce,
    records: (topic, from) => view.logs.records(topic, from),
    committedOffsets: (group) => view.groups.committedOffsets(group),
    memberIds: (group) => view.groups.memberIds(group),
    finish: () => readToEnd().catch(faults.report),
    stop: () => client.close(),
  }
}
