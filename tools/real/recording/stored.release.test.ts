import { testRecordings } from "../../../test/helpers/real-replay/stored-recordings.ts"

testRecordings("rest")
