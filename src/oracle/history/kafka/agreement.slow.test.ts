import { testAgreement } from "../../../../test/generated/small-kafka/agreement.ts"

testAgreement("sample")
