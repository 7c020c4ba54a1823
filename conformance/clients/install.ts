import { execFileSync } from "node:child_process"
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { basename, extname, join } from "node:path"
import { cacheFolder } from "../../tools/real-servers/jars.ts"

/** A release of a client library, by its name in npm, PyPI, Go's modules or Maven Central. */
export interface ClientLibrary {
  readonly name: string
  readonly version: string
  /** Its group in Maven Central. Default: Kafka's. */
  readonly group?: string
  /** Set if PyPI has no wheel of it, so that pip must build it. */
  readonly isSourceOnly?: boolean
  /** The interpreter for a release that has no wheel for the newest Python. Default: `python3`. */
  readonly python?: string
}

/** What a release imports, and does not declare. */
const undeclared: Readonly<Record<string, readonly string[]>> = { "@platformatic/kafka@1.27.0": ["avsc@5"] }

/** ZooKeeper brings Logback, which by default prints every debug message on stdout. */
const formatPom = ({ group = "org.apache.kafka", name, version }: ClientLibrary): string => `<project>
  <modelVersion>4.0.0</modelVersion><groupId>quorate</groupId><artifactId>client</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>
      <exclusions><exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>`

/** Installs a library once, and returns the command that runs a program with it. The suffix of the program says its language. */
export function installProgram(library: ClientLibrary, source: string): readonly [string, ...string[]] {
  const { name, version } = library
  const home = join(cacheFolder(), "clients", `${name.replaceAll(/\W/g, "-")}-${version}`)
  const copy = join(home, `app-${basename(source)}`)
  const run = (program: string, ...args: readonly string[]): unknown =>
    execFileSync(program, args, { cwd: home, stdio: "pipe" })
  function once(install: () => void): void {
    if (existsSync(join(home, "installed"))) return
    install()
    writeFileSync(join(home, "installed"), "")
  }
  mkdirSync(home, { recursive: true })
  // Sarama has had two paths.
  const text = readFileSync(source, "utf8").replace("github.com/IBM/sarama", name)
  // Another run may be using the copy.
  const isNew = !existsSync(copy) || readFileSync(copy, "utf8") !== text
  if (isNew) writeFileSync(copy, text)
  switch (extname(source)) {
    case ".mjs":
      once(() =>
        run(
          "npm",
          "install",
          "--prefix",
          home,
          "--ignore-scripts",
          "--no-audit",
          "--no-fund",
          `${name}@${version}`,
          ...(undeclared[`${name}@${version}`] ?? []),
        ),
      )
      return [process.execPath, copy]
    case ".py":
      once(() => {
        run(library.python ?? "python3", "-m", "venv", home)
        const exemption = library.isSourceOnly ? [`--no-binary=${name}`, "--use-pep517"] : []
        run(join(home, "bin/pip"), "install", "--only-binary=:all:", ...exemption, `${name}==${version}`)
      })
      return [join(home, "bin/python"), "-u", copy]
    case ".go":
      once(() => writeFileSync(join(home, "go.mod"), `module client\n\ngo 1.22\n\nrequire ${name} ${version}\n`))
      run("go", "build", "-mod=mod", "-buildvcs=false", "-o", `${copy}.bin`, copy)
      return [`${copy}.bin`]
    default:
      once(() => {
        writeFileSync(join(home, "pom.xml"), formatPom(library))
        run("mvn", "-q", "-B", "--strict-checksums", "dependency:copy-dependencies", `-DoutputDirectory=${home}`)
      })
      run("java", "-cp", join(home, "*"), "com.sun.tools.javac.Main", "-proc:none", copy)
      return [
        "java",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        `${home}:${join(home, "*")}`,
        basename(source, ".java"),
      ]
  }
}
