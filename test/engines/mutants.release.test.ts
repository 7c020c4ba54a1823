import { testEnginesOnMutants } from "./mutants.ts"

testEnginesOnMutants("rest")
