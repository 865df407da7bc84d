/// The words for the entries that start another cluster.
extension SearchWords {
  /// The words for a setting with one value.
  static let byAssignment: [String: SearchWords] = [
    "n=5": SearchWords(
      phrasings: """
        we add one more replica
        would five servers be safer than four
        """),
    "n=7": SearchWords(
      phrasings: """
        we want to tolerate two faults
        f is two
        a cluster of 7
        the number of replicas is 7
        """),
    "n=16": SearchWords(
      keywords: "largest",
      phrasings: "how does it scale to many replicas"),
    "protocol=vr": SearchWords(phrasings: "we only have to tolerate crashes"),
    "protocol=paxos": SearchWords(related: "how does it compare with Paxos or Raft"),
    "K=1": SearchWords(phrasings: "we take a checkpoint after every single request"),
    "K=2": SearchWords(
      phrasings: """
        we take checkpoints more often
        we take a checkpoint every 2 requests
        the checkpoint interval is 2 requests
        """),
    "K=10": SearchWords(
      phrasings: """
        we take checkpoints only rarely
        the checkpoint interval is very large
        """),
    "L=2": SearchWords(
      phrasings: """
        the log fills up
        the watermark window is tiny
        the window size is 2
        """),
    "L=40": SearchWords(phrasings: "the watermark window is very large"),
    "W=1": SearchWords(phrasings: "only one request may be in flight at a time"),
    "batch=4": SearchWords(
      keywords: "many, throughput",
      phrasings: """
        how much does batching help
        the primary puts several requests into one pre-prepare
        many requests share one sequence number
        the batch size is 4
        """),
    "T=100ms": SearchWords(
      phrasings: """
        the timeout is way too short
        the timeout is shorter than the round trip
        we set a very aggressive timeout
        """),
    "T=5s": SearchWords(
      phrasings: """
        the timeout is very long
        the view-change timer is huge
        the backups wait too long before they replace the primary
        the timeout is 5 s
        """,
      related: "the timeout is too high"),
    "client-timeout=500ms": SearchWords(phrasings: "the timeout of the client is too short"),
    "clients=6": SearchWords(
      keywords: "parallel, pipeline",
      phrasings: """
        many clients send requests at the same time
        several requests are in progress in parallel
        there are six clients
        """),
    "rotate=2s": SearchWords(
      keywords: """
        regular, periodic, rotation, rotating, rotates, primary, leader, every, Aardvark
        """,
      phrasings: """
        the replicas take turns as the leader
        the primary rotates
        regular view changes
        """),
    "spare=1": SearchWords(keywords: "add, membership, reconfiguration"),
    "outstanding=2": SearchWords(
      phrasings: "a client sends a second request before the first one is answered"),
    "skew=500ms": SearchWords(phrasings: "the clocks of the replicas are not synchronised"),
    "auth=macs": SearchWords(
      phrasings: """
        we use MACs instead of signatures
        we use authenticators and symmetric keys
        """),
    "tentative=on": SearchWords(
      phrasings: """
        show tentative execution
        replicas reply early, before the commit, as an optimisation
        """),
    "reads=fast": SearchWords(
      keywords: "fast, get",
      phrasings: """
        reads skip the three phases
        how does the read-only optimisation work
        """),
    "replies=quorum": SearchWords(
      phrasings: """
        the client waits for more replies
        replies=quorum: a client needs 2f + 1 matching replies
        """),
    "digest-replies=on": SearchWords(
      phrasings: "only one replica sends the full result and the rest send hashes"),
  ]
}
