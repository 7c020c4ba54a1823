// Parses the YAML of other programs into a tree in which each part knows its file and line. The size of a document and
// the expansion of its aliases are limited, so that no input can exhaust the memory.

import type { Node, Pair } from "yaml"
import { inputError } from "../../support/problem.ts"
import { guardYaml, type YamlRejection } from "../../support/yaml/guard.ts"
import { loadYaml } from "../../support/yaml/library.ts"
import { explainSyntax } from "../../support/yaml/syntax.ts"
import { fixIndentation } from "./yaml-indents.ts"
import { newLineFinder, splitDocuments, splitList, type YamlPiece } from "./yaml-pieces.ts"

/** The parser needs a hundred times the size of its text. Kubernetes accepts no larger resource. */
const largestPiece = 3 * 2 ** 20
/** How many values aliases may add to a file, beyond one for each of its characters. */
const aliasedMost = 1_000_000

interface Content {
  readonly text?: string | undefined
  readonly tag?: string | undefined
  /** The line of the `|` before a text that keeps its line breaks. */
  readonly blockLine?: number | undefined
  readonly items?: readonly YamlPart[] | (() => Iterable<YamlPart>)
  readonly entries?: ReadonlyMap<string, YamlPart>
}

const noEntries: ReadonlyMap<string, YamlPart> = new Map()

/** A part of a YAML file of another program, with its place. Aliases and `<<` are followed. */
export class YamlPart {
  readonly file: string
  readonly line: number
  readonly #content: Content

  constructor(file: string, line: number, content: Content | YamlPart) {
    this.file = file
    this.line = line
    this.#content = content instanceof YamlPart ? content.#content : content
  }

  /** A single value as it was typed. Undefined for lists, mappings and nothing. */
  get text(): string | undefined {
    return this.#content.text
  }

  /** Its tag, such as `!reset`. */
  get tag(): string | undefined {
    return this.#content.tag
  }

  /** Whether it has no value: `null`, `~` or nothing. An empty list or mapping is a value. */
  get isNull(): boolean {
    const { text, items, entries } = this.#content
    return text === undefined && items === undefined && entries === undefined
  }

  get items(): readonly YamlPart[] {
    const { items = [] } = this.#content
    return typeof items === "function" ? [...items()] : items
  }

  /**
   * Like `items`, but the items of a large list are parsed one batch at a time, so that they need not fit in memory
   * together.
   */
  eachItem(): Iterable<YamlPart> {
    const { items = [] } = this.#content
    return typeof items === "function" ? items() : items
  }

  /**
   * The keys of a mapping with their values. A key of its own wins over a merged one, and of two equal keys the last
   * wins.
   */
  get entries(): ReadonlyMap<string, YamlPart> {
    return this.#content.entries ?? noEntries
  }

  /** The part that some keys lead to. */
  at(...keys: readonly string[]): YamlPart | undefined {
    return keys.reduce<YamlPart | undefined>((part, key) => part?.entries.get(key), this)
  }

  /** The line of the file that has a line of its text. Both count from 1. */
  lineOfText(line: number): number {
    const { blockLine } = this.#content
    return blockLine === undefined ? this.line : blockLine + line
  }
}

/** The documents of a YAML or JSON file. Fails with BAD_SPEC, and the line, where it is no YAML. */
export const parseYamlDocuments = (text: string, file: string): readonly YamlPart[] => [...eachYamlDocument(text, file)]

/** Like `parseYamlDocuments`, but each document is parsed when it is needed. */
export function* eachYamlDocument(text: string, file: string): Generator<YamlPart> {
  const source: Source = { text, file, lineAt: newLineFinder(text), aliased: 0 }
  for (const document of splitDocuments(text)) {
    const reader = new Reader(source)
    const list = splitList(document)
    for (const root of reader.read(list?.rest ?? document)) {
      const place = root.at("items")
      if (list === undefined || place === undefined) yield root
      else {
        const items = new YamlPart(file, place.line, { items: () => reader.itemsOf(list.batches) })
        yield new YamlPart(file, root.line, { entries: new Map(root.entries).set("items", items) })
      }
    }
  }
}

