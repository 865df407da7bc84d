/// The words for the questions that take several faults, or a fault at a certain moment.
extension SearchWords {
  static let tooManyCrashes: SearchWords = SearchWords(
    keywords: "too many, backups, followers",
    phrasings: """
      more than f replicas fail
      two backups go down
      half of the servers are dead
      f + 1 replicas crash
      """)

  static let crashAfterProposal: SearchWords = SearchWords(
    keywords: "sending",
    phrasings: """
      the leader proposes a request and then fails
      the primary assigns a sequence number and immediately crashes
      """)

  static let partialProposal: SearchWords = SearchWords(
    keywords: "some, halfway, partway, midway, broadcast, backup, follower",
    phrasings: """
      the primary dies halfway through its broadcast
      only some backups get the pre-prepare before the primary crashes
      the primary crashes after its pre-prepare reaches only one backup
      the primary crashes when only one backup has received the pre-prepare
      the primary dies halfway through sending the pre-prepare
      """)

  static let crashDuringRequest: SearchWords = SearchWords(
    keywords: "after, prepared, midway, during, before, commit, middle",
    phrasings: """
      the primary dies after everyone has prepared but before anyone has committed
      the leader crashes in the middle of the commit phase
      the primary fails between prepare and commit
      the primary crashes while requests are in flight
      a request is half done when the primary dies
      """)

  static let viewChangeDuringRequest: SearchWords = SearchWords(
    keywords: "prepared, survives, keeps, election",
    phrasings: """
      a request is prepared but not committed when the view changes
      does a prepared request survive a view change
      a view change happens while a request is in progress
      what happens to pending requests when the leader changes
      """)

  static let twoPrimariesCrash: SearchWords = SearchWords(
    keywords: "two, both, consecutive, row, too",
    phrasings: """
      two primaries fail in a row
      the next primary in line is already dead
      the first two primaries both crash
      there are two view changes back to back
      """,
    related: "the next primary is dead too")

  static let silentNewPrimary: SearchWords = SearchWords(
    keywords: "next, faulty, byzantine, too, also, never",
    phrasings: "the new primary never sends the new-view",
    related: "the new primary is also faulty after the view change")

  static let falseSuspicion: SearchWords = SearchWords(
    keywords: "time out, wrongly, honest, backups, followers",
    phrasings: """
      the backups wrongly think that the primary is dead
      there is a view change although the primary is fine
      an honest leader is replaced by mistake
      two backups time out too early
      """)

  static let newPrimaryCrashes: SearchWords = SearchWords(
    keywords: "next, during, election",
    phrasings: """
      the new primary crashes in the middle of the view change
      the next leader dies before it sends the new-view
      a replica crashes while it is becoming the new primary
      the new primary crashes too
      """)

  static let powerCut: SearchWords = SearchWords(
    keywords: "outage, whole cluster",
    phrasings: """
      all machines lose power and then come back
      everything crashes at once and restarts
      """)

  static let laggingReplica: SearchWords = SearchWords(
    keywords: "lagging, state transfer, misses, rejoins, offline, long, disconnected, returns",
    phrasings: """
      how does a replica catch up after being offline for a long time
      a backup is far behind the stable checkpoint
      a replica is isolated for a while and then reconnected
      """)

  static let temporaryPartition: SearchWords = SearchWords(
    keywords: "temporary",
    phrasings: """
      the partition heals after a while
      do the two halves agree again when the partition is repaired
      the network splits and heals
      """)

  static let stalePrimary: SearchWords = SearchWords(
    keywords: "stale, deposed, returns, two primaries",
    phrasings: "two replicas both believe that they are the leader")

  static let brokenLink: SearchWords = SearchWords(
    keywords: "cut, one, single, two, backups, followers",
    phrasings: """
      one cable is cut but everything else works
      the link between R1 and R2 is down
      R1 and R2 cannot talk to each other
      R1 and R2 cannot reach each other
      R1 and R2 cannot hear each other
      R1 cannot talk to R2
      R1 is cut off from R2
      R1 loses its connection to R2
      R1 and R2 lose their connection
      cut R1<>R2
      """)

