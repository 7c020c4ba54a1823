import { escapeControlCharacters } from "../../../support/printable.ts"
import type { Gap, Note, Place, Setting } from "../files/setting.ts"

/** A setting that was taken from a file. */
export interface Taken extends Place {
  readonly setting: string
  readonly value: string
  /** Set if it is a setting of one topic. */
  readonly topic?: string
}

/** Asks for the best or the worst cluster that some gaps allow. */
export interface Leaning {
  readonly towards: "best" | "worst"
  readonly gaps: readonly Gap[]
  /** The rack that fails, if a requirement names one. */
  readonly rack?: string | undefined
}

/** Collects the settings that were read, the assumptions and the notes, while files and options are interpreted. */
export class Findings {
  readonly #taken = new Map<string, Taken>()
  readonly #assumed = new Set<string>()
  readonly notes: (Note | Pick<Note, "says" | "gap">)[] = []
  /** The gaps behind assumptions, by a text that says what would close each. */
  readonly guesses = new Map<string, Gap>()
  readonly #leaning: Leaning | undefined

  constructor(leaning?: Leaning) {
    this.#leaning = leaning
  }

  /** The value to take for something that one of these gaps leaves open. Undefined if the usual one applies. */
  lean<T>(gaps: readonly Gap[], values: { readonly best?: T; readonly worst?: T | undefined }): T | undefined {
    return gaps.some((gap) => this.#leaning?.gaps.includes(gap)) && this.#leaning
      ? values[this.#leaning.towards]
      : undefined
  }

  get rack(): string | undefined {
    return this.#leaning?.rack
  }

  guess(gap: Gap, says: string): void {
    this.guesses.set(escapeControlCharacters(says), gap)
  }

  get taken(): readonly Taken[] {
    return [...this.#taken.values()]
  }

  /** Processes come first, then settings, and then those of the internal topics. */
  get assumed(): readonly string[] {
    const rank = (says: string): number => Number(says.includes("=")) + Number(/^(offsets|transaction)\./.test(says))
    return [...this.#assumed].sort((a, b) => rank(a) - rank(b))
  }

  /** A default of an image or a chart is in no file, so its source is named too. */
  take(
    { written, name, file, line, suppliedBy }: Setting,
    value: string,
    setting = written ?? name,
    topic?: string,
  ): void {
    const shown = escapeControlCharacters(suppliedBy === undefined ? value : `${value}, the default of ${suppliedBy}`)
    this.#taken.set(`${file}:${line} ${setting}`, {
      setting: escapeControlCharacters(setting),
      value: shown,
      file: escapeControlCharacters(file),
      line,
      ...(topic !== undefined && { topic: escapeControlCharacters(topic) }),
    })
  }

  /** Records a number that no single setting has, such as that of the brokers. */
  count({ file, line }: Place, what: string, count: number): void {
    this.take({ name: what, value: "", file, line }, String(count))
  }

  assume(says: string): void {
    this.#assumed.add(escapeControlCharacters(says))
  }

  note(place: Place | undefined, says: string, gap?: Gap): void {
    this.notes.push(place === undefined ? { says, gap } : { file: place.file, line: place.line, says, gap })
  }
}