/** The roots of the documents in a text, or its first mistake. */
function parseRoots(text: string): readonly (Node | null)[] | YamlRejection {
  // `guardYaml` rejects deep nesting before the parser sees it. It treats a long indentation as such, even on a line
  // without a value, so those spaces are replaced by as many line breaks, which keeps the offsets.
  const measured = text.replaceAll(/^ {100,}(?=#|$)/gm, (spaces) => "\n".repeat(spaces.length))
  const refused = guardYaml(measured, { isForeign: true })
  if (refused !== null) return refused
  const options = { prettyErrors: false, logLevel: "error", schema: "failsafe", uniqueKeys: false } as const
  const documents = loadYaml().parseAllDocuments(text, { ...options, merge: false, resolveKnownTags: false })
  const [error] = documents.flatMap(({ errors }) => errors)
  return error === undefined ? documents.map(({ contents }) => contents) : explainSyntax(text, error)
}

interface Source {
  readonly text: string
  readonly file: string
  readonly lineAt: (offset: number) => number
  /** The number of values that aliases have added. */
  aliased: number
}

/** Reads the pieces of one document, which share their anchors. */
class Reader {
  readonly #source: Source
  readonly #anchors = new Map<string, { readonly part: YamlPart; readonly size: number }>()
  /** The number of values so far, with those that aliases stand for. */
  #size = 0

  constructor(source: Source) {
    this.#source = source
  }

  read(piece: YamlPiece): readonly YamlPart[] {
    if (piece.text.length > largestPiece)
      throw this.#errorAt(piece, 0, "expected a YAML document, or an item of a List, of at most 3 MB, found more")
    const strict = parseRoots(piece.text)
    const lenient = "says" in strict ? fixIndentation(piece, largestPiece) : undefined
    const roots = lenient === undefined ? strict : parseRoots(lenient.text)
    if ("says" in roots) {
      // The error of the unchanged text is reported, because after a missing quote it is nearer to the cause.
      const { offset, says } = "says" in strict ? strict : roots
      throw this.#errorAt(piece, offset, says)
    }
    return roots.map((root) => this.#part(root, lenient ?? piece, this.#source.lineAt(piece.offsetOf(0))))
  }

  *itemsOf(batches: readonly YamlPiece[]): Generator<YamlPart> {
    for (const batch of batches) for (const list of this.read(batch)) yield* list.items
  }

  #part(node: Node | null, piece: YamlPiece, outerLine: number): YamlPart {
    const { file, text } = this.#source
    if (node === null) return new YamlPart(file, outerLine, {})
    if (loadYaml().isAlias(node)) {
      const anchor = this.#anchors.get(node.source)
      const refuse = (says: string): Error => this.#errorAt(piece, node.range?.[0] ?? 0, says)
      if (anchor === undefined)
        throw refuse(`expected an alias of a value that ends above it, found *${node.source.slice(0, 40)}`)
      this.#size += anchor.size
      this.#source.aliased += anchor.size
      if (this.#source.aliased > aliasedMost + text.length)
        throw refuse(`expected aliases that expand to at most ${aliasedMost} values, found more`)
      // The part gets the line at which the alias is used, because the anchor may be far away from the place that a
      // note is about.
      return new YamlPart(file, outerLine, anchor.part)
    }
    const before = this.#size
    const line = this.#lineOf(node, piece)
    this.#size += 1
    const part = new YamlPart(file, line, this.#content(node, piece, line))
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, { part, size: this.#size - before })
    return part
  }

  #content(node: Node, piece: YamlPiece, line: number): Content {
    const { tag } = node
    const { isMap, isScalar, isSeq } = loadYaml()
    if (isSeq(node)) return { tag, items: node.items.map((item) => this.#part(item as Node | null, piece, line)) }
    if (isMap(node)) return { tag, entries: this.#entries(node.items as Pair<Node | null, Node | null>[], piece, line) }
    if (!isScalar(node)) return {}
    const text = String(node.value ?? "")
    // Text from a web page has such spaces. They turn a key into a value, or into another key.
    const odd = node.type === "PLAIN" ? /^(?:[\w./-]{1,200}:|-)?[\u00a0\u2000-\u200a\u202f\u3000]/.exec(text) : null
    if (odd !== null)
      throw this.#errorAt(
        piece,
        (node.range?.[0] ?? 0) + odd[0].length - 1,
        "expected a plain space, found one that only looks like it",
      )
    const isNull = tag === undefined ? node.type === "PLAIN" && /^(~|null|Null|NULL|)$/.test(text) : /:null$/.test(tag)
    return { tag, text: isNull ? undefined : text, blockLine: node.type === "BLOCK_LITERAL" ? line : undefined }
  }

  #entries(pairs: readonly Pair<Node | null, Node | null>[], piece: YamlPiece, line: number): Map<string, YamlPart> {
    const own = new Map<string, YamlPart>()
    const merged = new Map<string, YamlPart>()
    for (const { key, value } of pairs) {
      const { text: name, line: keyLine } = this.#part(key, piece, line)
      const part = this.#part(value, piece, keyLine)
      if (name === "<<") {
        for (const one of part.items.length > 0 ? part.items : [part])
          for (const [inner, found] of one.entries) if (!merged.has(inner)) merged.set(inner, found)
      } else if (name !== undefined) own.set(name, part)
    }
    return merged.size === 0 ? own : new Map([...merged, ...own])
  }

  #lineOf(node: Node, piece: YamlPiece): number {
    return this.#source.lineAt(piece.offsetOf(node.range?.[0] ?? 0))
  }

  #errorAt(piece: YamlPiece, index: number, says: string): Error {
    const { text, file, lineAt } = this.#source
    const offset = piece.offsetOf(index)
    const column = offset === 0 ? 1 : offset - text.lastIndexOf("\n", offset - 1)
    return inputError("BAD_SPEC", file, [{ line: lineAt(offset), column, says }])
  }
}
