internal import PromptLanguage

/// The words for the entries that start another cluster.
extension SearchWords {
  /// The words for a setting with one value.
  static let byAssignment: [String: SearchWords] = [
    "n=5": SearchWords(
      names: "cluster, cluster's, a new cluster",
      keywords: "nodes, servers",
      phrasings: """
        there are five nodes
        we add one more replica
        would five servers be safer than four
        """),
    "n=6": SearchWords(
      keywords: "nodes, servers",
      phrasings: "there are six nodes"),
    "n=7": SearchWords(
      keywords: "nodes, servers",
      phrasings: """
        there are seven nodes
        we want to tolerate two faults
        f is two
        """,
      related: """
        we have more replicas
        the cluster is bigger
        we use seven machines instead of four
        we enlarge the cluster to survive two traitors
        """),
    "n=10": SearchWords(
      keywords: "nodes, servers",
      phrasings: "there are ten nodes"),
    "n=13": SearchWords(
      keywords: "nodes, servers",
      phrasings: "there are thirteen nodes"),
    "n=16": SearchWords(
      keywords: "nodes, servers, largest",
      phrasings: """
        there are sixteen nodes
        how does it scale to many replicas
        how fast does the number of messages grow in a large cluster
        """,
      related: "we have a hundred servers"),
    "protocol=vr": SearchWords(
      phrasings: """
        we only have to tolerate crashes
        how does it compare with Viewstamped Replication
        """),
    "protocol=paxos": SearchWords(
      related: "how does it compare with Paxos or Raft"),
    "K=1": SearchWords(
      phrasings: "we take a checkpoint after every single request",
      related: "the checkpoint period is one"),
    "K=2": SearchWords(
      phrasings: "we take checkpoints more often",
      related: "the replicas save their state much more frequently"),
    "K=10": SearchWords(
      phrasings: """
        we take checkpoints only rarely
        the checkpoint interval is very large
        """),
    "L=2": SearchWords(
      names: "log",
      phrasings: """
        the log fills up
        the watermark window is tiny
        no checkpoint becomes stable and the window is full
        """,
      related: "the primary reaches the high watermark"),
    "L=40": SearchWords(phrasings: "the watermark window is very large"),
    "W=1": SearchWords(
      phrasings: "only one request may be in flight at a time"),
    "batch=4": SearchWords(
      keywords: "many, throughput",
      phrasings: """
        how much does batching help
        the primary puts several requests into one pre-prepare
        many requests share one sequence number
        """),
    "T=100ms": SearchWords(
      phrasings: """
        the timeout is way too short
        the timeout is shorter than the round trip
        the timer is too small and the backups give up too early
        we set a very aggressive timeout
        """,
      related: """
        the backups lose patience immediately
        the timers expire before a request can finish
        the timeout is set very low
        """),
    "T=5s": SearchWords(
      phrasings: """
        the timeout is very long
        the view-change timer is huge
        the backups wait too long before they replace the primary
        """,
      related: """
        the backups are extremely patient and wait for ages before they suspect the primary
        we turn the timeout up to an hour
        the timeout is set far above the message delay
        the timeout is too high
        """),
    "client-timeout=500ms": SearchWords(
      phrasings: "the timeout of the client is too short"),
    "clients=6": SearchWords(
      keywords: "parallel, pipeline",
      phrasings: """
        many clients send requests at the same time
        several requests are in progress in parallel
        """,
      related: "the system is under heavy load"),
    "rotate=2s": SearchWords(
      names: "after",
      keywords: "regular, periodic, rotation, rotating, rotates, primary, leader, every, Aardvark",
      phrasings: """
        the replicas take turns as the leader
        the primary rotates
        """,
      related: "we change the primary after every request"),
    "spare=1": SearchWords(
      names: "replica, replicas",
      keywords: "add, membership, reconfiguration",
      phrasings: "we add a new server while the system is running"),
    "outstanding=2": SearchWords(
      phrasings: """
        a client sends a second request before the first one is answered
        the client does not wait for the reply before its next request
        """),
    "skew=500ms": SearchWords(
      phrasings: "the clocks of the replicas are not synchronised",
      related: "each replica reads its own clock"),
    "clock=100ms": SearchWords(
      related: """
        the primary lies about the time that it picks for an operation
        an operation reads the current time
        """),
    "auth=macs": SearchWords(
      phrasings: """
        we use MACs instead of signatures
        we use authenticators and symmetric keys
        """,
      related: """
        public-key signatures are too slow
        we replace digital signatures with message authentication codes
        the MAC of a client is valid for some replicas but not for the others
        """),
    "tentative=on": SearchWords(
      names: "execute, executes",
      phrasings: """
        show tentative execution
        replicas reply early, before the commit, as an optimisation
        """,
      related: "the replicas execute optimistically and answer before the commit has finished"),
    "reads=fast": SearchWords(
      names: "get, gets",
      keywords: "fast, get",
      phrasings: """
        reads skip the three phases
        how does the read-only optimisation work
        """,
      related: """
        the client only wants to read
        the client only looks at a value without modifying it
        does a read have to be ordered
        """),
    "replies=quorum": SearchWords(
      phrasings: """
        the client waits for more replies
        replies=quorum: a client needs 2f + 1 matching replies
        """,
      related: "the client waits for all replies"),
    "digest-replies=on": SearchWords(
      phrasings: "only one replica sends the full result and the rest send hashes",
      related: "the client only gets digests of the result"),
  ]
}
