import { testExemptionMutants } from "../../test/exemption-mutants.ts"

testExemptionMutants(false)
