// Gives the readers of images and commands access to one container's variables and mounted files. It collects their
// notes, and records the configuration files that the server looks for, so that a missing one can be reported.

import { posix } from "node:path"
import { type ContainerImage, findImageRelease, parseImage } from "../../../formats/spec/images.ts"
import type { InputGap } from "../setting.ts"
import { type InputLocation, type InputNote, locationOf } from "../setting.ts"
import { type ContainerVariable, type DraftSetting, propertyAfter } from "./environment.ts"
import { guessRelease } from "./guessed-release.ts"
import { type ContainerFileLine, parseDrafts } from "./lines.ts"
import type { ShellCommand } from "./shell.ts"

/** Linux's `PATH_MAX`. No real path is longer, so longer ones are cut to bound the work on them. */
export const pathLengthMax = 4096

/** The image wurstmeister/kafka ended with this release. */
const lastWurstmeisterRelease = "2.8.1"

/** A container, as Compose or Kubernetes describes it. */
export interface Container extends InputLocation {
  /** What the file calls it. It helps to judge an unknown image. */
  readonly name?: string
  readonly image?: InputLocation & { readonly text: string }
  /** Replaces the entry point of the image. Kubernetes calls it `command`. */
  readonly entrypoint?: readonly string[]
  /** Replaces the command of the image. Kubernetes calls it `args`. */
  readonly command?: readonly string[]
  /** Of two with the same name, the later one wins. */
  readonly variables: readonly ContainerVariable[]
  /** The mounted file at a path in the container. `firstLine` is the line of `file` at which `text` starts. */
  fileAt(path: string): { readonly file: string; readonly text: string; readonly firstLine?: number } | undefined
  /** The file at a path as another container leaves it. It wins over `fileAt`. */
  preparedAt?(path: string): readonly ContainerFileLine[] | undefined
  /** The paths in the container at which something is mounted. */
  readonly mounted: readonly string[]
  /** Whether its own file system is read-only. */
  readonly isSealed?: boolean
  /** Whether a path is on a volume that no container of the input fills. */
  isEmptyAt?(path: string): boolean
}

/** Whether a path has the usual name of a broker's file. */
export const isServerFile = (path: string): boolean => path.endsWith("/server.properties")

/** The sources of one container's settings, and the notes about them. */
export class ContainerReader {
  readonly container: Container
  readonly image: ContainerImage
  readonly release: string | undefined
  readonly variables: Map<string, ContainerVariable>
  /** The place of the image, or of the container if it names none. */
  readonly place: InputLocation
  readonly notes: InputNote[] = []
  /** The paths of configuration files that the server reads and that are not among the inputs. */
  readonly missing: string[] = []
  /**
   * The commands that may change settings in unseen ways: scripts that are not among the inputs, and unknown launchers.
   */
  readonly unreadScripts = new Set<readonly string[]>()
  /** The commands that run a script whose text was read. */
  readonly inlinedScripts = new Set<readonly string[]>()
  /** The paths at which the server looks for a configuration file. */
  readonly searched = new Set<string>()
  /**
   * The mounted files with the name `server.properties`, outside the usual folder of Kafka. If there is one,
   * `start-kafka.sh` is assumed to be the user's own script, and not that of wurstmeister's image.
   */
  readonly strayFiles: readonly string[]
  /** The command that starts the server, once it is found. */
  start: ShellCommand | undefined
  /** Why a variable that was not used has no effect. */
  whyIgnored: string

  constructor(container: Container) {
    this.container = container
    this.place = locationOf(container.image ?? container)
    this.variables = new Map(container.variables.map((variable) => [variable.name, variable]))
    this.strayFiles = container.mounted.filter((path) => isServerFile(path) && !path.startsWith("/opt/kafka/config/s"))
    const image = parseImage(container.image?.text ?? "")
    const isUnknown = image.family === "unknown"
    // Many build wurstmeister's image themselves. Its command shows that.
    const isFork = isUnknown && container.command?.join(" ") === "start-kafka.sh" && this.strayFiles.length === 0
    this.image = isFork ? parseImage("wurstmeister/kafka") : image
    // The Dockerfile of a self-built image often names its release in this variable.
    const built = isUnknown ? this.variables.get("KAFKA_VERSION") : undefined
    const isRelease = built !== undefined && /dockerfile/i.test(built.file) && /^[0-4](\.\d+){2,3}$/.test(built.value)
    // A tag below 2.8 together with KRaft settings cannot be a release of Kafka. It is the image's own version number.
    const isOwnTag =
      /^([01]\.|2\.[0-7]\.)/.test(image.tag.replace(/^2\.1\d-/, "")) &&
      container.variables.some(({ name }) => /PROCESS_ROLES|QUORUM_VOTERS/.test(name))
    const isFinal = image.family === "wurstmeister" && /^(latest)?$/.test(image.tag)
    const guessed = isOwnTag ? undefined : guessRelease(image)
    const suggested = isFinal ? lastWurstmeisterRelease : guessed
    this.release = isRelease ? built.value : (findImageRelease(container.image?.text ?? "") ?? suggested)
    this.whyIgnored = `${this.image.title} does not read it`
  }

