import { testExemptionMutants } from "../../test/helpers/properties/exemption-mutants.ts"

testExemptionMutants(false)
