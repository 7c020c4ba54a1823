import { testExemptionMutants } from "../../test/properties/exemption-mutants.ts"

testExemptionMutants(false)
