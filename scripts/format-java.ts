// `npm run format:java` formats the Java that runs Kafka's Raft. The gate checks it.
import { writeFileSync } from "node:fs"
import { formatJava, listKafkaRaftJava } from "../conformance/implementations/kafka-raft/java-format.ts"

for (const [file, text] of formatJava(listKafkaRaftJava())) {
  writeFileSync(file, text)
  console.log(file)
}
