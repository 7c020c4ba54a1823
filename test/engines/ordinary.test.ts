import { hadFalseProof, testOrdinaryModels } from "./ordinary.ts"

testOrdinaryModels({ seed: 3, models: 10, statesMax: 60, only: hadFalseProof })
