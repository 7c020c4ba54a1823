# Watches: reads set them, and they fire once, before the client can see the change.

- id: zookeeper.watch-arming
  says: >-
    A read can set a watch, which exists only in the memory of that server and for that connection.
  details: >-
    getData and exists set a data watch, and getChildren sets a child watch. If the node is missing, exists sets a
    watch for its creation, and the other two set none.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [691, 748]
  reference: W1
  status: modelled

- id: zookeeper.watch-triggers
  says: >-
    A watch fires when its node is created, changed or deleted, and a child watch when a child is created or
    deleted.
  details: >-
    Creating a node fires its data watches (NodeCreated) and the parent's child watches (NodeChildrenChanged).
    Changing its data fires its data watches (NodeDataChanged). Deleting it fires its data and child watches, once
    for each connection (NodeDeleted), and the parent's child watches (NodeChildrenChanged). An event names the
    path and the kind of the change, but not the data.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [520, 627]
  reference: W2
  status: modelled

- id: zookeeper.watch-once
  says: >-
    A watch fires only once.
  details: >-
    The client sets the next one when it reads again. No event reports a change that happens before that.
    `everyTime` is a mutant in which a watch stays set.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/watch/WatchManager.java
    lines: [140, 175]
  reference: W3
  choice: zookeeper.watches
  status: modelled

- id: zookeeper.watch-before-data
  says: >-
    A client gets the event of a watch before it can see the change itself.
  details: >-
    The watch fires while the change is applied. So the event is in flight before any response from the changed
    tree, on the same connection. `replyFirst` is a mutant in which the event can come later.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/CommitProcessor.java
    lines: [68, 76]
  reference: W4
  choice: zookeeper.watches
  status: modelled

- id: zookeeper.watch-reconnect
  says: >-
    When a client connects to another server, it sets its watches again and gets events for the changes that it has
    missed.
  details: >-
    It lists its watches with the last zxid that it has seen. A data watch fires with NodeDeleted if the node is
    gone, and with NodeDataChanged if its mzxid is higher. A watch on a missing node fires with NodeCreated if the
    node exists now. A child watch fires with NodeDeleted, or with NodeChildrenChanged if the pzxid is higher. The
    other watches are set again. Nobody notices a node that was created and deleted in between.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [1487, 1524]
  reference: W5
  status: modelled

- id: zookeeper.persistent-watches
  says: >-
    A persistent watch stays set after it has fired, for one node or for everything below it.
  source:
    repo: apache/zookeeper
    commit: 53a78e36f99602162643303ab330377fc383b41f
    path: zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java
    lines: [683, 689]
  also: [ZOOKEEPER-1416]
  reference: W3
  since: 3.6.0
  status: out of scope
  reason: >-
    No broker uses them, so no check covers them. Only a served ensemble has them.
