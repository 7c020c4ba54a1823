import type { Variable } from "../containers/environment.ts"
import { type Disk, pathFrom } from "./disk.ts"
import { variablesIn } from "./env-file.ts"
import { itemsOf, type Layer, layersAt, type Value, valueAt, valueIn } from "./layers.ts"

/** The merged `environment` or `args`: mappings, or lists of `NAME=value`. A name without a value takes that of the project. */
export function assignedIn(layers: readonly Layer[]): ReadonlyMap<string, Variable> {
  const variables = new Map<string, Variable>()
  for (const layer of layers) {
    const set = (name: string, line: number, given: { value: string; isUnknown?: true } | undefined): void => {
      const { value, isUnknown } = given ?? layer.scope(name) ?? { value: "", isUnknown: true }
      variables.set(name, { name, value, file: layer.file, line, ...(isUnknown && { isUnknown }) })
    }
    for (const item of itemsOf([layer]).flatMap((one) => valueIn(one) ?? [])) {
      const at = item.value.indexOf("=")
      if (at < 0) set(item.value, item.line, undefined)
      else set(item.value.slice(0, at), item.line, { ...item, value: item.value.slice(at + 1) })
    }
    for (const [name, part] of layer.part.entries)
      if (part.tag === "!reset") variables.delete(name)
      else set(name, part.line, valueIn({ ...layer, part }))
  }
  return variables
}

/** The variables of a service, and the files of variables that it requires and that are not there. `environment` wins over files. */
export function variablesOf(
  service: readonly Layer[],
  disk: Disk,
): { readonly variables: readonly Variable[]; readonly missing: readonly Value[] } {
  const own = assignedIn(layersAt(service, "environment"))
  const filed = new Map<string, Variable>()
  const missing: Value[] = []
  for (const item of itemsOf(layersAt(service, "env_file"))) {
    const path = valueIn(item) ?? valueAt([item], "path")
    if (path === undefined) continue
    const file = pathFrom(path.folder, path.value)
    const text = disk.text(file)
    if (text === undefined && valueAt([item], "required")?.value !== "false") missing.push(path)
    const isRaw = valueAt([item], "format")?.value === "raw"
    const read = variablesIn(text ?? "", file, (name) => item.scope(name) ?? own.get(name) ?? filed.get(name), isRaw)
    for (const [name, variable] of read) filed.set(name, variable)
  }
  return { variables: [...filed.values(), ...own.values()], missing }
}
