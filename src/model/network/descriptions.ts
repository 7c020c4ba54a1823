import type { Happening, InFlightMessage } from "../../engine/index.ts"
import { type Channels, type ProcessName, splitLink } from "./state.ts"

/** A process as one would say it: `broker 1` for `broker1`, `ZooKeeper 1` for `zk1`. */
export const formatProcess = (process: ProcessName): string =>
  process.replace(/^zk(?=\d)/, "ZooKeeper").replace(/(?<=\D)(?=\d+$)/, " ")

/** The messages in some channels. `describe` may rename the two processes, or leave a message out. */
export const describeMessages = <M>(
  channels: Channels<M>,
  describe: (message: M, between: Pick<InFlightMessage, "from" | "to">) => InFlightMessage | undefined,
): readonly InFlightMessage[] =>
  Object.entries(channels).flatMap(([link, messages]) => {
    const { from, to } = splitLink(link)
    return messages.flatMap((message) => describe(message, { from: formatProcess(from), to: formatProcess(to) }) ?? [])
  })

/** What a process received, and from whom. `what` has its article: `a fetch`, `the fetch response`. */
export const describeReceipt = (to: string, what: string, from: string): Happening => ({
  who: to,
  does: `receives ${what} from ${from}`,
  isMinor: true,
  arrow: { from, to, says: formatArrowLabel(what) },
})

/** `the response to its fetch` → `response to fetch` */
const formatArrowLabel = (what: string): string =>
  what
    .replace(/^(?:an?|the) /, "")
    .replace(" its ", " ")
    .replace(/,.*/, "")

const arrow = ({ from, to }: Readonly<Record<string, unknown>>, link: "cut" | "healed"): Pick<Happening, "arrow"> => ({
  arrow: {
    from: formatProcess(String(from)),
    to: formatProcess(String(to)),
    says: link === "cut" ? "cut" : "works again",
    link,
  },
})

const link = ({ from, to }: Readonly<Record<string, unknown>>): string =>
  `the link from ${withArticle(from)} to ${withArticle(to)}`

const withArticle = (process: unknown): string =>
  formatProcess(String(process)).replace(/^controller$/, "the controller")

/** What becomes of the network, by action. */
export const networkDescriptions: Readonly<Record<string, (choice: Readonly<Record<string, unknown>>) => Happening>> = {
  CutLink: (choice) => ({
    who: link(choice),
    does: choice.inFlight === "dropped" ? "is cut, which drops its in-flight messages" : "is cut",
    ...arrow(choice, "cut"),
  }),
  CutSite: ({ site }) => ({ who: `site ${site}`, does: "is isolated by a network partition" }),
  HealSite: ({ site }) => ({ who: `site ${site}`, does: "is reconnected" }),
  FailSite: ({ site }) => ({ who: `site ${site}`, does: "fails" }),
  HealLink: (choice) => ({ who: link(choice), does: "works again", ...arrow(choice, "healed") }),
}
