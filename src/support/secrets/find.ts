// Recognises passwords, tokens and keys: by the name of a setting, a variable or a flag, and by their place in a text.

/** A secret in a text. `name` is the setting, variable or flag that has it, if there is one. */
export interface FoundSecret {
  readonly name: string | undefined
  readonly value: string
  readonly start: number
  /**
   * Set for a secret without quotes. Its `value` ends at a sign such as `;`, but the real secret may go on. This is the rest of
   * its line, which is masked too.
   */
  readonly longest?: string | undefined
}

/** What stands in the place of a secret. */
export const hidden = "***"

/** A regular expression has a limited size, so a longer secret is masked in pieces. */
export const pieceLength = 200

/** Only the end of a name counts, because TOKEN_URL and PASSWORD_FILE hold no secret. */
export const secretName =
  "(?:password|passwd|passphrase|pwd|(?<![a-z])pass|secret|token|credentials?|[_.-]auth|user[_.-]?info|superdigest|(?:api|access|account|secret|master|private|signing|encryption|license|keystore|ssl)[_.-]?key(?:[_.-]pem)?)"

/** A JAAS configuration has passwords under any name, such as `user_ann`, so all of it is secret. */
const wholeName = new RegExp(`(?:${secretName}|jaas[_.]config)$`, "i")

/** The shell's variables for the working directory end like a password, but hold none. */
const isFolderVariable = (name: string | undefined): boolean => name === "PWD" || name === "OLDPWD"

export const isSecretName = (name: string): boolean => wholeName.test(name) && !isFolderVariable(name)

/** Whether a name is a secret setting of Kafka or ZooKeeper. No model uses one, unlike the `token` of a user's model. */
export const isSecretSetting = (name: string): boolean =>
  /(?:^|[._])(?:ssl|sasl|encoder|delegation|DigestAuthenticationProvider)[._]/i.test(name) && isSecretName(name)

