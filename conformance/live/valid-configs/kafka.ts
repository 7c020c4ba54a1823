import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { packageRoot } from "../../../src/support/package-root.ts"
import { cacheFolder, ensureJars } from "../../../tools/real-servers/jars.ts"
import { javaProgram } from "../../../tools/real-servers/java.ts"
import type { RealKafkaCluster } from "../../../tools/real-servers/kafka-cluster.ts"
import type { KafkaRelease } from "../../../tools/real-servers/releases.ts"
import type { ServerProperties } from "../../../tools/real-servers/server-processes.ts"
import { waitFor } from "../../../tools/real-servers/waiting.ts"
import { collectErrors } from "../../../tools/test/kafka/constraints/refusals.ts"
import { ownPrefix } from "../../../tools/test/options.ts"
import { aclCodes } from "../../../tools/wire/kafka/apis/rights.ts"
import { reservePorts } from "../../../tools/wire/ports.ts"
import { startHealthyKafka } from "../healthy-kafka.ts"

type Acl = readonly [resource: keyof typeof aclCodes.resources, ...operations: (keyof typeof aclCodes.operations)[]]

const settingsRight: Acl = ["cluster", "DescribeConfigs"]
const topicRights: Acl = ["topic", "Create", "Delete", "Alter", "Read", "Write", "DescribeConfigs"]
const otherRights: readonly Acl[] = [
  ["group", "Read", "Delete"],
  ["transactionalId", "Write"],
]

/** Users by their rights on the names of a test. `listed` has those of the manual. */
export const aclSets = {
  listed: [topicRights, ...otherRights, settingsRight],
  blind: [topicRights, ...otherRights],
  topics: [topicRights],
  application: [
    ["topic", "Create", "Delete", "Read", "Write"],
    ["group", "Read"],
    ["transactionalId", "Write"],
  ],
  reader: [["topic", "Create", "Delete", "Read"], ...otherRights, settingsRight],
  creator: [["topic", "Create", "Read", "Write"], ...otherRights],
} satisfies Record<string, readonly Acl[]>

type User = keyof typeof aclSets | "stranger"
const users = [...Object.keys(aclSets), "stranger"]

export interface KafkaConfiguration {
  readonly release: KafkaRelease
  readonly brokers: 1 | 3
  readonly settings: ServerProperties
  readonly features?: ServerProperties
  /** For the user of `rights`. */
  readonly quotas: ServerProperties
  /** Without them, the cluster has no authorizer. */
  readonly rights?: keyof typeof aclSets | undefined
}

const plain = "org.apache.kafka.common.security.plain.PlainLoginModule required"

export const loginOf = (user: User = "listed"): Record<string, string> => ({
  "security.protocol": "SASL_PLAINTEXT",
  "sasl.mechanism": "PLAIN",
  "sasl.jaas.config": `${plain} username="${user}" password="secret";`,
})

/** Starts a cluster. Users log in at `url`, and `cluster.url` is for its administrator. */
export async function startConfigured(
  given: KafkaConfiguration,
): Promise<{ readonly cluster: RealKafkaCluster; readonly url: string }> {
  const { release, brokers, settings, features = {}, rights } = given
  const { ports, release: releasePorts } = await reservePorts(brokers)
  const hasPolicy = Object.keys(settings).some((name) => name.startsWith("policy."))
  const authorizer =
    release === "kafka-3.9.1"
      ? "kafka.security.authorizer.AclAuthorizer"
      : "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
  const access = {
    "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN",
    "listener.name.sasl_plaintext.plain.sasl.jaas.config": `${plain} ${users.map((user) => `user_${user}="secret"`).join(" ")};`,
    ...(rights && { "authorizer.class.name": authorizer, "super.users": "User:ANONYMOUS" }),
    ...(hasPolicy && { "create.topic.policy.class.name": "TopicPolicy" }),
  }
  const cluster = await startHealthyKafka(
    release,
    brokers,
    { ...access, ...settings },
    {
      features: features as Record<string, number>,
      classes: hasPolicy ? await compilePolicy(release) : undefined,
      adjust: (server, all) => ({
        ...all,
        listeners: `${all.listeners},SASL_PLAINTEXT://127.0.0.1:${ports[server - 1]}`,
      }),
    },
  ).finally(releasePorts)
  await cluster.processes.starting(() => grant(cluster, given))
  return { cluster, url: `kafka://${ports.map((port) => `127.0.0.1:${port}`).join(",")}` }
}

/** Debian's Java runtime has no `javac`, but it has the module of the compiler. */
async function compilePolicy(release: KafkaRelease): Promise<string> {
  const classes = join(cacheFolder(), "topic-policy")
  const source = join(packageRoot, "conformance/live/valid-configs/TopicPolicy.java")
  execFileSync(javaProgram(), [
    "-cp",
    (await ensureJars(release)).classpath,
    "com.sun.tools.javac.Main",
    "-proc:none",
    "-d",
    classes,
    source,
  ])
  return classes
}

async function grant(cluster: RealKafkaCluster, { rights, quotas }: KafkaConfiguration): Promise<void> {
  const longTimeouts = { timeout: 60_000, connectTimeout: 60_000 }
  const isDone = (response: unknown): boolean => response !== undefined && collectErrors(response).length === 0
  const ops = Object.entries(quotas).map(([key, value]) => ({ key, value: Number(value) }))
  const entries = [{ entity: [{ entityType: "user", entityName: rights ?? "listed" }], ops }]
  if (ops.length > 0)
    await waitFor("the quotas", async () =>
      isDone(await cluster.ask(1, "AlterClientQuotas", { entries }, longTimeouts)),
    )
  if (rights === undefined) return
  const creations = Object.entries<readonly Acl[]>(aclSets).flatMap(([user, acls]) =>
    acls.flatMap((acl) => buildAclCreations(user, acl)),
  )
  await cluster.ask(1, "CreateAcls", { creations }, longTimeouts)
  for (const broker of cluster.plan.brokers)
    await waitFor(
      "the ACLs",
      async () =>
        (await cluster.ask(broker, "DescribeAcls", {}))?.resources.flatMap(({ acls }) => acls).length ===
        creations.length,
    )
}

const buildAclCreations = (user: string, [resource, ...operations]: Acl) =>
  operations.map((operation) => ({
    resourceType: aclCodes.resources[resource],
    resourceName: resource === "cluster" ? "kafka-cluster" : ownPrefix,
    resourcePatternType: aclCodes.patterns[resource === "cluster" ? "literal" : "prefixed"],
    principal: `User:${user}`,
    host: "*",
    operation: aclCodes.operations[operation],
    permissionType: aclCodes.permissions.allow,
  }))
