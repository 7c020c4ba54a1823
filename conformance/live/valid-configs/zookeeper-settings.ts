import { someOf, values } from "./choices.ts"

/** The settings in ZooKeeper's guide for administrators that a client of a healthy ensemble can notice, apart from TLS and logins. */
export const zooKeeperSettings = someOf(
  [
    values("maxClientCnxns", 8, 20),
    values("maxCnxns", 12),
    [{ connection_throttle_tokens: 20, connection_throttle_fill_time: 50 }],
    [...values("maxSessionTimeout", 2000, 4000), { minSessionTimeout: 40_000 }],
    [{ localSessionsEnabled: true }, { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }],
    values("watchManagerName", "org.apache.zookeeper.server.watch.WatchManagerOptimized"),
    values("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory"),
    values("globalOutstandingLimit", 4),
    values("request_throttle_max_requests", 4),
    values("request_stale_latency_check", true),
    values("throttled_op_wait_time", 20),
    [{ largeRequestThreshold: 100, largeRequestMaxBytes: 100_000 }],
    [{ maxResponseCacheSize: 0, maxGetChildrenResponseCacheSize: 0 }],
    values("flushDelay", 10),
    values("forceSync", "no"),
    values("snapCount", 100),
    [{ "commitProcessor.maxReadBatchSize": 1, "commitProcessor.maxCommitBatchSize": 10 }],
    values("extendedTypesEnabled", true),
    values("enableEagerACLCheck", true),
    values("skipACL", "yes"),
    values("enforceQuota", true),
    values("reconfigEnabled", true),
    values("digest.enabled", false),
    values("4lw.commands.whitelist", "ruok", "*"),
  ],
  3,
)
