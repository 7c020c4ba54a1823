import { testEnginesOnPublished } from "./published.ts"

testEnginesOnPublished("sample")
