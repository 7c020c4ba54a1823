import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { dirname, join } from "node:path"
import { text } from "node:stream/consumers"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { exitCodeOf } from "../../../test/helpers/processes.ts"

const serve = (...args: string[]) => spawn(process.execPath, [bundledCommand(), "serve", "--port", "0", ...args])

test("a person types a fault, and sees what changes", async () => {
  const child = serve("--topic", "orders:2")
  const ends = Promise.all([text(child.stdout), text(child.stderr), once(child, "close")])
  child.stdin.write("crash 2\r\n\u001b[2J\nquit\n")
  const [out, err, [code]] = await ends
  expect([code, out]).toEqual([0, expect.stringMatching(/^kafka:\/\/127.0.0.1:\d+\n$/)])
  expect(err).toMatch(/for tests.*broker 2: down.*orders-1: leader 3, ISR 3,1.*expected a fault/s)
  expect(err).not.toContain("\u001b")
})

test("it serves ZooKeeper, and shows the election after a fault", async () => {
  const child = serve("--zookeeper", "3")
  const ends = Promise.all([text(child.stdout), text(child.stderr), once(child, "close")])
  child.stdin.write("crash\nquit\n")
  const [out, err, [code]] = await ends
  expect([code, out]).toEqual([0, expect.stringMatching(/^zookeeper:\/\/(127.0.0.1:\d+[,\n]){3}$/)])
  expect(err).toMatch(/server 2: leader.*server 3: down/s)
})

test("it runs without input until a signal comes", async () => {
  const child = serve("--json", "--http", "0")
  child.stdin.end()
  const { httpUrl, ...rest } = JSON.parse(`${await once(child.stdout, "data")}`)
  expect(Object.keys(rest)).toEqual(["url", "brokers", "bootstrapServers"])
  expect(await (await fetch(`${httpUrl}/status`)).json()).toMatchObject({ brokers: { 3: "up" } })
  child.kill("SIGTERM")
  const [code, signal] = await once(child, "close")
  expect(exitCodeOf(code, signal)).toBe(143)
})

test("it takes listeners, users and pasted settings, and stops over HTTP", async () => {
  const flags = "--json --http 0 --advertise localhost:22555 --user a:b --listener SSL://:0 --advertise SSL://kafka"
  const child = serve(...flags.split(" "), "--set", "- KAFKA_CFG_NODE_ID=0")
  const ends = Promise.all([text(child.stderr), once(child, "close")])
  const { httpUrl, brokers, listeners } = JSON.parse(`${await once(child.stdout, "data")}`)
  const ca = await (await fetch(`${httpUrl}/ca.pem`)).text()
  await fetch(`${httpUrl}/stop`, { method: "POST" })
  expect(brokers).toEqual(["localhost:22555", "localhost:22556", "localhost:22557"])
  expect(listeners).toMatchObject({
    main: { protocol: "SASL_PLAINTEXT" },
    SSL: { ca, url: expect.stringContaining("//kafka:") },
  })
  expect(await ends).toEqual([expect.stringMatching(/no effect.*KAFKA_CFG_NODE_ID/), [0, null]])
})

test("stopped clusters leave no handle open", () => {
  const program = `
    const { startCluster } = await import(process.argv[1])
    const clusters = await Promise.all(Array.from({ length: 20 }, () => startCluster({ http: 0 })))
    for (const { brokers } of clusters) await events.once(net.connect(brokers[0].split(":")[1], "127.0.0.1").on("error", () => {}), "connect")
    await Promise.all(clusters.map((one) => one.stop()))`
  const args = ["--input-type=module", "-e", program, join(dirname(bundledCommand()), "../../index.js")]
  expect(spawnSync(process.execPath, args, { timeout: 300_000, encoding: "utf8" })).toMatchObject({
    status: 0,
    stderr: "",
  })
})
