import { testEnginesOnPublished } from "./published.ts"

testEnginesOnPublished("rest")
