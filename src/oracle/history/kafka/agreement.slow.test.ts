import { testAgreement } from "../../../../test/helpers/generated/small-kafka/agreement.ts"

testAgreement("sample")
