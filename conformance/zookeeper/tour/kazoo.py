import os, threading
from kazoo.client import KazooClient

client, done = KazooClient(os.environ["ZOOKEEPER_CONNECT"]), threading.Event()
client.start()
client.Lock("/locks/tour").acquire()
client.DataWatch("/config", lambda data, stat: done.set() if data == b"new" else None)
transaction = client.transaction()
transaction.create("/config", b"old")
transaction.create("/member", ephemeral=True)
transaction.commit()
print("ready")
done.wait()
print("saw new")
client.stop()
