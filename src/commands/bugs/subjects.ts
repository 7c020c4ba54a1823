/** Parts of Kafka and its ecosystem that no model has. Their problems share many words with those of brokers. */
const notModelled: Readonly<Record<string, RegExp>> = {
  "Kafka Connect":
    /\bkafka[ .-]?connect\b(?! to\b)|\bconnectors?\b|\bconnect[ -](?:worker|distributed|standalone)|debezium/i,
  "Kafka Streams": /\bkafka[ .-]?streams\b|\bk(?:stream|table)s?\b|\bksql|\bstate stores?\b/i,
  MirrorMaker: /\bmirror[ -]?maker|\bmm2\b/i,
  "Schema Registry": /\bschema[ -]?registry\b|\bavro\b/i,
  "REST Proxy": /\brest[ -]proxy\b/i,
  TLS: /\b(?:m?tls|ssl)\b(?!:\/\/)|\bcertificates?\b|\b(?:key|trust)stores?\b/i,
  authentication: /\b(?:sasl|kerberos|scram|jaas|oauth\w*)\b/i,
  ACLs: /\bacls?\b/i,
  quotas: /\bquotas?\b/i,
  "tiered storage": /\b(?:tiered|remote) (?:log )?storage\b/i,
  "share groups": /\bshare (?:group|consumer)s?\b/i,
}

const zooKeeper = /zoo ?keeper|\bzk\b|\bznodes?\b|\bensembles?\b|\bzoo\.cfg\b/i
/** The words that show a text to be about Kafka. They do not count within a host name, such as kafka-zookeeper-0. */
const kafka = /(?<![\w.-])(?:kafka|kraft|broker|topic|producer|consumer|controller|offset|isr)s?(?![\w-])/i

/** The subjects of a text that no model has. */
export const listUnmodelledSubjects = (text: string): readonly string[] =>
  Object.entries(notModelled).flatMap(([name, pattern]) => (pattern.test(text) ? [name] : []))

/**
 * Whether an entry can answer a question, however many words they share. The entry must name ZooKeeper and each unmodelled
 * subject if the question does. An entry about ZooKeeper alone does not answer a question about Kafka.
 */
export function sharesSubjects(question: string, entry: string): boolean {
  const named = listUnmodelledSubjects(entry)
  if (!listUnmodelledSubjects(question).every((subject) => named.includes(subject))) return false
  if (zooKeeper.test(question) && !zooKeeper.test(entry)) return false
  return !kafka.test(question) || kafka.test(entry) || !zooKeeper.test(entry)
}
