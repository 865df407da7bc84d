internal import PromptLanguage

/// The words for the plain faults of replicas and links, and for their repairs.
extension SearchWords {
  static let crash: SearchWords = SearchWords(
    keywords: "fails, down, stops, dies, crashed",
    phrasings: """
      a replica crashes and never comes back
      one server goes down
      the leader is dead
      a node stops working
      one of the machines fails
      who takes over when the primary dies
      somebody pulls the plug on a replica
      does it keep working with one replica down
      """,
    related: """
      show a view change after the primary fails
      the primary crashes before the client sends anything
      a backup suffers a fail-stop fault
      the primary is suddenly switched off
      just one of the backups stops for good
      we shut down one replica
      the primary crashes during normal operation
      does the client still get its answer when a backup crashes
      the primary dies before it sends the pre-prepare
      """)

  static let restart: SearchWords = SearchWords(
    keywords: "crashes and restarts, recovers, crashed, comes back, rejoins, reboots",
    phrasings: """
      a replica crashes and then restarts
      a crashed node comes back up
      a server reboots with its disk intact
      a dead replica recovers and rejoins
      the primary reboots quickly
      """,
    related: """
      a replica keeps crashing and restarting
      the crashed primary comes back in the old view
      a backup crashes and later resumes with its state preserved
      a replica is gone for a few seconds and still has everything saved
      we turn a server off and on again
      """)

  static let equivocate: SearchWords = SearchWords(
    names: "sending",
    keywords: "byzantine, different, two requests, faulty, equivocates",
    phrasings: """
      the primary tells different backups different things
      the leader sends different pre-prepares to different replicas
      the primary gives the same sequence number to two different requests
      the primary proposes one request to half of the backups and another to the other half
      the leader tells one replica one thing and the others something else
      the primary is malicious
      the leader is two-faced
      a replica is hacked and starts to cheat
      one of the replicas is a traitor
      a backup says different things to different replicas
      the primary sends a different order to each backup
      the primary sends conflicting pre-prepares for the same slot
      a replica is Byzantine
      """,
    related: """
      one node is hacked, is the result still correct
      what is the worst thing that a single evil primary can do
      the primary binds two different digests to the same view and sequence number
      the primary says to some replicas that a number is for one request and to the others that it is for another
      the primary lies to the backups about the order
      a backup votes for one value to one replica and for a different value to another
      """)

  static let silence: SearchWords = SearchWords(
    keywords: "silent, mute",
    phrasings: """
      a replica goes silent
      the primary just does nothing
      the leader stops responding
      a replica can receive but cannot send
      the leader is not responding
      """,
    related: """
      a backup refuses to take part
      a faulty replica never votes
      the primary accepts requests but never orders them
      the primary never sends a pre-prepare
      a backup keeps quiet and ignores everyone
      a replica hears everyone but nobody hears it
      a backup stays up but never says anything
      the primary sits on the request and does not propose it
      """)

  static let slowReplica: SearchWords = SearchWords(
    keywords: "slow, late, links of",
    phrasings: """
      one replica is much slower than the others
      a backup has a slow connection
      does one slow replica hold up the rest
      a replica is far away and has high latency
      a replica delays all its messages
      """,
    related: """
      a node is overloaded and answers late
      one backup is correct but always answers much later than the rest
      a backup runs on very weak hardware
      do the others have to wait for the slowest replica
      a backup lives on another continent
      """)

  static let verySlowLinks: SearchWords = SearchWords(
    names: "link",
    keywords: "delay, is slow, is very slow, is really slow, links of",
    phrasings: """
      the primary is honest but so slow that the others think it is dead
      the primary is not faulty, only slow
      the leader is too slow and the backups time out
      how can they tell a slow primary from a crashed one
      a correct primary is replaced because its messages are late
      """,
    related: """
      the primary is overloaded by a denial-of-service attack
      someone attacks the primary with a DDoS
      """)

  static let cutOff: SearchWords = SearchWords(
    keywords: "isolated, disconnected, partition, minority",
    phrasings: """
      one replica is isolated from all the others
      the primary is cut off from everybody but still running
      somebody unplugs the network cable of a replica
      a node loses its network connection
      the primary is alone on the small side of a partition
      the network splits three against one
      nobody can reach one replica
      """,
    related: """
      the primary is alive but none of the backups can reach it
      the primary is separated from the other three
      a backup cannot talk to anyone
      """)

  static let partition: SearchWords = SearchWords(
    keywords: "split brain",
    phrasings: """
      the network is partitioned two against two
      the network splits down the middle
      half of the replicas cannot talk to the other half
      neither side of a partition has a quorum
      the cluster is divided into two groups
      can both sides of a network split make progress
      """,
    related: """
      two replicas are on one side and two on the other
      the cable between two buildings is cut
      a partition leaves no side with 2f + 1 replicas
      two replicas cannot communicate with the other two
      """)

  static let heal: SearchWords = SearchWords(
    names: "hea",
    keywords: "repair, reconnect, network, partition",
    phrasings: """
      the network is fixed
      the partition ends
      """)

  static let slowLink: SearchWords = SearchWords(
    keywords: "slow",
    phrasings: """
      one connection between two replicas is slow
      a single link has high latency
      """)

  static let lostMessages: SearchWords = SearchWords(
    names: "message, messages, loses, drops, misses",
    keywords: "lost, loss, drop, dropped, missing, misses, never, network, packets",
    phrasings: "every message is dropped",
    related: "no replica can reach any other")

