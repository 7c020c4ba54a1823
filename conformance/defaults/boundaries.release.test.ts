import { test } from "vitest"
import { expectRealDefaults } from "./compare.ts"

// The releases on both sides of each change: unclean elections, retries, acks, and idempotence with KAFKA-13598.
const releases = ["0.11.0.0", "2.0.1", "2.1.0", "3.0.0", "3.0.1", "3.1.0", "3.1.1", "3.2.0"]

test.each(releases)("the table of defaults is that of Kafka %s", expectRealDefaults)
