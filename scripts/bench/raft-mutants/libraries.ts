// Builds the adapters of the examples with mutated copies of their libraries.

import { execFileSync } from "node:child_process"
import { appendFileSync, cpSync } from "node:fs"
import { dirname, join } from "node:path"
import { packageRoot } from "../../../src/support/package-root.ts"
import { plantMutants, type RaftMutant } from "./mutate.ts"

interface Library {
  /** The source of the release that the example in `folder` uses. */
  findSource(folder: string): string
  /** Builds the example with the library in `../library`, and returns the path of the adapter. */
  build(folder: string): string
}

const run = (folder: string, program: string, ...args: readonly string[]): string =>
  execFileSync(program, args, { cwd: folder, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 26 })

/** By the name of the example. */
export const libraries: Readonly<Record<string, Library>> = {
  "etcd-raft": {
    findSource: (folder) => JSON.parse(run(folder, "go", "mod", "download", "-json", "go.etcd.io/raft/v3")).Dir,
    build(folder) {
      appendFileSync(join(folder, "go.mod"), "replace go.etcd.io/raft/v3 => ../library\n")
      run(folder, "go", "build", "-buildvcs=false", "-o", "adapter", "./nodes")
      return join(folder, "adapter")
    },
  },
  "raft-rs": {
    findSource(folder) {
      const { packages } = JSON.parse(run(folder, "cargo", "metadata", "--locked", "--format-version=1"))
      return dirname(packages.find(({ name }: { readonly name: string }) => name === "raft").manifest_path)
    },
    build(folder) {
      appendFileSync(join(folder, "Cargo.toml"), '[patch.crates-io]\nraft = { path = "../library" }\n')
      // Git ignores this folder. It outlasts a run, because the first build takes over a minute.
      const target = join(packageRoot, "target")
      run(folder, "cargo", "build", "--release", "--quiet", "--target-dir", target)
      return join(target, "release/raft-rs-adapter")
    },
  },
}

/** Returns the path of an adapter that has all these mutants of its library. */
export function buildMutatedAdapter(name: string, mutants: readonly RaftMutant[], directory: string): string {
  const { findSource, build } = libraries[name] as Library
  const [example, library] = [join(directory, name, "example"), join(directory, name, "library")]
  cpSync(join(packageRoot, "examples", name), example, { recursive: true, filter: (path) => !path.endsWith("target") })
  cpSync(findSource(example), library, { recursive: true })
  // Go's module cache is read-only.
  run(library, "chmod", "-R", "u+w", ".")
  plantMutants(library, mutants)
  return build(example)
}
