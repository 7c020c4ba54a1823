import { testCheckerProperties } from "../../test/properties/checker-properties.ts"

testCheckerProperties(10, 1)
