import { testAgainstKafka } from "./tests.ts"

testAgainstKafka("3.9.1")
