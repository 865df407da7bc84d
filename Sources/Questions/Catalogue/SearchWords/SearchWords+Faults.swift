/// The words for the plain faults of replicas and links, and for their repairs.
extension SearchWords {
  static let crash: SearchWords = SearchWords(
    keywords: "fails, down, stops, dies, crashed",
    phrasings: """
      somebody pulls the plug on a replica
      does it keep working with one replica down
      a replica stops
      take a replica down
      """)

  static let restart: SearchWords = SearchWords(
    keywords: "crashes and restarts, recovers, crashed, comes back, rejoins, reboots",
    phrasings: """
      the primary reboots quickly
      a replica comes back
      a replica crashes and restarts later
      """)

  static let equivocate: SearchWords = SearchWords(
    keywords: "byzantine, different, two requests, faulty, equivocates, digests, sequence number",
    phrasings: """
      the primary tells different backups different things
      the leader is two-faced
      a replica is hacked and starts to cheat
      a replica is Byzantine
      the primary sends A to R1 and B to R2 and R3
      the primary tells R1 one thing and R2 another
      the primary sends different pre-prepares
      the primary assigns the same sequence number to two requests
      a backup sends conflicting prepares
      a backup sends conflicting votes
      a backup sends conflicting commits
      a replica behaves arbitrarily
      a backup helps the primary
      a backup colludes
      """,
    related: "a backup backs up what the primary says")

  static let silence: SearchWords = SearchWords(
    keywords: "silent, mute",
    phrasings: """
      a replica can receive but cannot send
      a replica does not send anything
      a replica does not send any messages
      a replica does not respond
      a replica stops answering
      a replica stops talking
      """,
    related: """
      a replica hears everyone but nobody hears it
      a replica can receive but nothing that it sends gets through
      """)

  static let slowReplica: SearchWords = SearchWords(
    keywords: "slow, late",
    phrasings: """
      one replica is much slower than the others
      does one slow replica hold up the rest
      a replica is far away and has high latency
      a replica delays all its messages
      a replica responds slowly
      a replica is overloaded
      a replica is 2 s behind
      """)

  static let verySlowLinks: SearchWords = SearchWords(
    keywords: "too slow, very slow",
    phrasings: """
      the primary is not faulty, only slow
      the leader is too slow and the backups time out
      how can they tell a slow primary from a crashed one
      a correct primary is replaced because its messages are late
      a replica is very slow
      """)

  static let cutOff: SearchWords = SearchWords(
    keywords: "isolated, disconnected, partition, minority",
    phrasings: """
      somebody unplugs the network cable of a replica
      a node loses its network connection
      the primary is alone on the small side of a partition
      the network splits three against one
      nobody can reach one replica
      a replica is partitioned away from the others
      cut a replica off
      a replica loses its connection
      the network of a replica is down
      a replica is cut off from the backups
      """)

  static let partition: SearchWords = SearchWords(
    keywords: "split brain",
    phrasings: """
      the network splits down the middle
      half of the replicas cannot talk to the other half
      neither side of a partition has a quorum
      the network splits
      the network splits in half
      split the cluster into two groups
      split the cluster into R0 R1 | R2 R3
      the network splits two and two
      R0 and R1 are cut off from R2 and R3
      R0 and R1 cannot talk to R2 and R3
      R0 and R1 cannot reach R2 and R3
      """)

  static let heal: SearchWords = SearchWords(
    keywords: "repair, reconnect, network, partition",
    phrasings: "the partition ends")

  static let reconnect: SearchWords = SearchWords(phrasings: "the links of a replica are repaired")

  static let slowLink: SearchWords = SearchWords(
    names: "slow link",
    keywords: "slow",
    phrasings: """
      one connection between two replicas is slow
      a single link has high latency
      """)

  static let lostMessages: SearchWords = SearchWords(
    keywords: "loss, missing, network",
    phrasings: """
      every message is dropped
      a replica never gets the commits
      a replica gets no commits
      the commits never arrive
      the commits never reach a replica
      the commits do not get through
      no commits arrive
      nobody gets the commits
      a replica cannot reach another replica
      a replica cannot hear another replica
      a replica cannot send to another replica
      cut the commits
      cut R1 to R2
      the commit is lost on the way
      there is 10% packet loss
      the link between R1 and R2 loses 10% of the messages
      the link between R1 and R2 is lossy
      cut the messages from R1 to R2
      the link of a replica loses 10% of the messages
      the link of a replica is lossy
      the link between alice and R0 is down
      """,
    related: """
      no replica can reach any other
      a replica misses one message but gets the others
      all the messages of this phase disappear
      these messages are dropped but the other types get through
      """)

