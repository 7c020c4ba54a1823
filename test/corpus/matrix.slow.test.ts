import { testMatrix } from "./matrix.ts"

testMatrix("sample")
