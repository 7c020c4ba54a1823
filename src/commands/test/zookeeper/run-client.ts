import type { Fields } from "../../../oracle/strict/core/pattern.ts"
import type { Operation, Operations } from "../../../oracle/strict/zookeeper/operations.ts"
import type { Offer } from "../../../oracle/strict/zookeeper/state.ts"
import { asTrouble, Trouble } from "../../../wire/trouble.ts"
import { hex } from "../../../wire/zookeeper/answers.ts"
import type { Ticket } from "../../../wire/zookeeper/connection.ts"
import { type Forms, opcodeOf } from "../../../wire/zookeeper/operations.ts"
import { type Reply, requests } from "../../../wire/zookeeper/requests.ts"
import { type Breach, type Client, Hindered, NoAnswer } from "../server.ts"
import { type Dialer, hangUp } from "./dialer.ts"
import { Line } from "./line.ts"
import type { Roots } from "./roots.ts"
import { crowded, lawfulCauses, staysLocal } from "./terms.ts"
import { onServer, saidIn, wireOperation } from "./translate.ts"

type Other = Exclude<keyof Operations, Operation["f"]>

type Calls = { readonly [f in Other]: (request: Operations[f]["request"]) => Promise<Fields> }

/** In characters. ZooKeeper does not show its limits on the size of a request. */
const smallRequest = 4096

/** Turns the requests of the model into the protocol, below a root of its own. */
export class RunClient implements Client {
  readonly #dialer: Dialer
  readonly #roots: Roots
  readonly #offer: Offer
  readonly #root: string
  /** The opcodes that all runs have used. */
  readonly #used: Set<string>
  readonly #lines = new Map<number, Line>()
  /** The zxid of the last write that succeeded. */
  #lastWrite = 0

  constructor(dialer: Dialer, roots: Roots, offer: Offer, used: Set<string>) {
    this.#used = used
    this.#dialer = dialer
    this.#roots = roots
    this.#offer = offer
    this.#root = roots.newName()
  }

