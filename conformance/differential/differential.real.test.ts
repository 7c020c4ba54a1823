import { testAgainstKafka } from "./tests.ts"

testAgainstKafka("4.4.0")
