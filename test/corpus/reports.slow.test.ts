import { testReports } from "./reports.ts"

testReports("sample")
