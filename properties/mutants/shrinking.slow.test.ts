import { testShrinking } from "../../test/helpers/properties/shrinking.ts"

testShrinking("sample")
