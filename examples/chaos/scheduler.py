"""A scheduler of which only one instance may run jobs. With the argument "fixed", it steps down in time."""
import json, os, sys, threading
from kazoo.client import KazooClient, KazooState

# The bug: kazoo reports LOST only when it reaches a server again. By then, another instance may lead.
step_down_at = {KazooState.SUSPENDED, KazooState.LOST} if "fixed" in sys.argv else {KazooState.LOST}
deposed = threading.Event()

client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], timeout=4)
client.add_listener(lambda state: deposed.set() if state in step_down_at else None)
client.start()

lock = client.Lock("/scheduler")
lock.acquire()
token = client.exists(f"{lock.path}/{lock.node}").czxid
while not deposed.wait(0.2):
    print(json.dumps({"quorate": "leading", "token": token}), flush=True)

# Exit, and let the supervisor start a new instance.
client.stop()
