import { testMatrix } from "./matrix.ts"

testMatrix("rest")