  async send(f: string, request: Fields, age: number): ReturnType<Client["send"]> {
    try {
      const sent =
        "operation" in request
          ? await this.#operate(request as Operations["get"]["request"], age)
          : { answer: await this.#calls[f as Other](request as never) }
      const cause = lawfulCauses.get(sent.answer.error)
      if (cause !== undefined) throw new Hindered(cause)
      if (sent.via !== undefined) this.#used.add(sent.via)
      return sent
    } catch (error) {
      const { kind, message } = asTrouble(error)
      if (kind === "closedByServer" && JSON.stringify(request).length > smallRequest)
        throw new Hindered(
          "a server closes the connection on a large request (see jute.maxbuffer and largeRequestMaxBytes)",
        )
      const isTurnedAway = kind === "closedByServer" && this.#dialer.isCrowded && /^(connect|resume)/.test(f)
      throw isTurnedAway ? new Hindered(crowded) : new NoAnswer(message)
    }
  }

  excuse({ rule, answer }: Breach): Hindered | undefined {
    // Neither another server nor the leader knows a local session.
    if (this.#dialer.sessions === "local" && (answer.error === "SessionExpired" || rule === "close-takes-a-zxid"))
      return new Hindered(staysLocal)
    const deletions = ((answer.events ?? []) as readonly string[]).filter((event) => event.startsWith("NodeDeleted"))
    if (rule === "watches-fire-once" && this.#dialer.hasOptimizedWatches && new Set(deletions).size < deletions.length)
      return new Hindered("watchManagerName=WatchManagerOptimized reports a deletion to each kind of watch")
    const isLate = [...this.#lines.values()].some((line) => line.mayHaveExpired)
    return isLate ? new Hindered("a session was disconnected for about its maxSessionTimeout") : undefined
  }

  async close(): Promise<void> {
    await Promise.all([...this.#lines.values()].map((line) => line.end()))
    await this.#roots.remove(this.#root)
  }

  readonly #calls: Calls = {
    createRoot: async () => this.#written(await this.#roots.create(this.#root)),
    connect: async ({ session, server }) => {
      const line = new Line(this.#dialer, this.#root)
      this.#lines.set(session, line)
      await line.open(server)
      return line.sync(this.#lastWrite)
    },
    close: async ({ session }) => this.#written(await this.#line(session).close()),
    cut: async ({ session }) => {
      this.#line(session).cut()
      return {}
    },
    resume: async ({ session, server }) => {
      const line = this.#line(session)
      const id = line.ticket?.id
      return (await line.resume(server)) === "expired"
        ? { error: "SessionExpired" }
        : { sameSession: line.ticket?.id === id }
    },
    resumeInVain: (request) => this.#resumeInVain(request),
    setWatches: ({ session, data, exists, children }) => {
      const moved = (paths: readonly string[]): readonly string[] => paths.map((path) => onServer(this.#root, path))
      const line = this.#line(session)
      return line.send(
        requests.setWatches(line.zxidAtCut, { data: moved(data), exists: moved(exists), children: moved(children) }),
      )
    },
    addWatch: ({ session, path, isRecursive }) =>
      this.#line(session).send(requests.addWatch(onServer(this.#root, path), isRecursive)),
    pipeline: (request) => this.#pipeline(request),
    events: (request) => this.#line(request.session).events(request),
  }

  #line(session: number): Line {
    return this.#lines.get(session) as Line
  }

  #written(reply: Reply): Reply {
    if (reply.error === undefined) this.#lastWrite = Math.max(this.#lastWrite, reply.zxid)
    return reply
  }

  /** Most calls use create and getChildren2. The usual clients never put a create2 into a multi. */
  async #operate({ session, operation }: Operations["get"]["request"], age: number): ReturnType<Client["send"]> {
    const { f } = operation
    const isOdd = age % 2 === 1
    const forms: Forms = {
      create2: this.#offer.create2 && isOdd && f === "create",
      getChildren2: this.#offer.getChildren2 && !isOdd,
    }
    const line = this.#line(session)
    const sent = wireOperation(this.#root, operation)
    const reply = await (f === "sync" ? line.sync(this.#lastWrite) : line.send(requests.operation(sent, forms)))
    if (["create", "set", "delete", "multi"].includes(f)) this.#written(reply)
    const answer = saidIn(this.#root, operation, reply, (id) => this.#ownerOf(id))
    return { answer, via: f === "create" || f === "children" ? opcodeOf(sent, forms) : undefined }
  }

  #ownerOf(id: string): number | string {
    if (id === hex(0)) return 0
    return [...this.#lines].find(([, { ticket }]) => hex(ticket?.id ?? 0) === id)?.[0] ?? id
  }

  async #pipeline({ session, path: inRun, values }: Operations["pipeline"]["request"]): Promise<Fields> {
    const line = this.#line(session)
    const path = onServer(this.#root, inRun)
    const operations = values.flatMap((value) => [{ f: "set", path, value } as const, { f: "get", path } as const])
    const replies = await Promise.all(operations.map((operation) => line.send(requests.operation(operation))))
    const { zxid } = this.#written(replies.at(-2) as Reply)
    return (
      replies.find(({ error }) => error !== undefined) ?? { values: replies.flatMap(({ value }) => value ?? []), zxid }
    )
  }

  /** A server that closes the connection has refused too. */
  async #resumeInVain({ session, server, hasPassword }: Operations["resumeInVain"]["request"]): Promise<Fields> {
    const ticket = this.#line(session).ticket as Ticket
    const password = hasPassword ? ticket.password : Buffer.from(ticket.password.map((byte) => ~byte))
    const greeted = await this.#dialer.greet(server, { ...ticket, password }).catch(asTrouble)
    if (greeted === "expired") return { error: "SessionExpired" }
    if (greeted instanceof Trouble && greeted.kind === "closedByServer" && !this.#dialer.isCrowded)
      return { error: "ConnectionLoss" }
    if (greeted instanceof Trouble) throw greeted
    await hangUp(greeted.connection)
    return { sameSession: greeted.ticket.id === ticket.id }
  }
}