const named = String.raw`(?<![\w.-])(?<name>[\w.-]{0,200}?${secretName})`
const quoted = String.raw`\\"(?<a>[^"\n]+?)\\"|"(?<b>(?:[^"\\\n]|\\.)+)"|'(?<c>[^'\n]+)'`
/** Each group but `name` captures a secret. */
const patterns: readonly RegExp[] = [
  // `password=secret` or `"password": "secret"`
  new RegExp(String.raw`${named}\\?["']? *[=:] *(?:${quoted}|(?<bare>[^\s"';&]*[^\s"';&,]))`, "dgi"),
  // `--password secret`
  new RegExp(String.raw`(?<!\S)(?=-(?!-no-))${named} +(?:${quoted}|(?<bare>[^\s"';-][^\s"';]*))`, "dgi"),
  // `user_ann="secret"` in a JAAS configuration
  new RegExp(String.raw`(?=user_)(?<=LoginModule\b[^;]{0,2000}\s)(?<name>user_[\w.-]+) *= *(?:${quoted})`, "dg"),
  // `scheme://user:secret@host`
  /:\/\/[^\s:/@]*:(?!\d+\/)(?<a>[^\s"']+)@/dg,
  // `https://token@host`
  /https?:\/\/(?<a>[^\s:/@]+)@/dg,
  // `user:secret@tcp(host)`, as Go's MySQL driver takes it
  /:(?<a>[^\s:]+)@(?:tcp|unix)\(/dg,
  // The value of an Authorization header
  /\b(?:Bearer|Basic) +(?<a>[\w.~+/=-]+)/dg,
  // `curl -u user:secret`
  /\b(?:curl|serve)\b.*? (?:-u|--user)[ =]?["']?[^\s:]*:(?<a>[^\s"']+)/dg,
  new RegExp(
    String.raw`\b(?:(?:mysql|mariadb).*? -p|redis-cli.*? -a +|mongo.*? -p +)(?:${quoted}|(?<bare>[^\s"';]+))`,
    "dg",
  ),
]

/** Saves time: each pattern needs one of these. */
const hint = new RegExp(`${secretName}|@|Bearer|Basic|-u|user_|mysql|mariadb|redis-cli|mongo`, "i")

const shellVariable = /^\$[A-Z_][A-Z_\d]*$/
/** Switches, placeholders, and the code that reads a secret. */
const reference =
  /^(?:(?:true|false|yes|no|on|off|none|null|\s*|[|>][+-]?|\$?\{[\w-]+\})$|process\.env\b|os\.environ\b|[a-z.]+\(\)?$)/i

/** A small number is a count or an id, unless it is called a password. */
const isSecret = ({ name = "", value }: FoundSecret): boolean =>
  !shellVariable.test(value) && !reference.test(value) && (/passw/i.test(name) || !/^\d{1,3}$/.test(value))

/** The secrets in a command, a URL, a connection string or the text of a file. */
export const findSecretsInText = (text: string): readonly FoundSecret[] =>
  (hint.test(text) ? patterns : [])
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .flatMap(({ groups: { name, ...values } = {}, indices }) =>
      Object.entries(values).flatMap(([group, value]): FoundSecret | [] => {
        const start = indices?.groups?.[group]?.[0]
        if (start === undefined || isFolderVariable(name)) return []
        const longest = group === "bare" ? /.*/.exec(text.slice(start, start + pieceLength))?.[0] : undefined
        return { name, value, start, longest }
      }),
    )
    .filter(isSecret)

/** The secrets in the value of a setting, a variable or a flag: first all of it, if its name says so, and then its parts. */
export const findSecretsInValue = (name: string, value: string): readonly FoundSecret[] => [
  ...(isSecretName(name) ? [{ name, value, start: 0 }].filter(isSecret) : []),
  ...findSecretsInText(value),
]

/** The secrets in each word of a command line. A word is a whole value, even if it has spaces or quotes. */
export function findSecretsInWords(words: readonly string[]): readonly (readonly FoundSecret[])[] {
  // Some are known only by the program before them, as in `mysql -pSECRET`.
  const inLine = findSecretsInText(words.join(" "))
  let offset = 0
  return words.map((word, at) => {
    const before = words[at - 1] ?? ""
    const [prefix = "", assigned = ""] = /^(?:--(?:env|set)=)?([\w.*-]+)=/.exec(word) ?? []
    // A script such as `PGPASSWORD=secret psql` only begins with an assignment.
    const isAssignment = /^--(env|set)$/.test(before) || word.startsWith("-") || !/\s/.test(word)
    // The word is the value of the name before it, as in `--password secret` or `--set ssl.key.password secret`.
    const isValue = (/^-(?!-no-)/.test(before) || words[at - 2] === "--set") && /^[\w.-]+$/.test(before)
    const found = [
      ...findSecretsInValue(isValue && !word.startsWith("--") ? before : "", word),
      ...(isAssignment ? findSecretsInValue(assigned, word.slice(prefix.length)) : []).map((one) =>
        moveBy(one, prefix.length),
      ),
      ...inLine.map((one) => moveBy(one, -offset)),
    ]
    offset += word.length + 1
    return found.filter(({ start, value }) => start >= 0 && start + value.length <= word.length)
  })
}

const moveBy = (secret: FoundSecret, distance: number): FoundSecret => ({ ...secret, start: secret.start + distance })

/** The secrets in options, settings or variables, at any depth. */
export function findSecretsInData(data: unknown, name = "", depth = 0): readonly FoundSecret[] {
  if (typeof data === "string" || typeof data === "number") return findSecretsInValue(name, String(data))
  // A program's data can have cycles.
  if (typeof data !== "object" || data === null || ArrayBuffer.isView(data) || depth > 6) return []
  return Object.entries(data).flatMap(([key, part]) => findSecretsInData(part, key, depth + 1))
}

/** Cuts a text into its secrets and the rest. Of two that overlap, the earlier or longer one counts. */
export function splitAtSecrets(text: string, secrets: readonly FoundSecret[]): readonly (string | FoundSecret)[] {
  const parts: (string | FoundSecret)[] = []
  let end = 0
  for (const secret of secrets.toSorted((a, b) => a.start - b.start || b.value.length - a.value.length)) {
    if (secret.start >= end) parts.push(text.slice(end, secret.start), secret)
    end = Math.max(end, secret.start + secret.value.length)
  }
  return [...parts, text.slice(end)].filter((part) => part !== "")
}
