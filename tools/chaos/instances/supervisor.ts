import { cached } from "../../../src/support/collections.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { LifecycleEventData } from "../core/events.ts"
import { describeExit } from "../core/events.ts"
import type { RunningInstance } from "../core/launch.ts"
import { freePort, isListening, unusedListener } from "../core/ports.ts"
import { type SupervisedInstance, Supervisor } from "../core/supervisor.ts"
import { hasInputSource } from "../judge/specification.ts"
import { fillPlaceholders, type PlaceholderValues } from "../options/placeholders.ts"
import { createHost } from "./host.ts"
import type { ApplicationInstance } from "./instance.ts"
import { startCommand, startWithContext } from "./start.ts"

/** How long an instance still counts as starting after its first request, because it must join its group. */
const joinSeconds = 15
/**
 * How long an instance must poll offsets to be at work. An ordinary consumer asks for them too, but then it fetches.
 * `known` applies once calibration has shown that the application only polls.
 */
const pollSeconds = { unknown: 5, known: 2 }

type Work = (instance: ApplicationInstance, id: string) => Promise<void>

/** The instances of the application in one run on Kafka. */
export class KafkaSupervisor extends Supervisor<ApplicationInstance> {
  /**
   * Whether the application is known to have the address of a broker other than 1. Until then, broker 1 must not stay
   * down.
   */
  knowsAllBrokers: boolean
  readonly #senders = new WeakMap<object, ApplicationInstance | undefined>()
  readonly #context: KafkaRunContext
  readonly #proxies: PlaceholderValues["proxies"]
  readonly #work: Work

  constructor(context: KafkaRunContext, proxies: PlaceholderValues["proxies"], work: Work) {
    // A consumer in a function stops only after its fetch or its join has ended. So during the cleanup, `drain` makes
    // the model end long polls and rebalances at once.
    super(context, () => context.cluster.model?.drain())
    this.#context = context
    this.#proxies = proxies
    this.#work = work
    this.knowsAllBrokers = typeof context.setup.application === "function"
  }

  get isStarting(): boolean {
    return (
      this.pendingStarts > 0 ||
      this.living.some((one) => one.slot === 1 && !this.isReady(one)) ||
      this.living.some(({ isAtWork, startsUntil }) => !isAtWork && this.#context.journal.now < startsUntil)
    )
  }

  /**
   * The instance that has sent a request, by its listener. A request on the main listener comes from one of the user's
   * commands, and has none. With `--port`, all share one listener, so the newest instance is assumed.
   */
  senderOf({ listener, body }: ObservedRequest): ApplicationInstance | undefined {
    if (!this.#context.setup.port) return this.all.find(({ name }) => name === listener)
    // A fetch can outlive its sender.
    return cached(this.#senders, body, () => this.living.at(-1) ?? this.all[0])
  }

  see(instance: ApplicationInstance, { api, broker, response }: ObservedRequest): void {
    const { input, port } = this.#context.setup
    // On a fixed port, only a join is sure to come from an added instance.
    instance.isMember ||= api === "JoinGroup" || api === "ConsumerGroupHeartbeat"
    if (port && instance.slot > 1 && !instance.isMember) return
    // If an instance sends its very first request to another broker than 1, its bootstrap list has that broker's
    // address.
    this.knowsAllBrokers ||= !instance.isUp && broker > 1 && !port
    this.#seeUp(instance)
    if (api === (input.length > 0 ? "Fetch" : "Produce")) this.#seeAtWork(instance)
    if (api === "ListOffsets" && response && input.length > 0) this.#seeOffsetPoll(instance)
  }

  /** A micro-batch reader only asks for the end offsets until there is something to fetch. */
  #seeOffsetPoll(instance: ApplicationInstance): void {
    const { setup, journal } = this.#context
    if (instance.isMember || setup.profile?.pollsOffsets === false) return
    instance.pollsSince ??= journal.now
    const seconds = setup.profile ? pollSeconds.known : pollSeconds.unknown
    if (journal.now - instance.pollsSince > seconds) this.#seeAtWork(instance, true)
  }

  #seeAtWork(instance: ApplicationInstance, isPolling = false): void {
    if (instance.isAtWork) return
    instance.isAtWork = true
    this.#context.journal.add("atWork", { instance: instance.name, isPolling })
  }

  protected createInstance(basics: SupervisedInstance): ApplicationInstance {
    return { ...basics, startsUntil: this.#context.journal.now + this.#context.setup.startTimeout, holds: new Set() }
  }

  protected async launch(instance: ApplicationInstance): Promise<RunningInstance> {
    const { setup, cluster, defer, fail } = this.#context
    const { brokers } = setup.port
      ? cluster
      : await unusedListener(
          () => cluster.listen(instance.name),
          (one) => one.brokers,
        )
    const port = instance.slot === 1 ? this.#context.placeholders.port : await freePort(defer)
    const placeholders = {
      ...this.#context.placeholders,
      brokers,
      port,
      instance: instance.slot,
      proxies: this.#proxies,
    }
    const host = {
      ...createHost(this.#context, instance, placeholders, (line) => this.checkReady(instance, line)),
      work: (id: string) => Promise.all(instance.holds).then(() => this.#work(instance, id)),
      ended: (error: string | undefined) => this.ended(instance, error),
    }
    if (setup.load !== undefined && setup.input.length === 0) this.#watchPort(instance, port).catch(fail)
    return typeof setup.application === "function"
      ? startWithContext(setup.application, host, hasInputSource(setup))
      : startCommand(
          setup.application.map((part) => fillPlaceholders(part, placeholders)),
          host,
        )
  }

  /** A service that is fed over HTTP may not connect to Kafka before its first request. */
  async #watchPort(instance: ApplicationInstance, port: number): Promise<void> {
    while (instance.status !== "ended" && !(await isListening(port))) await this.#context.clock.sleep(100)
    if (instance.status === "ended") return
    if (instance.slot === 1) this.#seeAtWork(instance)
    this.#seeUp(instance)
  }

  #seeUp(instance: ApplicationInstance): void {
    if (instance.isUp) return
    instance.isUp = true
    instance.startsUntil = this.#context.journal.now + joinSeconds
    this.#context.journal.add("up", { instance: instance.name })
  }

  /** An added instance that cannot start is a fault that did not take effect. */
  protected override exitOf(instance: ApplicationInstance, error: string | undefined): LifecycleEventData["exit"] {
    const exit = super.exitOf(instance, error)
    if (instance.slot === 1) return exit
    const { profile, servicePort } = this.#context.setup
    const hasStarted = instance.isAtWork && !profile?.isExclusive && !servicePort
    // It may have joined and worked for a moment, which can cause duplicates.
    if (!exit.isRequested && !hasStarted)
      this.#context.journal.add("note", {
        instance: instance.name,
        message: `${describeExit(exit)} at its start`,
        isFailure: true,
      })
    return { ...exit, restarts: false, isRequested: exit.isRequested || !hasStarted }
  }
}