  static let onlyOneReceives: SearchWords = SearchWords(
    phrasings: """
      only one replica gets the commits
      the pre-prepare only reaches one backup
      a replica only talks to one other replica
      a replica sends to only one replica
      """)

  static let lostCheckpoints: SearchWords = SearchWords(
    phrasings: """
      checkpoints never become stable
      no checkpoint becomes stable
      """)

  static let lostRequest: SearchWords = SearchWords(
    keywords: "client, resends, retransmits, retry",
    phrasings: """
      the request is lost on the way to the primary
      the request never reaches the primary
      """)

  static let lostReply: SearchWords = SearchWords(
    keywords: "client, resends, retransmits, retry",
    phrasings: """
      the replies to the client get lost
      the request executes but the reply does not arrive
      the client never gets a reply
      """,
    related: "the replicas execute the request but their answers never make it back")

  static let delayedMessages: SearchWords = SearchWords(
    keywords: "network",
    phrasings: """
      the messages arrive late
      the commits take 2 s
      the commits take 2 s longer
      all links are slow
      the network is slow
      a replica gets the commits late
      a replica sends its commits late
      """)

  static let heldMessages: SearchWords = SearchWords(
    keywords: "reordered, network",
    phrasings: "the commits are held back")

  static let duplicatedMessages: SearchWords = SearchWords(
    keywords: "twice, same, again, network",
    phrasings: """
      the commits arrive twice
      the commits are delivered twice
      the commits are sent twice
      """)

  static let duplicatedRequest: SearchWords = SearchWords(
    keywords: "twice, same, again, network, client, resends, retransmits, retry",
    phrasings: """
      a request arrives a second time
      is a retransmitted request executed twice
      the client resends a request that was already executed
      the client sends the same request twice
      the client sends its request twice
      the client sends a duplicate request
      """)

  static let randomLoss: SearchWords = SearchWords(
    keywords: """
      random, lossy, loss, unreliable, flaky, percent, some, half, network, packets, packet loss
      """,
    phrasings: """
      the network is lossy
      the network is unreliable
      the network is flaky
      """,
    related: """
      the network loses a third of the packets
      each link drops messages with some probability
      """)

  static let outage: SearchWords = SearchWords(
    keywords: "outage, blackout, temporary, recovers",
    phrasings: """
      no messages get through for some seconds
      all links fail for a while
      """)

  static let corruptState: SearchWords = SearchWords(
    keywords: "state, memory, bug, nondeterministic, diverges, random",
    phrasings: """
      the disk of a replica gets corrupted
      a replica has a software bug and computes a different result
      the state of one replica silently differs from the others
      """)

  static let earlyTimeout: SearchWords = SearchWords(
    keywords: "timeout, early, alone, suspects, one, lone, only, single, clock, fast",
    phrasings: """
      only one backup times out and the others do not
      one replica wrongly thinks that the primary is dead
      a single replica starts a view change alone
      the timer of one backup fires too early
      a replica wrongly suspects the primary
      """)

  static let amnesia: SearchWords = SearchWords(
    keywords: "loses, forgets, forgotten, state, memory, log, wiped, erased",
    phrasings: """
      a replica reboots and has forgotten everything
      a replica loses its disk
      a server comes back with no data
      a replica restarts with amnesia
      a replica restarts without its disk
      a replica crashes and restarts with an empty disk
      a replica crashes and loses its state
      a replica restarts and loses its state
      a replica loses its state
      a replica loses its log
      a replica forgets everything
      """)

  static let jitter: SearchWords = SearchWords(
    keywords: "reordered, overtake, order, network, links",
    phrasings: """
      the delays are totally random
      messages arrive in a different order at each replica
      messages are reordered
      messages arrive out of order
      """)

  static let spreadTimers: SearchWords = SearchWords(
    phrasings: "the backups time out at different times")

  static let membership: SearchWords = SearchWords(
    keywords: "add, remove, replica",
    phrasings: "we add or remove a server while the cluster runs")

  static let replacement: SearchWords = SearchWords(
    keywords: "add, remove, replica",
    phrasings: "we replace a broken machine with a new one")
}
