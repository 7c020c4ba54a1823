import { testReports } from "./reports.ts"

testReports("rest")
