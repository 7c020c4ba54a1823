import { cached } from "../../../../src/support/collections.ts"
import { QuorateError } from "../../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../../src/support/printable.ts"
import { formatData, truncateLine } from "../../../../src/support/text.ts"
import { startFunction } from "../../core/in-function.ts"
import { startProcess } from "../../core/in-process.ts"
import type { InstanceHost, RunningInstance } from "../../core/launch.ts"
import { freePort, unusedListener } from "../../core/ports.ts"
import { type SupervisedInstance, Supervisor } from "../../core/supervisor.ts"
import { waitUntil } from "../../core/wait.ts"
import { buildEnvironment, fillPlaceholders } from "../../options/placeholders.ts"
import { instanceVariable } from "../ensemble/socket-owner.ts"
import type { LockEventData } from "../judge/events.ts"
import type { LockFault } from "../types.ts"
import type { LockRunContext } from "./context.ts"

/** Reports of one instance that are closer together than this are dropped, because a tight loop prints millions. */
const resolutionSeconds = 0.02
/** Before any fault, `join` gives up on a slot after more than this many starts without a connection. */
const attemptsMax = 3
/** An elected instance counts as reporting at this interval. */
const termSampleMs = 100

type OnReport = (report: LockEventData["report"]) => void

/** The instances that compete for the lock. Each has a listener of its name. */
export class LockContenders extends Supervisor<SupervisedInstance> {
  readonly #context: LockRunContext
  readonly #onReport: OnReport
  readonly #ports = new Map<number, Promise<number>>()
  /** The instances that have logged their election, and no revocation since. */
  readonly #terms = new Map<string, { readonly electedAt: number; token: string | undefined }>()

  constructor(context: LockRunContext, onReport: OnReport) {
    super(context)
    this.#context = context
    this.#onReport = onReport
  }

  named(name: string): SupervisedInstance | undefined {
    return this.all.find((one) => one.name === name)
  }

  isUp({ name }: SupervisedInstance): boolean {
    return this.#context.journal.events.up.some(({ instance }) => instance === name)
  }

  /** The running instances that a fault hits. */
  select(on: LockFault["on"]): readonly SupervisedInstance[] {
    const leader = this.#context.journal.events.report.at(-1)?.instance
    const running = this.living.filter((one) => one.status === "running" && one.running)
    if (on === "all") return running
    return running.filter(({ name, slot }) => (on === "waiter" ? name !== leader : slot === on)).slice(0, 1)
  }

  /** An instance that has led is ready too, because a leader may never print the line of `--ready`. */
  override isReady(one: SupervisedInstance): boolean {
    return super.isReady(one) || this.#context.journal.events.report.some(({ instance }) => instance === one.name)
  }

  /** Whether these include all instances that are ready, while another is still getting ready. */
  lacksStandbyFor(targets: readonly SupervisedInstance[]): boolean {
    const ready = this.living.filter((one) => this.isReady(one))
    return ready.length < this.living.length && ready.every((one) => targets.includes(one))
  }

