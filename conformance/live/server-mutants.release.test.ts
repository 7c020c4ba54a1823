import { testServerMutants } from "./server-mutant-tests.ts"

testServerMutants("rest")
