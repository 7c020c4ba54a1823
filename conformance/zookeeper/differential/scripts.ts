import { waitFor } from "../../../tools/real-servers/waiting.ts"
import { newSessionCredentials } from "../../../tools/wire/zookeeper/connection.ts"
import { requests } from "../../../tools/wire/zookeeper/requests.ts"
import { acl, children, create, exists, get, multi, raw, remove, set } from "./steps.ts"
import type { TranscriptClient, ZooKeeperTranscript } from "./transcript.ts"

/** A new node for one script, and three paths below it: `deep` is a child of `a`. */
export type ScriptPaths = Readonly<Record<"root" | "a" | "b" | "deep", string>>

type Script = (client: TranscriptClient, paths: ScriptPaths, server: ZooKeeperTranscript) => Promise<unknown>

const ephemeral = true
const sequential = true
const persistent = 0
const recursive = 1
const container = 4

const untilGone = ({ connection }: TranscriptClient, path: string): Promise<boolean> =>
  waitFor(`the end of ${path}`, async () => !(await connection.send(requests.operation(exists(path)))).exists)

/** What `quorate test` leaves out, because other correct servers may differ in it. */
export const scripts: Readonly<Record<string, Script>> = {
  async "the whole stat"({ send }, { root, a, b, deep }) {
    await send(create(a), set(a), create(deep, { ephemeral }), get(a), remove(deep), children(a), remove(a), get(root))
    await send({ f: "create", path: b, value: null }, get(b), { f: "set", path: b, value: "" }, get(b))
    await send(create(a, { sequential }), create(`${root}/`, { sequential, ephemeral }), children(root))
  },
  async "the order of children"({ send }, { root, a }) {
    for (let count = 0; count < 14; count += 1) await send(create(a, { sequential }), children(root))
  },
  async "each result of a multi"({ send }, { root, a, b, deep }) {
    await send(multi(), multi(create(a), set(a), create(deep), set(a, 1), remove(deep)), get(a))
    await send(multi(create(b), set(a, 9), remove(a)), multi(create(a), create(b)), multi(set(a), create("bad")))
    for (const version of [-1, 2, 3]) await send(multi({ f: "check", path: a, version }))
    await send(multi(remove(a), create(a), create(b, { sequential }), create(b, { sequential })), children(root))
    await send(multi(create(b, { ephemeral }), create(`${b}/c`)), multi({ f: "check", path: b, version: -1 }))
  },
  async "the order of events"({ send }, { root, a, b }) {
    const watches = [exists(a, true), exists(b, true), children(a, true), children(root, true)]
    await send(...watches, multi(create(b), create(a)), ...watches, multi(set(b), remove(a)))
    await send(...watches, multi(create(a), remove(a)), ...watches, multi(remove(b), create(b)))
    await send(...watches, multi(set(b), set(a)), remove(b))
  },
  async "persistent watches"({ send }, { root, a, b, deep }) {
    const changes = [create(a), create(deep), set(deep), multi(set(a), set(a)), remove(deep), remove(a)]
    await send(raw("addWatch", a, persistent), ...changes)
    await send(raw("addWatch", root, recursive), exists(a, true), ...changes, create(b), set(root))
  },
  async "checkWatches and removeWatches"({ send }, { a, deep }) {
    const types = [1, 2, 4, 5, 3]
    const checks = types.map((type) => raw("checkWatches", a, type))
    await send(create(a), ...checks)
    for (const type of types) {
      await send(get(a, true), children(a, true), raw("addWatch", a, persistent), raw("addWatch", a, recursive))
      await send(raw("removeWatches", a, type), raw("removeWatches", a, type), ...checks)
      await send(set(a), create(deep), remove(deep))
    }
  },
  async setWatches({ send }, { root, a, b, deep }) {
    const seen = BigInt((await send(create(a), create(b)))?.zxid ?? 0)
    await send(set(a), remove(b), raw("setWatches", seen, [a, b, root], [a, deep], [root, a, b]))
    await send(create(deep), set(root), set(a))
    await send(raw("setWatches2", seen, [], [], [], [b], [a]), create(b), set(b), set(deep))
  },
  async containers(client, { root, a, b, deep }) {
    for (const path of [a, b]) await client.send(raw("createContainer", path, "", ...acl(), container), get(path))
    await client.send(create(deep), remove(deep))
    await untilGone(client, a)
    await client.send(children(root))
  },
  async "stored ACLs"({ send }, { a, b }) {
    const two = [2, 31, "world", "anyone", 1, "digest", "user:hash"]
    await send(create(a), raw("getACL", a), raw("getACL", b), raw("setACL", b, ...acl(), -1), get(a, true))
    await send(raw("setACL", a, ...two, 0), raw("setACL", a, ...acl(), 0), raw("getACL", a), get(a))
    await send(raw("create", b, "", ...two, 0), raw("getACL", b))
  },
  async "invalid ACLs"({ send }, { a }) {
    for (const list of [[0], [-1], acl("world", "me"), acl("other"), acl("digest"), acl("auth", "")])
      await send(raw("create", a, "", ...list, 0), remove(a))
  },
  async authentication({ send }, { a }) {
    await send(raw("auth", 0, "digest", "user:secret"), raw("create", a, "", ...acl("auth", ""), 0), raw("getACL", a))
    await send(raw("auth", 0, "other", "user"), get(a))
  },
  async "invalid paths"({ send }, { root, a }) {
    for (const path of ["a", `${root}/`, `${root}//a`, `${root}/.`, `${root}/..`, `${a}\0`, `${a}\u0001`, `${a}\ufff0`])
      await send(create(path), get(path), exists(path), children(path), set(path), remove(path), raw("sync", path))
  },
  async "ZooKeeper's own nodes"({ send }) {
    for (const path of ["/", "/zookeeper", "/zookeeper/config"]) await send(create(path), remove(path))
  },
  async "invalid requests"({ send }, { a }, server) {
    for (const flags of [-1, 7, 99]) await send(raw("create", a, "", ...acl(), flags))
    await send(raw("createTTL", a, "", ...acl(), 5, 1000n))
    for (const step of [raw("unknown"), { f: "set", path: a, value: "x".repeat(2 ** 20) } as const])
      await (await server.open()).send(step)
  },
  async "resuming a session"({ send, handshake }, { a }, server) {
    await send(create(a, { ephemeral }), get(a, true))
    await server.open({ ...handshake, password: Buffer.alloc(16, 1) })
    await server.open({ ...handshake, id: 77n })
    await server.open(handshake, 2 ** 50)
    const resumed = await server.open({ ...handshake, timeout: 20_000 })
    await send(get(a))
    await resumed.send(set(a), raw("closeSession"), get(a))
    await server.open(handshake)
  },
  async "session timeouts"(client, { root, a }, server) {
    for (const timeout of [-1, 0, 1, 5001, 10 ** 9]) await server.open(newSessionCredentials(timeout))
    const owner = await server.open()
    await owner.send(create(a, { ephemeral }))
    await client.send(get(a, true), children(root, true))
    const { connection } = await server.open({ ...owner.handshake, timeout: 1 })
    connection.close()
    await untilGone(client, a)
    await client.send(children(root))
    await server.open(owner.handshake)
  },
  async "four-letter words"(_client, _paths, server) {
    for (const word of ["ruok", "isro"]) server.note(word, await server.ask(word))
    for (const word of ["srvr", "stat"]) server.note(word, (await server.ask(word)).match(/^Mode.*|^\w[^:]*/gm))
    server.note("mntr", (await server.ask("mntr")).match(/^zk_(server_state.*|version|znode_count)/gm)?.sort())
    server.note("envi", (await server.ask("envi")).match(/^Environment:|^zookeeper.version=3\.9/gm))
  },
}
