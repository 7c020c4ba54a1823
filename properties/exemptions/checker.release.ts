import { testCheckerProperties } from "../../test/checker-properties.ts"

testCheckerProperties(80, 2)
