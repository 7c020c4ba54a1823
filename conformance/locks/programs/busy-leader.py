"""A leader that steps down at any change of its connection, and writes its status five times a second.

It does not wait for those writes, so kazoo never notices a silent link. With `fixed` it waits, for a third of its session.
"""
import os, sys, threading
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException


def lead(client):
    doubt = threading.Event()
    client.start()
    client.add_listener(lambda state: doubt.set())
    client.ensure_path("/status")
    is_leader = client.Lock("/lock").acquire()
    while is_leader and not doubt.wait(0.2):
        print('{"quorate":"leading"}')
        write = client.set_async("/status", b"alive")
        if "fixed" in sys.argv:
            write.get(timeout=2)


while True:
    client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], timeout=6, connection_retry={"max_tries": -1, "max_delay": 1})
    try:
        lead(client)
    except (KazooException, client.handler.timeout_exception) as error:
        print("steps down:", repr(error))
    client.stop()  # The end of the session releases the lock.
    client.close()
