import { join } from "node:path"
import { API, type Checker, SignatureKind, SymbolFlags, type Type } from "typescript/unstable/sync"

/** Names, each with the names below it. `[]` is an item, `(0)` a parameter and `()` a result. */
export type Tree = { [name: string]: Tree }

type Parts = ReadonlyMap<string, readonly Type[]>

function partsOf(checker: Checker, type: Type): readonly (readonly [string, Type | undefined])[] {
  if (type.isUnionType() || type.isIntersectionType()) return type.getTypes().flatMap((one) => partsOf(checker, one))
  if (!type.isObjectType()) return []
  const isContainer =
    checker.isArrayLikeType(type) || /^(Promise|Iterable|Readonly(Map|Set))$/.test(type.getSymbol()?.name ?? "")
  if (isContainer && type.isTypeReference()) return checker.getTypeArguments(type).map((one) => ["[]", one])
  const fields = checker
    .getPropertiesOfType(type)
    .filter(
      ({ name, declarations }) =>
        !/[#@]/.test(name) && !declarations.some(({ path }) => path.includes("/node_modules/")),
    )
  return [
    ...fields.map((field) => [field.name, checker.getTypeOfSymbol(field)] as const),
    ...checker.getIndexInfosOfType(type).map(({ valueType }) => ["[]", valueType] as const),
    ...checker
      .getSignaturesOfType(type, SignatureKind.Call)
      .flatMap((call) => [
        ...call.parameters.map((_, at) => [`(${at})`, checker.getParameterType(call, at)] as const),
        ["()", checker.getReturnTypeOfSignature(call)] as const,
      ]),
  ]
}

/** Opens the library of a checkout in the compiler. */
function withExports<Result>(
  root: string,
  use: (exported: Parts, below: (types: readonly Type[]) => Parts) => Result,
): Result {
  const api = new API({ cwd: root })
  try {
    const [project] = api.updateSnapshot({ openProject: join(root, "tsconfig.build.json") }).getProjects()
    const file = project?.program.getSourceFile(join(root, "src/index.ts"))
    const library = file && project?.checker.getSymbolAtLocation(file)
    if (project === undefined || library === undefined) throw new Error(`${root} has no library`)
    const { checker } = project
    const byName = (parts: ReturnType<typeof partsOf>): Parts => {
      const all = new Map<string, Type[]>()
      for (const [name, type] of parts) all.set(name, (all.get(name) ?? []).concat(type ?? []))
      return all
    }
    const symbols = checker
      .getExportsOfModule(library)
      .map((alias) => [alias.name, alias.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias] as const)
    const exported = symbols.map(
      ([name, symbol]) =>
        [
          name,
          symbol.flags & SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol),
        ] as const,
    )
    return use(byName(exported), (types) => byName(types.flatMap((type) => partsOf(checker, type))))
  } finally {
    api.close()
  }
}

/** All exports with their fields, to any depth. A declaration has its fields at the shortest path that leads to it. */
export const exportedTypes = (root: string): Tree =>
  withExports(root, (exported, below) => {
    const whole = {}
    const seen = new Set<unknown>()
    const keyOf = (type: Type): unknown => {
      const symbol = type.getSymbol()
      return symbol?.declarations.some(({ path }) => !path.includes("/node_modules/")) ? symbol : type.id
    }
    const queue: [Tree, Parts][] = [[whole, exported]]
    for (const [tree, parts] of queue)
      for (const [name, types] of parts) {
        const members = types.flatMap((type) => (type.isUnionType() ? type.getTypes() : type))
        const fresh = members.filter((type) => tree === whole || !seen.has(keyOf(type)))
        for (const type of fresh) seen.add(keyOf(type))
        tree[name] = {}
        queue.push([tree[name], below(fresh)])
      }
    return whole
  })

/** The paths of a tree that the library of a checkout lacks. */
export const missingTypes = (root: string, wanted: Tree): readonly string[] =>
  withExports(root, (exported, below) => {
    const missing = (tree: Tree, parts: Parts): readonly string[] =>
      Object.entries(tree).flatMap(([name, inner]) => {
        const types = parts.get(name)
        if (types === undefined) return name
        return Object.keys(inner).length === 0 ? [] : missing(inner, below(types)).map((path) => `${name}.${path}`)
      })
    return missing(wanted, exported)
  })