  static let unreachablePrimary: SearchWords = SearchWords(
    keywords: "cut",
    phrasings: """
      the client cannot reach the primary but can reach the backups
      the client is cut off from the primary
      """)

  static let clientReachesOne: SearchWords = SearchWords(keywords: "single")

  static let deafReplica: SearchWords = SearchWords(
    keywords: "link, asymmetric, is deaf, hear",
    phrasings: """
      the link works in only one direction
      a node receives no messages but its own get through
      a replica receives nothing
      a replica cannot receive anything
      """)

  static let asynchrony: SearchWords = SearchWords(
    keywords: "slow, network, asynchronous, delay, whole, flp",
    phrasings: """
      the whole network is extremely slow
      the network is fully asynchronous
      """)

  static let replay: SearchWords = SearchWords(
    keywords: "recorded, stale, request",
    phrasings: """
      there is a replay attack
      an attacker resends an old request of the client
      old prepares and commits are sent again
      """)

  static let clientCrashes: SearchWords = SearchWords(
    keywords: "crashes, leaves",
    phrasings: """
      the client crashes after sending its request
      the client dies before it gets the reply
      the client crashes
      """)

  static let unfairOrder: SearchWords = SearchWords(
    keywords: "reorders, favours, favors, unfair, fairness, front-running",
    phrasings: """
      the primary orders the requests unfairly
      the primary changes the order of requests to its own advantage
      """)

  static let collusion: SearchWords = SearchWords(
    keywords: "too many, fork, lie, equivocate, collusion, break safety, violation",
    phrasings: """
      more than f replicas are Byzantine
      the primary and one backup work together to cheat
      the leader has an accomplice
      two replicas collude
      two replicas are Byzantine
      """)

  static let forcedViewChange: SearchWords = SearchWords(
    keywords: "end-view, by hand",
    phrasings: """
      we change the leader right now
      just show a view change
      force a view change
      trigger a view change
      there is a view change
      """)

  static let onePrepares: SearchWords = SearchWords(
    keywords: "survives, certificate",
    phrasings: """
      only one replica has prepared
      only one replica has prepared and then there is a view change
      the view changes when only one replica has prepared
      """)

  static let oneExecutes: SearchWords = SearchWords(
    keywords: "one replica, committed, survives, overlap",
    phrasings: """
      only one replica commits and then there is a view change
      one node has already executed when the primary is replaced
      can a committed request be lost in a view change
      """,
    related: """
      the primary fails when a request has committed at one replica and is only prepared at the others
      """)

  static let sameWrongReply: SearchWords = SearchWords(
    keywords: "lie, client, backups, break safety, violation",
    phrasings: """
      two replicas give the client the same wrong answer
      can two liars fool the client
      f + 1 replicas agree on a false result
      """)

  static let mixedFaults: SearchWords = SearchWords(
    keywords: "plus, both",
    phrasings: """
      there is a crash and a traitor at the same time
      one node is dead and a second one lies
      """)

  static let outOfOrder: SearchWords = SearchWords(
    keywords: "reordered, overtake, arrive, before, early, commit, prepare",
    phrasings: """
      the commits arrive before the prepares
      a prepare arrives before the pre-prepare
      a replica gets the messages in the wrong order
      """)

  static let damagedMessage: SearchWords = SearchWords(
    keywords: "network, transit, bits, attacker",
    phrasings: """
      a man in the middle changes the contents of a message
      an attacker on the wire modifies the pre-prepare
      """)

  static let nextCheckpoint: SearchWords = SearchWords(
    keywords: "garbage collection, watermarks, log, grows",
    phrasings: """
      show how a checkpoint becomes stable
      when is the log truncated
      run enough requests to see the watermarks move
      how are old messages removed from the log
      """)
}
