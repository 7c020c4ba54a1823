import { testShrinking } from "../../test/shrinking.ts"

testShrinking("rest")
