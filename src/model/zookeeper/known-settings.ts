/** The values of `group.1`, `group.2` and so on: `1:2:3` has the servers 1 to 3. */
function parseGroups(byNumber: Readonly<Record<string, unknown>>): readonly (readonly number[])[] | undefined {
  const groups = Object.values(byNumber).map((members) => String(members).split(":").map(Number))
  return groups.flat().every(Number.isInteger) ? groups : undefined
}

/** How many servers `server.1`, `server.2` and so on are, where they are voters that are numbered without a gap. */
function countServers(byNumber: Readonly<Record<string, unknown>>): number | undefined {
  const servers = Object.entries(byNumber)
  const areVoters = servers.every(
    ([number, address], index) => Number(number) === index + 1 && !/:observer/i.test(String(address)),
  )
  return areVoters ? servers.length : undefined
}

/** The settings of `zoo.cfg` that have no key in a scenario, grouped by the advice that a user gets for them. */
const decidedElsewhere: Readonly<Record<string, readonly string[]>> = {
  "there is no clock; `budgets.timeouts` says how often a server times out on its leader": [
    "tickTime",
    "initLimit",
    "syncLimit",
  ],
  "it has no effect here; leave it out": ["dataDir", "dataLogDir", "clientPort", "maxClientCnxns"],
  "write `observers`, the number of servers without a vote": ["peerType"],
  "reconfiguration is not modelled": ["reconfigEnabled"],
}

/**
 * Translates the settings of `zoo.cfg` to the keys of a scenario. `servers` is the key that has the number of servers in this
 * model. In an entry, `name` is the real setting, with `#` for a number, and `is` is the key with the same meaning. `values` maps
 * real values to those of the model, and `gather` combines numbered settings into one value. `says` is the advice for a user, and
 * `in` is the section of the scenario that the setting belongs to.
 */
export const zooKeeperSettings = (servers: "servers" | "zookeeper.servers") =>
  [
    {
      name: "server.#",
      is: servers,
      gather: countServers,
      says: `write \`${servers}\`, the number of voters, which are 1, 2 and so on, and \`zookeeper.observers\``,
    },
    {
      name: "group.#",
      is: "zookeeper.groups",
      gather: parseGroups,
      says: "write `groups`, a list of lists of servers: [[1, 2, 3], [4, 5, 6]]",
    },
    {
      name: "weight.#",
      is: "zookeeper.weights",
      gather: (byNumber: Readonly<Record<string, unknown>>) => byNumber,
      says: "write `weights`, by the number of a server: { 1: 2 }",
    },
    {
      name: "forceSync",
      is: "zookeeper.flush",
      values: { yes: "beforeAck", true: "beforeAck", no: "afterAck", false: "afterAck" },
      says: "write `flush`, which is beforeAck, or afterAck for forceSync=no",
    },
    {
      name: "tcpKeepAlive",
      is: "zookeeper.electionKeepAlive",
      values: { true: "on", false: "off" },
      says: "write `electionKeepAlive`, which is on or off",
    },
    {
      name: "db.autocreate",
      is: "zookeeper.emptyDatabase",
      values: { true: "votes", false: "waits" },
      says: "write `emptyDatabase`, which is votes, or waits for db.autocreate=false",
    },
    ...Object.entries(decidedElsewhere).flatMap(([says, names]) => names.map((name) => ({ name, says }))),
  ].map((setting) => ({ ...setting, in: "zookeeper" }))
