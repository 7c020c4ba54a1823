import { testCheckerProperties } from "../../test/checker-properties.ts"

testCheckerProperties(10, 1)
