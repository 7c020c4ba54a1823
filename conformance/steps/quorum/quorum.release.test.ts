import { testOtherRules, testRandomRuns, useKafkaNodes } from "./tests.ts"

const nodes = useKafkaNodes()

testRandomRuns(nodes, 2000, 2)

testOtherRules(nodes, ["older", "unreleased"])