  /** Waits until some or all instances have matched `--ready`. If that takes too long, the run is undecided. */
  async untilReady(which: "some" | "every", isInterrupted: () => boolean): Promise<void> {
    const { setup, journal } = this.#context
    if (setup.ready === undefined) return
    const isDone = (): boolean =>
      isInterrupted() ||
      (this.pendingStarts === 0 && (this.living.length === 0 || this.living[which]((one) => this.isReady(one))))
    if ((await waitUntil(this.#context, isDone, setup.startTimeout)) || setup.shouldStop?.()) return
    journal.add("harnessError", {
      message: `an instance printed no line that matches --ready within the --start-timeout of ${setup.startTimeout} s`,
    })
  }

  /** On a fixed port, a client of unknown origin may be an instance that has yet to connect. */
  checkUnknownClient(): void {
    const { port } = this.#context.setup
    if (port && this.living.some((one) => !this.isUp(one)))
      this.#refuse(
        `cannot tell the instances apart on port ${port}: a client is not a child process of any of them. Stop that client, or leave out --port and pass the address with {zookeeper}`,
      )
  }

  /** Starts an instance, by default an additional one, and waits until it has a session. */
  async join(slot = Math.max(0, ...this.all.map((one) => one.slot)) + 1): Promise<void> {
    const { setup, journal } = this.#context
    const before = this.all.length
    const attempts = (): readonly SupervisedInstance[] => this.all.slice(before).filter((one) => one.slot === slot)
    const isUp = (): boolean => attempts().some((one) => this.isUp(one))
    const hasGivenUp = (): boolean =>
      (attempts().length > attemptsMax && journal.events.fault.length === 0) ||
      (this.pendingStarts === 0 && attempts().every(({ status }) => status === "ended"))
    // It starts without a delay.
    await this.start(0, slot)
    await waitUntil(this.#context, () => isUp() || hasGivenUp(), setup.startTimeout)
    if (isUp() || setup.shouldStop?.() || (hasGivenUp() && journal.events.fault.length > 0)) return
    const how = hasGivenUp()
      ? "exited before it connected"
      : `did not connect within the --start-timeout of ${setup.startTimeout} s`
    journal.add("harnessError", { message: `an instance ${how}` })
  }

  protected createInstance(basics: SupervisedInstance): SupervisedInstance {
    return basics
  }

  protected async launch(instance: SupervisedInstance): Promise<RunningInstance> {
    const { setup, ensemble, journal, log, defer } = this.#context
    const { name, slot } = instance
    const { application } = setup
    const { connectString } = await unusedListener(
      () => ensemble.listen(name),
      (one) => one.servers,
    )
    const port = await cached(this.#ports, slot, () => freePort(defer))
    const placeholders = { ...this.#context.placeholders, zookeeper: connectString, port, instance: slot }
    const host: InstanceHost = {
      env: buildEnvironment(setup.port ? { ...setup.env, [instanceVariable]: name } : setup.env, placeholders),
      ended: (error) => this.ended(instance, error),
      refuse: (message) => this.#refuse(message),
      silence: () => ensemble.silence(name),
      print: (line) => {
        log.print(name, line)
        this.checkReady(instance, line)
        this.#checkTerm(instance, line)
        const match = setup.leading?.exec(line)
        if (match) this.#report(name, match.groups?.token)
      },
    }
    if (typeof application === "function")
      return startFunction(
        ({ crash, isAlive }) =>
          application({
            connectString,
            crash,
            env: host.env,
            leading: (token) => isAlive() && this.#report(name, token),
          }),
        host,
        { service: "an instance" },
      )
    return startProcess(
      application.map((part) => fillPlaceholders(part, placeholders)),
      host,
      ({ quorate, token }, line) => {
        // Further reports would crowd all other lines out of an excerpt.
        if (journal.events.report.length === 0) log.print(name, line)
        else log.write(name, line)
        if (quorate === "leading") this.#report(name, token)
        else this.#refuse(`expected a report such as {"quorate":"leading","token":7}, found ${line}`)
      },
    )
  }

  /** A line such as "no longer leader" may match both patterns, and ends the term. */
  #checkTerm(instance: SupervisedInstance, line: string): void {
    const { setup, journal } = this.#context
    const { name } = instance
    if (setup.revoked?.test(line)) {
      if (this.#terms.delete(name)) journal.add("revocation", { instance: name })
      return
    }
    const match = setup.elected?.exec(line)
    if (!match) return
    const term = this.#terms.get(name)
    if (term) term.token = match.groups?.token
    else this.#beginTerm(instance, match.groups?.token)
  }

  /**
   * A paused instance cannot log the end of its term, and one that shuts down often does not. So neither counts as
   * leading.
   */
  #beginTerm(instance: SupervisedInstance, token: string | undefined): void {
    const { journal, clock } = this.#context
    const term = { electedAt: journal.now, token }
    const sample = (): void => {
      if (this.#terms.get(instance.name) !== term || instance.status === "ended") return
      if (instance.status === "running") this.#report(instance.name, term.token, term.electedAt)
      clock.after(termSampleMs, sample)
    }
    this.#terms.set(instance.name, term)
    sample()
  }

  #report(instance: string, given: unknown, electedAt?: number): void {
    const { journal } = this.#context
    const last = journal.events.report.at(-1)
    const isExact =
      typeof given === "number" ? Number.isSafeInteger(given) : /^(-?\d+|0x[\da-f]+)$/i.test(`${given ?? 0}`)
    if (!isExact) this.#refuse(`expected an exact whole number as the fencing token, found ${formatData(given)}`)
    else if (last?.instance !== instance || journal.now - last.at >= resolutionSeconds)
      this.#onReport({
        instance,
        electedAt,
        token: given === undefined || given === null ? undefined : BigInt(`${given}`),
      })
  }

  #refuse(message: string): void {
    this.#context.fail(new QuorateError("USAGE", escapeControlCharacters(truncateLine(message, 400))))
  }
}
