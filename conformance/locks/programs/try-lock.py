"""A worker that tries the lock, and comes back later if it is taken. After an exception it opens a new session.

A failed try can leave its node without an exception. With `fixed`, any change of the connection ends the session too.
"""
import os, sys, threading, time
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException


def take_turns(client):
    doubt = threading.Event()
    client.start()
    client.add_listener(lambda state: doubt.set())
    while not doubt.is_set():
        lock = client.Lock("/lock")
        if lock.acquire(blocking=False):
            for _ in range(5):
                if not doubt.wait(0.2):
                    print('{"quorate":"leading"}')
            lock.release()
        time.sleep(0.3)
        if "fixed" not in sys.argv:
            doubt.clear()


while True:
    client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], timeout=6, connection_retry={"max_tries": -1, "max_delay": 1})
    try:
        take_turns(client)
    except (KazooException, client.handler.timeout_exception) as error:
        print("ends its session:", repr(error))
    client.stop()
    client.close()
