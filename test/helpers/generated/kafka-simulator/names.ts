/** What users expect and Kafka does not guarantee. The correct server shows all of it. */
export const surprises = [
  "transactions interleave",
  "a committed transaction is visible in part",
  "a consumer reads on after an abort",
  "a request takes effect in spite of its error",
  "a commit that succeeded ends in PRODUCER_FENCED",
  "a transaction times out",
  "a batch is sent again and written once",
  "a removed member reads on",
  "a static member is replaced",
  "a committed offset falls",
  "a replaced coordinator answers with an old offset",
  "a consumer begins at the end",
  "a replaced leader acknowledges a record",
  "an unclean election loses a marker",
] as const
export type Surprise = (typeof surprises)[number]

/** The bugs of the wrong servers. */
export type Fault =
  | "shows aborted records"
  | "reads beyond the last stable offset"
  | "aborts in one partition"
  | "aborts after it acknowledged the commit"
  | "loses a record between markers"
  | "forgets a marker"
  | "does not fence"
  | "writes a batch twice"
  | "ignores sequences"
  | "polls a record again"
  | "polls past a record"
  | "resets to the end"
  | "applies aborted offsets"
  | "shows pending offsets"
  | "invents an offset"
  | "forgets an offset"
  | "assigns a partition twice"
  | "takes offsets of removed members"
  | "starts members at old offsets"
  | "starts members too far on"
