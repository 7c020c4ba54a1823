import { afterEach, expect, test, vi } from "vitest"
import {
  buildEnvironment,
  escapeInlineCode,
  fillPlaceholders,
  findInheritedAddresses,
  type PlaceholderValues,
} from "./placeholders.ts"

const proxies = [
  { host: "p", port: 5 },
  { host: "::1", port: 6 },
]
const placeholders: PlaceholderValues = { brokers: ["a:1", "b:2"], port: 80, run: 7, instance: 2, dir: "/$&", proxies }
const started = (command: readonly string[]) =>
  escapeInlineCode(command).map((word) => fillPlaceholders(word, placeholders))

afterEach(() => vi.unstubAllEnvs())

test.each([
  ["{brokers} {broker} {broker-host} {broker-port}", "a:1,b:2 a:1 a 1"],
  ["{dir}/{run}-{instance}", "/$&/7-2"],
  ["tcp({proxy}) {proxy-host} {proxy2} {proxy2-port}", "tcp(p:5) p [::1]:6 6"],
  ['{"server":{"port":{port}}}', '{"server":{"port":80}}'],
  ["{{port}} {{borkers}} {{name}} {constructor}", "{port} {borkers} {{name}} {constructor}"],
])("%s becomes %s", (text, result) => {
  expect(started(["sh", "-c", text])[2]).toBe(result)
})

test.each([
  ["sh", "-c", `echo \${port} %{port}`],
  ["/usr/bin/node", "--import", "tsx", "-e", "const {port} = a; new Kafka({brokers})"],
  ["python3.12", "-uc", 'print(f"{port} {{run}} {x}")'],
  ["sh", "-c", `python3 -c 'print(f"{port}")'`],
])("%s %s %s keeps its braces", (...command) => {
  expect(started(command)).toEqual(command)
})

test("a script's own flags do not mark code", () => {
  expect(started(["node", "app.js", "-p", "{port}"]).at(-1)).toBe("80")
})

test("inherited brokers are replaced in any spelling, and the user's variables take precedence", () => {
  for (const name of ["KAFKA_BROKERS", "KAFKA_URL", "SPRING_KAFKA_BOOTSTRAPSERVERS", "PORT"]) vi.stubEnv(name, "old")
  const env = buildEnvironment({ KAFKA_URL: "", KAFKA_BROKER: "kafka://{broker}", EMPTY: "" }, placeholders)
  expect(env).toMatchObject({ KAFKA_BROKERS: "a:1,b:2", SPRING_KAFKA_BOOTSTRAPSERVERS: "a:1,b:2", PORT: "old" })
  expect(env).toMatchObject({ KAFKA_BROKER: "kafka://a:1", EMPTY: "", QUARKUS_HTTP_PORT: "80", QUORATE_RUN: "7" })
  expect(env).not.toHaveProperty("KAFKA_URL")
})

test.each([
  ["SPRING_APPLICATION_JSON", '{"spring.kafka.bootstrap-servers":"production:19092"}', false, true],
  ["ConnectionStrings__kafka", "production:9092", false, true],
  ["EVENT_BUS", "production:9092", false, true],
  ["KAFKA_BOOTSTRAP_SERVERS", "production:9092", true, true],
  ["KAFKA_BOOTSTRAP_SERVERS", "production:9092", false, false],
  ["KAFKA_OVERRIDDEN", "production:9092", false, false],
  ["KAFKA_TOPIC", "orders", false, false],
  ["DATABASE_URL", "postgres://db:5432", false, false],
])("%s=%s, on ZooKeeper: %s, may point to another cluster: %s", (name, value, isOnZooKeeper, isNamed) => {
  vi.stubEnv(name, value)
  expect(findInheritedAddresses({ KAFKA_OVERRIDDEN: "{brokers}" }, isOnZooKeeper).includes(name)).toBe(isNamed)
})
