import type { ExchangeFields } from "../../strict/core/pattern.ts"
import type { StrictTreeOperation, StrictZooKeeperOperations } from "../../strict/zookeeper/operations.ts"
import type { ZooKeeperCapabilities } from "../../strict/zookeeper/state.ts"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { SessionCredentials } from "../../wire/zookeeper/connection.ts"
import { type OpcodeVariants, opcodeOf } from "../../wire/zookeeper/operations.ts"
import { requests, type ZooKeeperWireReply } from "../../wire/zookeeper/requests.ts"
import { hex } from "../../wire/zookeeper/responses.ts"
import { BlockedError, MissingResponseError, type RuleViolation, type TestRunClient } from "../server.ts"
import { configuredCauses, connectionLimitReason, staysLocal } from "./constraints.ts"
import { closeSession, type EnsembleDialer } from "./dialer.ts"
import type { TestRootNodes } from "./roots.ts"
import { TestSession } from "./session.ts"
import { toModelResponse, toServerPath, toWireOperation } from "./translate.ts"

type Other = Exclude<keyof StrictZooKeeperOperations, StrictTreeOperation["f"]>

type Calls = { readonly [f in Other]: (request: StrictZooKeeperOperations[f]["request"]) => Promise<ExchangeFields> }

/** In characters. ZooKeeper does not show its limits on the size of a request. */
const smallRequest = 4096

/** Turns the requests of the model into the protocol, below a root of its own. */
export class ZooKeeperRunClient implements TestRunClient {
  readonly #dialer: EnsembleDialer
  readonly #roots: TestRootNodes
  readonly #offer: ZooKeeperCapabilities
  readonly #root: string
  /** The opcodes that all runs have used. */
  readonly #used: Set<string>
  /** The sessions of this run, by the numbers that the model gives them. */
  readonly #lines = new Map<number, TestSession>()
  /** The zxid of the last write that succeeded. */
  #lastWrite = 0

  constructor(dialer: EnsembleDialer, roots: TestRootNodes, offer: ZooKeeperCapabilities, used: Set<string>) {
    this.#used = used
    this.#dialer = dialer
    this.#roots = roots
    this.#offer = offer
    this.#root = roots.newName()
  }

