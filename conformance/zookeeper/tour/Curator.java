import java.util.concurrent.Semaphore;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;

class Curator {
  public static void main(String[] args) throws Exception {
    try (var client = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER_CONNECT"), new RetryForever(100));
        var cache = CuratorCache.build(client, "/config")) {
      client.start();
      var changes = new Semaphore(0);
      cache.listenable().addListener((type, before, after) -> changes.release());
      cache.start();
      new InterProcessMutex(client, "/locks/tour").acquire();
      client.transaction().forOperations(
          client.transactionOp().create().forPath("/config", "old".getBytes()),
          client.transactionOp().create().withMode(CreateMode.EPHEMERAL).forPath("/member"));
      changes.acquire();
      System.out.println("ready");
      changes.acquire();
      System.out.println("saw " + new String(cache.get("/config").orElseThrow().getData()));
    }
  }
}