  note(says: string, { file, line }: InputLocation = this.place): void {
    this.notes.push({ file, line, says })
  }

  noteIgnored(variable: string, why: string, { file, line }: InputLocation): void {
    this.notes.push({ file, line, says: `${variable} has no effect: ${why}`, names: [variable], isIgnored: true })
  }

  noteGap(gap: InputGap | undefined, says: string, { file, line }: InputLocation = this.place): void {
    this.notes.push({ file, line, says, gap })
  }

  /**
   * Adds a note about some settings or variables. A caller that learns their values in another way finds the note by
   * `names`, and drops it.
   */
  noteAbout(
    names: readonly string[],
    gap: InputGap | undefined,
    says: string,
    { file, line }: InputLocation = this.place,
  ): void {
    this.notes.push({ file, line, says, gap, names })
  }

  /** A variable, unless it is empty. */
  variable(name: string): ContainerVariable | undefined {
    const found = this.variables.get(name)
    return found?.value === "" && !found.isUnknown ? undefined : found
  }

  /** The setting that the first of some variables gives. */
  from(name: string, ...variables: readonly string[]): readonly DraftSetting[] {
    const found = variables.map((one) => this.variable(one)).find((one) => one !== undefined)
    return found === undefined ? [] : [{ ...found, name, written: found.name }]
  }

  /** The setting that comes from the output of a command in one of some variables. */
  computed(name: string, ...variables: readonly string[]): readonly DraftSetting[] {
    return this.from(name, ...variables).map((draft) => ({ ...draft, value: "", isUnknown: true }))
  }

  /** The settings of all variables with a prefix. */
  prefixed(prefix: string): readonly DraftSetting[] {
    return [...this.variables.values()].flatMap((variable) => propertyAfter(prefix, variable) ?? [])
  }

  /** Defaults of the image. An unknown image is only assumed to have them, as in a sample file of Kafka. */
  supplied(values: Readonly<Record<string, string>>, sample = "configuration"): readonly DraftSetting[] {
    const source: Pick<DraftSetting, "suppliedBy" | "isAssumed"> =
      this.image.family === "unknown"
        ? { suppliedBy: `Kafka's sample ${sample}`, isAssumed: true }
        : { suppliedBy: `the image ${this.image.title}` }
    return Object.entries(values).map(([name, value]) => ({ name, value, ...this.place, ...source }))
  }

  /**
   * The settings of the first mounted file among some paths. They are empty if the file is mounted and cannot be read.
   */
  file(...paths: readonly string[]): readonly DraftSetting[] | undefined {
    const lines = this.lines(...paths)
    return lines && parseDrafts(lines)
  }

  /** The only mounted `server.properties`, for a start that does not show its file. */
  onlyFile(): readonly ContainerFileLine[] | undefined {
    const { mounted, fileAt } = this.container
    const inFolders = mounted
      .map((folder) => `${folder.replace(/\/$/, "")}/server.properties`)
      .filter((one) => fileAt(one))
    const [path, other] = new Set([...mounted.filter(isServerFile), ...inFolders])
    if (path === undefined || other !== undefined || this.searched.has(path)) return undefined
    this.noteGap(
      "settings",
      `the files do not show how Kafka starts. It is assumed to use the mounted ${path}`,
      this.container,
    )
    return this.lines(path)
  }

  /** The lines of the first mounted file among some paths. */
  lines(...paths: readonly string[]): readonly ContainerFileLine[] | undefined {
    for (const path of paths) {
      this.searched.add(path)
      const prepared = this.container.preparedAt?.(path)
      if (prepared !== undefined) return prepared
      const found = this.container.fileAt(path)
      if (found !== undefined)
        return found.text.split("\n").map((text, at) => ({ text, file: found.file, line: at + (found.firstLine ?? 1) }))
      if (this.container.mounted.includes(path)) {
        this.missing.push(path)
        return []
      }
      if (this.container.mounted.includes(posix.dirname(path)) && !this.container.isEmptyAt?.(path))
        this.noteGap(
          "settings",
          `found no ${posix.basename(path)} in the mount at ${posix.dirname(path)}, so none is assumed`,
        )
    }
    return undefined
  }
}
