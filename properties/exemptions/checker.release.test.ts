import { testCheckerProperties } from "../../test/properties/checker-properties.ts"

testCheckerProperties(80, 2)
