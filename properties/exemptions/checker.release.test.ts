import { testCheckerProperties } from "../../test/helpers/properties/checker-properties.ts"

testCheckerProperties(80, 2)
