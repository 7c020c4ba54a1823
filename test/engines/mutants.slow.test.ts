import { testEnginesOnMutants } from "./mutants.ts"

testEnginesOnMutants("sample")
