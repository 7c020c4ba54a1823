import { testVectors } from "../vector-replay.ts"

testVectors("kafka")
