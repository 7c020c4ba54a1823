import { createSecureContext } from "node:tls"
import { expect, onTestFinished, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import type { ClientSecurity } from "../wire/access.ts"
import { generateCertificate } from "../wire/certificates.ts"
import type { Address } from "../wire/dial.ts"
import { KafkaConnection } from "../wire/kafka/connection.ts"
import { errorCode } from "../wire/kafka/errors.ts"
import { negotiate } from "../wire/kafka/negotiation.ts"
import { mechanisms } from "../wire/sasl.ts"
import { formatAddress, splitAddress } from "../wire/url.ts"
import { type ClusterOptions, startCluster } from "./index.ts"

const timeout = 600_000
const username = "a=b,ü"
const users = { [username]: ["another", "secret"] }

/** The brokers in the metadata that a client gets. */
async function brokersVia(listener: { bound: string[] } | undefined, access: ClientSecurity = {}) {
  const connection = await KafkaConnection.open(splitAddress(`${listener?.bound[0]}`) as Address, { access, timeout })
  onTestFinished(() => connection.close())
  const response = await connection.call("Metadata", {})
  return typeof response === "string" ? response : response.brokers.map(formatAddress)
}

const trusting = (ca?: string) => ({ context: createSecureContext({ ca }), checksCertificate: true, checksHost: true })

test("each listener advertises its own addresses, also with mapped ports", async () => {
  const { cluster } = await served({
    brokers: 2,
    advertise: "localhost:22555",
    listeners: { docker: { advertise: "::1" } },
  })
  const { docker } = cluster.listeners
  expect(await brokersVia(cluster)).toEqual(["localhost:22555", "localhost:22556"])
  expect(await brokersVia(docker)).toEqual(docker?.bound.map((one) => one.replace("127.0.0.1", "[::1]")))
  await expect(cluster.listen("overlapping", splitAddress(`${cluster.bound[1]}`))).rejects.toThrow("needed twice")
  await docker?.close()
  expect(Object.keys(cluster.listeners)).toEqual(["main"])
  await cluster.stop()
  await expect(cluster.listen("late")).rejects.toThrow("has stopped")
})

test.each([...mechanisms])("%s admits only a user with the right password", async (mechanism, logInAs) => {
  const { cluster, addresses } = await served({ users })
  const as = (name: string, password: string) => ({ sasl: { mechanism, logIn: logInAs({ username: name, password }) } })
  expect(await brokersVia(cluster, as(username, "secret"))).toEqual(cluster.brokers)
  await expect(brokersVia(cluster, as(username, "Secret"))).rejects.toThrow("rejected the user")
  await expect(brokersVia(cluster, as("constructor", ""))).rejects.toThrow("rejected the user")

  const { channel } = await negotiate(addresses[0] as Address, { timeout })
  await channel.ask("SaslHandshake", 0, { mechanism }, timeout)
  await as(username, "secret").sasl.logIn((token) => channel.askBare(token, timeout))
  expect((await channel.ask("Metadata", 9, {}, timeout)).brokers).toHaveLength(3)
})

test("nothing is served before authentication, except on a PLAINTEXT listener", async () => {
  const { cluster, call, write, values, lines } = await served({ users, listeners: { PLAINTEXT: {} } })
  expect([await write("a"), values(), lines]).toEqual(["closed", [], [expect.stringContaining("Produce before SASL")]])
  expect((await call(1, "SaslHandshake", { mechanism: "GSSAPI" }))?.errorCode).toBe(
    errorCode("UNSUPPORTED_SASL_MECHANISM"),
  )
  expect(await brokersVia(cluster.listeners.PLAINTEXT)).toHaveLength(3)
})

test("TLS works with a generated certificate, and with one's own", async () => {
  const { cluster, write } = await served({ tls: true })
  expect(await brokersVia(cluster, { tls: trusting(cluster.ca) })).toEqual(cluster.brokers)
  await expect(brokersVia(cluster, { tls: trusting() })).rejects.toThrow("certificate")
  expect(await write("a")).toBe("closed")

  const { ca, ...tls } = await generateCertificate(["127.0.0.1"])
  expect(await brokersVia((await served({ tls })).cluster, { tls: trusting(ca) })).toHaveLength(3)
  await expect(startCluster({ tls: { ...tls, cert: ca } })).rejects.toThrow("does not belong")
})

test.each<[ClusterOptions, string]>([
  [{ advertise: "localhost:" }, "expected HOST or HOST:PORT"],
  [{ advertise: "localhost:65534" }, "the last is 65535"],
  [{ listeners: { docker: { advertise: "0.0.0.0:1" } } }, "clients cannot connect"],
  [{ listeners: { main: {} } }, "already a listener"],
  [{ protocol: "SASL_SSL" }, "needs at least one user"],
  [{ tls: { cert: "cert.pem", key: "key.pem" } }, "expected a certificate in PEM format"],
])("%j is refused", (options, message) => expect(startCluster(options)).rejects.toThrow(message))