  async send(f: string, request: ExchangeFields, age: number): ReturnType<TestRunClient["send"]> {
    try {
      const sent =
        "operation" in request
          ? await this.#operate(request as StrictZooKeeperOperations["get"]["request"], age)
          : { answer: await this.#calls[f as Other](request as never) }
      const cause = configuredCauses.get(sent.answer.error)
      if (cause !== undefined) throw new BlockedError(cause)
      if (sent.via !== undefined) this.#used.add(sent.via)
      return sent
    } catch (error) {
      const { kind, message } = asConnectionError(error)
      if (kind === "closedByServer" && JSON.stringify(request).length > smallRequest)
        throw new BlockedError(
          "a server closes the connection on a large request (see jute.maxbuffer and largeRequestMaxBytes)",
        )
      const isTurnedAway = kind === "closedByServer" && this.#dialer.isConnectionLimited && /^(connect|resume)/.test(f)
      throw isTurnedAway ? new BlockedError(connectionLimitReason) : new MissingResponseError(message)
    }
  }

  findExemption({ rule, answer }: RuleViolation): BlockedError | undefined {
    // Neither another server nor the leader knows a local session.
    if (this.#dialer.sessions === "local" && (answer.error === "SessionExpired" || rule === "close-takes-a-zxid"))
      return new BlockedError(staysLocal)
    const deletions = ((answer.events ?? []) as readonly string[]).filter((event) => event.startsWith("NodeDeleted"))
    if (rule === "watches-fire-once" && this.#dialer.hasOptimizedWatches && new Set(deletions).size < deletions.length)
      return new BlockedError("watchManagerName=WatchManagerOptimized reports a deletion to each kind of watch")
    const isLate = [...this.#lines.values()].some((line) => line.mayHaveExpired)
    return isLate ? new BlockedError("a session was disconnected for about its maxSessionTimeout") : undefined
  }

  async close(): Promise<void> {
    await Promise.all([...this.#lines.values()].map((line) => line.end()))
    await this.#roots.remove(this.#root)
  }

  readonly #calls: Calls = {
    createRoot: async () => this.#written(await this.#roots.create(this.#root)),
    connect: async ({ session, server }) => {
      const line = new TestSession(this.#dialer, this.#root)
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
      const id = line.handshake?.id
      return (await line.resume(server)) === "expired"
        ? { error: "SessionExpired" }
        : { sameSession: line.handshake?.id === id }
    },
    resumeInVain: (request) => this.#resumeInVain(request),
    setWatches: ({ session, data, exists, children }) => {
      const moved = (paths: readonly string[]): readonly string[] => paths.map((path) => toServerPath(this.#root, path))
      const line = this.#line(session)
      return line.send(
        requests.setWatches(line.zxidAtCut, { data: moved(data), exists: moved(exists), children: moved(children) }),
      )
    },
    addWatch: ({ session, path, isRecursive }) =>
      this.#line(session).send(requests.addWatch(toServerPath(this.#root, path), isRecursive)),
    pipeline: (request) => this.#pipeline(request),
    events: (request) => this.#line(request.session).events(request),
  }

  #line(session: number): TestSession {
    return this.#lines.get(session) as TestSession
  }

  /** Remembers the zxid of a successful write, so that a later sync can wait until its server has applied it. */
  #written(reply: ZooKeeperWireReply): ZooKeeperWireReply {
    if (reply.error === undefined) this.#lastWrite = Math.max(this.#lastWrite, reply.zxid)
    return reply
  }

  /**
   * Sends an operation on the tree. An odd `age` selects create2 and getChildren, and an even one create and
   * getChildren2, as far as the server offers them. The usual clients never put a create2 into a multi.
   */
  async #operate(
    { session, operation }: StrictZooKeeperOperations["get"]["request"],
    age: number,
  ): ReturnType<TestRunClient["send"]> {
    const { f } = operation
    const isOdd = age % 2 === 1
    const forms: OpcodeVariants = {
      create2: this.#offer.create2 && isOdd && f === "create",
      getChildren2: this.#offer.getChildren2 && !isOdd,
    }
    const line = this.#line(session)
    const sent = toWireOperation(this.#root, operation)
    const reply = await (f === "sync" ? line.sync(this.#lastWrite) : line.send(requests.operation(sent, forms)))
    if (["create", "set", "delete", "multi"].includes(f)) this.#written(reply)
    const answer = toModelResponse(this.#root, operation, reply, (id) => this.#ownerOf(id))
    return { answer, via: f === "create" || f === "children" ? opcodeOf(sent, forms) : undefined }
  }

  /** The model's number for the session that owns an ephemeral node, or 0 for a persistent node. An unknown id stays as it is. */
  #ownerOf(id: string): number | string {
    if (id === hex(0)) return 0
    return [...this.#lines].find(([, { handshake }]) => hex(handshake?.id ?? 0) === id)?.[0] ?? id
  }

  async #pipeline({
    session,
    path: toModelPath,
    values,
  }: StrictZooKeeperOperations["pipeline"]["request"]): Promise<ExchangeFields> {
    const line = this.#line(session)
    const path = toServerPath(this.#root, toModelPath)
    const operations = values.flatMap((value) => [{ f: "set", path, value } as const, { f: "get", path } as const])
    const replies = await Promise.all(operations.map((operation) => line.send(requests.operation(operation))))
    // The last reply is that of a get, so the one before it belongs to the last set.
    const { zxid } = this.#written(replies.at(-2) as ZooKeeperWireReply)
    return (
      replies.find(({ error }) => error !== undefined) ?? { values: replies.flatMap(({ value }) => value ?? []), zxid }
    )
  }

  /**
   * Tries to resume a session in a way that the server must refuse, such as with a wrong password. A server that closes
   * the connection has refused too.
   */
  async #resumeInVain({
    session,
    server,
    hasPassword,
  }: StrictZooKeeperOperations["resumeInVain"]["request"]): Promise<ExchangeFields> {
    const handshake = this.#line(session).handshake as SessionCredentials
    const password = hasPassword ? handshake.password : Buffer.from(handshake.password.map((byte) => ~byte))
    const connected = await this.#dialer.handshake(server, { ...handshake, password }).catch(asConnectionError)
    if (connected === "expired") return { error: "SessionExpired" }
    if (
      connected instanceof ConnectionError &&
      connected.kind === "closedByServer" &&
      !this.#dialer.isConnectionLimited
    )
      return { error: "ConnectionLoss" }
    if (connected instanceof ConnectionError) throw connected
    await closeSession(connected.connection)
    return { sameSession: connected.handshake.id === handshake.id }
  }
}
