import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { Socket } from "node:net"
import { expect, onTestFinished, test } from "vitest"
import { servedEnsemble } from "../../test/helpers/serve/served-ensemble.ts"
import { describeExposure, isAuthorized } from "./http-access.ts"
import { startCluster } from "./index.ts"

const users = { alice: ["old", "sé:cret"], bob: "other" }
const basic = (credentials: string): string => `Basic ${Buffer.from(credentials).toString("base64")}`

test.each([
  ["127.0.0.1", undefined, true],
  ["::1", undefined, true],
  ["::ffff:127.0.0.1", undefined, true],
  ["192.0.2.1", undefined, true],
  ["192.0.2.2", undefined, false],
  ["2001:db8::1", undefined, false],
  [undefined, undefined, false],
  ["192.0.2.2", basic("alice:sé:cret"), true],
  ["192.0.2.2", basic("alice:other"), false],
  ["192.0.2.2", basic("alice:"), false],
  ["192.0.2.2", "Basic !", false],
])("a request from %s to 192.0.2.1 with %s is authorized: %s", (remoteAddress, header, expected) => {
  const socket = { remoteAddress, localAddress: "192.0.2.1" }
  expect(isAuthorized(socket, header, users)).toBe(expected)
  expect(isAuthorized(socket, header, undefined)).toBe(true)
})

test("another host can neither read, inject nor stop without a password", async () => {
  const cluster = await startCluster({ brokers: 1, http: 0, users, topics: { a: 1 } })
  onTestFinished(cluster.stop)
  const records = `${cluster.httpUrl}/records?topic=a`
  expect((await fetch(records)).status).toBe(200)
  const mockRemoteAddress = (message: unknown): void => {
    Object.defineProperty((message as { socket: Socket }).socket, "remoteAddress", { value: "192.0.2.2" })
  }
  subscribe("http.server.request.start", mockRemoteAddress)
  onTestFinished(() => void unsubscribe("http.server.request.start", mockRemoteAddress))
  const rejected = await fetch(records)
  expect(rejected.status).toBe(401)
  expect(rejected.headers.get("www-authenticate")).toMatch(/^Basic /)
  for (const route of ["faults", "stop"])
    expect((await fetch(`${cluster.httpUrl}/${route}`, { method: "POST", body: "crash 1" })).status).toBe(401)
  expect(cluster.status().faults).toEqual([])
  expect((await fetch(records, { headers: { authorization: basic("bob:other") } })).status).toBe(200)
})

// Only Linux has more loopback addresses without a setup.
test.runIf(process.platform === "linux")("only httpHost moves the API", async () => {
  const cluster = await startCluster({ brokers: 1, host: "127.0.0.2", http: 0 })
  onTestFinished(cluster.stop)
  const { ensemble } = await servedEnsemble({ host: "127.0.0.2", http: 0 })
  const moved = await startCluster({ brokers: 1, http: 0, httpHost: "127.0.0.3" })
  onTestFinished(moved.stop)
  expect(cluster.bootstrapServers).toMatch(/^127\.0\.0\.2:/)
  const urls = [cluster, ensemble, moved].map(({ httpUrl }) => new URL(`${httpUrl}/status`))
  expect(urls.map(({ hostname }) => hostname)).toEqual(["127.0.0.1", "127.0.0.1", "127.0.0.3"])
  for (const url of urls) expect((await fetch(url)).status).toBe(200)
})

test("the API can have its own host", async () => {
  const { ensemble, said } = await servedEnsemble({ advertise: "zookeeper", http: 0, httpHost: "127.0.0.1" })
  expect(ensemble.httpUrl).toMatch("http://127.0.0.1:")
  expect(said).toEqual([])
  await expect(startCluster({ httpHost: "127.0.0.1" })).rejects.toThrow("the HTTP API is off")
  await expect(startCluster({ http: 0, httpHost: "127.0.0.1:80" })).rejects.toThrow("without a port")
})

test.each(["0.0.0.0", "::", "192.0.2.1"])("an API on %s gets a warning", (host) => {
  expect(describeExposure(host, undefined)).toMatch("open to the network. Anyone")
  expect(describeExposure(host, users)).toMatch("unencrypted")
})
