import { testRecordings } from "../../../../test/lockstep/stored-recordings.ts"

testRecordings("rest")
