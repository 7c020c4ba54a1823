import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { afterAll, beforeAll, expect, test } from "vitest"
import { fileIn, quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { storeReaders } from "../../tools/wire/client-properties/key-store.ts"
import { readAccess } from "../../tools/wire/client-properties/read-access.ts"
import { bootstrap } from "../../tools/wire/kafka/bootstrap.ts"
import { reservePorts } from "../../tools/wire/ports.ts"
import { keyPassword, makeStores, storePassword } from "./certificates.ts"

const folder = toyRoot()
const ports = { PLAINTEXT: 0, SSL: 0, SASL_PLAINTEXT: 0, SASL_SSL: 0 }
type Listener = keyof typeof ports
let cluster: RealKafkaCluster

beforeAll(async () => {
  makeStores(folder)
  writePemFiles()
  ;[ports.SSL = 0, ports.SASL_PLAINTEXT = 0, ports.SASL_SSL = 0] = (await reservePorts(3)).ports
  const module = (name: string): string => `org.apache.kafka.common.security.${name}LoginModule required`
  const plainUsers = `${module("plain.Plain")} user_ann="ann-secret" user_guest="guest-secret";`
  cluster = await RealKafkaCluster.start({
    ...{ release: "kafka-4.4.0", brokers: [1], controllers: [1] },
    listeners: (["SSL", "SASL_PLAINTEXT", "SASL_SSL"] as const).map((name) => `${name}://127.0.0.1:${ports[name]}`),
    scramUsers: ["256", "512"].map((bits) => `SCRAM-SHA-${bits}=[name=ann,password=ann-secret]`),
    settings: {
      ...{ "default.replication.factor": 1, "min.insync.replicas": 1, "auto.create.topics.enable": true },
      "listener.security.protocol.map":
        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
      ...{ "ssl.keystore.location": join(folder, "server.p12"), "ssl.keystore.password": storePassword },
      ...{ "ssl.truststore.location": join(folder, "authority.pem"), "ssl.truststore.type": "PEM" },
      "listener.name.ssl.ssl.client.auth": "required",
      "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-512",
      "listener.name.sasl_plaintext.sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256",
      "listener.name.sasl_plaintext.plain.sasl.jaas.config": plainUsers,
      "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config": `${module("scram.Scram")};`,
      "listener.name.sasl_ssl.plain.sasl.jaas.config": plainUsers,
      "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config": `${module("scram.Scram")};`,
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:ANONYMOUS;User:ann;User:CN=client",
    },
  })
  ports.PLAINTEXT = Number(new URL(cluster.url).port)
})
afterAll(() => cluster?.close())

/** keytool exports no key. */
function writePemFiles(): void {
  const { certificates, key } = storeReaders.PKCS12(readFileSync(join(folder, "client.p12")), storePassword)
  const locked = { type: "pkcs8", format: "pem", cipher: "aes-256-cbc", passphrase: keyPassword } as const
  writeFileSync(join(folder, "client.key"), key(undefined)?.export(locked) ?? "")
  writeFileSync(join(folder, "client.crt"), certificates.toReversed().join(""))
}

/** Settings with a space between them. `<FILE` stands for its text, in continuation lines. */
function fileWith(settings: string): string {
  const inline = (_: string, name: string): string =>
    readFileSync(join(folder, name), "utf8").trim().replaceAll(/\r?\n/g, " \\\n  ")
  return fileIn(folder, "client.properties", settings.replaceAll(" ", "\n").replaceAll(/<(\S+)/g, inline))
}

async function contact(listener: Listener, settings: string, host = "127.0.0.1"): Promise<void> {
  const { access } = readAccess("kafka", fileWith(settings), {})
  const { connection } = await bootstrap(
    { host, port: ports[listener] },
    { access, timeout: 60_000, listsTopics: true },
  )
  connection.close()
}

const ssl = "security.protocol=SSL ssl.ca.location=server.pem"
const keyStore = (name: string): string => `ssl.keystore.location=${name} ssl.keystore.password=${storePassword}`
const trusting = (name: string): string =>
  `security.protocol=SSL ssl.truststore.location=${name} ssl.truststore.password=${storePassword}`
const locked = `ssl.key.password=${keyPassword}`
const sasl = (protocol: Listener, mechanism: string, user = "ann", password = `${user}-secret`): string =>
  `${ssl} security.protocol=${protocol} sasl.mechanism=${mechanism} sasl.username=${user} sasl.password=${password}`

test.each<[Listener, string]>([
  ["SSL", `${trusting("trust.p12")} ${keyStore("client.p12")}`],
  ["SSL", `${trusting("trust.jks")} ${keyStore("client.jks")} ${locked}`],
  ["SSL", `${trusting("server.pem")} ${keyStore("java8.p12")}`],
  ["SSL", `${ssl} ssl.certificate.location=client.crt ssl.key.location=client.key ${locked}`],
  [
    "SSL",
    `${ssl} ssl.truststore.certificates=<server.pem ssl.keystore.certificate.chain=<client.crt ssl.keystore.key=<client.key ${locked}`,
  ],
  ["SASL_PLAINTEXT", sasl("SASL_PLAINTEXT", "PLAIN")],
  ["SASL_PLAINTEXT", sasl("SASL_PLAINTEXT", "SCRAM-SHA-256")],
  ["SASL_SSL", sasl("SASL_SSL", "PLAIN")],
  ["SASL_SSL", sasl("SASL_SSL", "SCRAM-SHA-512")],
  ["SASL_SSL", `${sasl("SASL_SSL", "PLAIN")} ssl.ca.location=${folder} ${keyStore("server.p12")}`],
])("%s lets a client in: %s", (listener, settings) => contact(listener, settings))

test.each<[Listener, string, string]>([
  ["SSL", "the server speaks TLS", ""],
  ["PLAINTEXT", "does not use TLS", ssl],
  ["SSL", "certificate is not trusted", "security.protocol=SSL"],
  ["SSL", "client certificate", ssl],
  ["SSL", "Check ssl.keystore.password", `${ssl} ${keyStore("client.p12")}x`],
  ["SSL", "Check ssl.key.password", `${ssl} ${keyStore("client.jks")}`],
  ["SASL_PLAINTEXT", "needs SASL (PLAIN, SCRAM-SHA-256). Set security.protocol to SASL_PLAINTEXT", ""],
  ["SASL_SSL", "Set security.protocol to SASL_SSL", ssl],
  ["PLAINTEXT", "uses no SASL", sasl("SASL_PLAINTEXT", "PLAIN")],
  ["SASL_SSL", "has not enabled SCRAM-SHA-256. It offers PLAIN, SCRAM-SHA-512", sasl("SASL_SSL", "SCRAM-SHA-256")],
  ["SASL_SSL", "rejected the user name or the password", sasl("SASL_SSL", "PLAIN", "ann", "wrong")],
  ["SASL_SSL", "rejected the user name or the password", sasl("SASL_SSL", "SCRAM-SHA-512", "ann", "wrong")],
])("at %s, a client learns: %s", async (listener, says, settings) => {
  await expect(contact(listener, settings)).rejects.toThrow(says)
})

test("the certificate must name the host, unless that check is off", async () => {
  const settings = sasl("SASL_SSL", "PLAIN")
  await expect(contact("SASL_SSL", settings, "localhost")).rejects.toThrow("is for another host")
  await contact("SASL_SSL", `${settings} ssl.endpoint.identification.algorithm=`, "localhost")
})

const run = (command: string, settings: string, ...words: readonly string[]) =>
  quorateLive(folder, [
    command,
    `kafka://127.0.0.1:${ports.SASL_SSL}`,
    "--command-config",
    fileWith(settings),
    ...words,
  ])

test("survive reads the cluster, creates no topic, and says what a guest may not read", async () => {
  const { out } = await run("survive", sasl("SASL_SSL", "SCRAM-SHA-512"), "--events=1")
  expect(out).toMatch(/^1 broker · 1 controller on brokers .* modelled as kafka-4.4/ms)
  expect((await cluster.ask(1, "Metadata", { topics: null }))?.topics).toEqual([])
  const guest = await run("survive", sasl("SASL_SSL", "PLAIN", "guest"), "--events=1", "--json")
  expect(guest.out).toContain("the settings of broker 1 were not read (this user is not authorized)")
})

test("test passes through TLS and SCRAM, and writes no secret", async () => {
  const files = ["save", "junit", "html"].map((flag) => [flag, join(folder, `report.${flag}`)] as const)
  const settings = `${sasl("SASL_SSL", "SCRAM-SHA-512")} ${locked}`
  const flags = files.map(([flag, file]) => `--${flag}=${file}`)
  const { code, out, err } = await run("test", settings, "--feature=produce", "--runs=5", "--json", ...flags)
  expect(code, out + err).toBe(0)
  expect(out).toContain("not used: ssl.key.password")
  expect([out, err, ...files.map(([, file]) => readFileSync(file, "utf8"))].join()).not.toContain("-secret")
})