  static let lostKind: SearchWords = SearchWords(
    keywords: """
      lost, loss, drop, dropped, missing, misses, never, network, messages, packets, percent, \
      gets, receives
      """,
    related: """
      the messages get lost
      the message never arrives
      a replica does not receive the message
      a replica misses one message but gets the others
      all the messages of this phase disappear
      these messages are dropped but the other types get through
      """)

  static let lostRequest: SearchWords = SearchWords(
    keywords: """
      lost, loss, drop, dropped, missing, misses, never, network, messages, packets, percent, \
      gets, receives, client, resends, retransmits, retry
      """,
    phrasings: """
      the request of the client gets lost
      the request is lost on the way to the primary
      the request never reaches the primary
      """)

  static let lostReply: SearchWords = SearchWords(
    names: "reply",
    keywords: """
      lost, loss, drop, dropped, missing, misses, never, network, messages, packets, percent, \
      gets, receives, client, resends, retransmits, retry
      """,
    phrasings: """
      the replies to the client get lost
      the request executes but the reply does not arrive
      """,
    related: """
      the client never gets an answer
      the client does not get enough replies
      the replicas execute the request but their answers never make it back
      the client thinks that nothing happened because the replies vanish
      """)

  static let delayedMessages: SearchWords = SearchWords(
    keywords: "late, slow, network, messages, packets",
    phrasings: "the messages arrive late")

  static let heldMessages: SearchWords = SearchWords(
    keywords: "held, reordered, network, messages, packets",
    phrasings: "the network holds back the messages and delivers them later")

  static let duplicatedMessages: SearchWords = SearchWords(
    keywords: "twice, same, again, network, messages, packets, percent",
    phrasings: """
      the network delivers the same message twice
      the network duplicates every message
      """,
    related: """
      each message is delivered more than once
      every packet arrives with an identical copy
      """)

  static let duplicatedRequest: SearchWords = SearchWords(
    keywords: """
      twice, same, again, network, messages, packets, percent, client, resends, retransmits, \
      retry
      """,
    phrasings: """
      a request arrives a second time
      is a retransmitted request executed twice
      the client resends a request that was already executed
      """,
    related: """
      the client sends the same request twice
      the client submits again a request that already went through
      the client retransmits because it did not see the reply
      is the client charged twice if it retries
      """)

  static let randomLoss: SearchWords = SearchWords(
    keywords: "random, lossy, loss, unreliable, flaky, percent, some, half, network, packets",
    phrasings: """
      the network drops some packets at random
      some messages get lost
      there is packet loss
      a message is lost now and then
      """,
    related: """
      the connection keeps going on and off
      the network loses a third of the packets
      one packet in five does not arrive
      each link drops messages with some probability
      the network is of bad quality
      """)

  static let outage: SearchWords = SearchWords(
    keywords: "outage, blackout, temporary, recovers",
    phrasings: """
      the network goes down completely and then comes back
      no messages get through for some seconds
      all links fail for a while
      """)

  static let corruptState: SearchWords = SearchWords(
    keywords: "state, memory, bug, nondeterministic, diverges, random",
    phrasings: """
      a bit flips in the state of one replica
      the disk of a replica gets corrupted
      a replica has a software bug and computes a different result
      the state of one replica silently differs from the others
      """,
    related: """
      the operation is not deterministic
      the service uses random numbers
      a replica executes the request but gets a different state
      the data of one replica is damaged
      replicas get different results from the same request
      """)

  static let earlyTimeout: SearchWords = SearchWords(
    keywords: "timeout, early, alone, suspects, one, lone, only, single, clock, fast",
    phrasings: """
      only one backup times out and the others do not
      one replica wrongly thinks that the primary is dead
      a single replica starts a view change alone
      the timer of one backup fires too early
      just one backup suspects the primary and nobody follows
      """,
    related: """
      the clock of one replica runs too fast
      the clock of one replica runs at a different speed
      one backup is impatient and gives up on the primary too soon
      one backup cannot hear the primary and asks for a view change by itself
      is the replica that timed out stuck in the next view
      """)

  static let amnesia: SearchWords = SearchWords(
    keywords: "loses, forgets, forgotten, state, memory, log, wiped, erased",
    phrasings: """
      a replica reboots and has forgotten everything
      a replica loses its disk
      the hard drive of a node is wiped and it rejoins empty
      a replica restarts and does not remember what it voted for
      the primary loses its memory when it reboots
      a server comes back with no data
      """,
    related: """
      a replica is restored from an old copy of its disk
      a replica recovers without its log and view number
      a backup crashes, comes back and remembers nothing
      a replica wakes up with no idea what it voted for
      """)

  static let jitter: SearchWords = SearchWords(
    names: "delays",
    keywords: "reordered, overtake, order, network",
    phrasings: """
      the delays are totally random
      the network reorders messages
      messages arrive in a different order at each replica
      """,
    related: """
      the latency varies a lot
      the network does not preserve FIFO order
      the messages get shuffled on the way
      """)

  static let tiedTimers: SearchWords = SearchWords(
    phrasings: "all backups time out at exactly the same moment")

  static let spreadTimers: SearchWords = SearchWords(
    phrasings: "the backups time out at different times",
    related: "every replica has a different timeout")

  static let membership: SearchWords = SearchWords(
    keywords: "add, remove, replica",
    phrasings: "we add or remove a server while the cluster runs")

  static let replacement: SearchWords = SearchWords(
    keywords: "add, remove, replica",
    phrasings: "we replace a broken machine with a new one")
}
