import { test } from "vitest"
import { expectRealDefaults } from "./compare.ts"

test.each(["0.10.2.2", "2.8.2", "3.9.1", "4.4.0"])("the table of defaults is that of Kafka %s", expectRealDefaults)
