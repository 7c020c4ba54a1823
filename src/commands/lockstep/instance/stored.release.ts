import { testRecordings } from "../../../../test/stored-recordings.ts"

testRecordings("rest")
