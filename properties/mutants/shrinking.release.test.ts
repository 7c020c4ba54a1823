import { testShrinking } from "../../test/properties/shrinking.ts"

testShrinking("rest")
