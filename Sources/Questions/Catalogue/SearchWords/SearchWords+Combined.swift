internal import PromptLanguage

/// The words for the questions that take several faults, or a fault at a certain moment.
extension SearchWords {
  static let tooManyCrashes: SearchWords = SearchWords(
    keywords: "too many, backups, followers",
    phrasings: """
      two replicas crash at the same time
      more than f replicas fail
      two backups go down
      half of the servers are dead
      two of the four nodes fail
      """,
    related: """
      there are not enough replicas left for a quorum
      a second replica crashes too
      most of the replicas are down
      three of the four replicas are down
      all the backups crash and the primary is alone
      f + 1 backups fail by stopping
      can the remaining two replicas get anything done
      the primary and a backup both crash
      there are more faults than the system tolerates
      """)

  static let crashAfterProposal: SearchWords = SearchWords(
    keywords: "right, sending",
    phrasings: """
      the primary dies right after sending the pre-prepare
      the leader proposes a request and then fails
      the primary assigns a sequence number and immediately crashes
      """)

  static let partialProposal: SearchWords = SearchWords(
    names: "midway",
    keywords: "some, halfway, partway, midway, broadcast, backup, follower",
    phrasings: """
      the primary dies halfway through its broadcast
      the leader sends the pre-prepare to only one backup and then dies
      only some backups get the pre-prepare before the primary crashes
      """,
    related: """
      the pre-prepare reaches one backup but not the other two, and then the primary dies
      the primary crashes after telling only one backup about the request
      the primary crashes partway through multicasting
      """)

  static let crashDuringRequest: SearchWords = SearchWords(
    names: "later",
    keywords: "after, prepared, midway, during, before, commit",
    phrasings: """
      the primary dies after everyone has prepared but before anyone has committed
      the leader crashes in the middle of the commit phase
      the primary fails between prepare and commit
      the primary crashes while requests are in flight
      a request is half done when the primary dies
      """,
    related: """
      the primary dies when everyone is prepared but not yet committed
      the primary crashes just before the commit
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
    names: "primary, next",
    keywords: "two, both, consecutive, row, too",
    phrasings: """
      two primaries fail in a row
      the next primary in line is already dead
      the first two primaries both crash
      there are two view changes back to back
      """,
    related: """
      the leaders keep crashing one after another
      the first primary dies and its successor is dead as well
      the primaries of two views both fail
      the replacement of the primary crashes too
      the next primary is dead too
      the new primary also crashes
      """)

  static let silentNewPrimary: SearchWords = SearchWords(
    keywords: "next, faulty, byzantine, too, also, never",
    phrasings: """
      the new primary is also faulty
      the next leader is bad too
      the new primary never sends the new-view
      """,
    related: """
      the view change elects another malicious leader
      the view change fails
      the replacement primary is just as bad as the old one
      there are two faulty primaries in a row
      the new primary does nothing after it is elected
      """)

  static let falseSuspicion: SearchWords = SearchWords(
    names: "time, suspects",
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
      """,
    related: "a second replica fails during the view change")

  static let powerCut: SearchWords = SearchWords(
    keywords: "outage, whole cluster",
    phrasings: """
      all machines lose power and then come back
      the whole data centre has a power failure
      all four replicas reboot at the same time
      everything crashes at once and restarts
      """,
    related: """
      the electricity goes off for all the servers and they are switched on again
      all replicas crash simultaneously and recover from stable storage
      """)

  static let laggingReplica: SearchWords = SearchWords(
    names: "up",
    keywords: "lagging, state transfer, misses, rejoins, offline, long, disconnected, returns",
    phrasings: """
      how does a replica catch up after being offline for a long time
      a replica misses so many requests that the others have discarded their logs
      a backup is far behind the stable checkpoint
      a replica is isolated for a while and then reconnected
      """,
    related: """
      a node joins late and needs the state
      a replica freezes for a while and then carries on
      a replica is cut off for ages, the others get far ahead, and then it comes back
      how does a replica find out what it has missed
      a replica sleeps through several checkpoints
      """)

  static let temporaryPartition: SearchWords = SearchWords(
    keywords: "temporary",
    phrasings: """
      the partition heals after a while
      the network splits and later merges again
      do the two halves agree again when the partition is repaired
      """)

  static let stalePrimary: SearchWords = SearchWords(
    keywords: "stale, deposed, returns, two primaries",
    phrasings: """
      the old primary comes back after the view change and thinks it is still in charge
      two replicas both believe that they are the leader
      the former leader returns and keeps sending messages from the old view
      """,
    related: "a message from the old view shows up after the view change")

  static let brokenLink: SearchWords = SearchWords(
    keywords: "cut, one, single, two, backups, followers",
    phrasings: """
      two backups cannot talk to each other
      the connection between two replicas is broken
      one cable is cut but everything else works
      two replicas cannot see each other
      """,
    related: "the backups can talk to the primary but not to each other")

  static let unreachablePrimary: SearchWords = SearchWords(
    keywords: "cut",
    phrasings: """
      the client cannot reach the primary but can reach the backups
      the link between the client and the leader is down
      """)

  static let clientReachesOne: SearchWords = SearchWords(
    keywords: "single",
    phrasings: "the client can talk to only one server",
    related: "the client gets only one reply")

  static let deafReplica: SearchWords = SearchWords(
    names: "receives",
    keywords: "link, asymmetric, is deaf, hear",
    phrasings: """
      a replica can send but cannot hear anything
      the link works in only one direction
      a node receives no messages but its own get through
      """)

  static let asynchrony: SearchWords = SearchWords(
    keywords: "slow, network, asynchronous, delay, whole, flp",
    phrasings: """
      the whole network is extremely slow
      the network is fully asynchronous
      the delays are longer than the timeout
      """,
    related: """
      every message takes ten times longer
      could it get stuck doing view changes forever
      there is no bound on message delays
      nobody is faulty but every message needs more time than the timer
      message delays grow beyond the timeout
      the network is so slow that everyone keeps timing out
      """)

  static let replay: SearchWords = SearchWords(
    keywords: "recorded, stale, request",
    phrasings: """
      someone records an old message and plays it again later
      there is a replay attack
      an attacker resends an old request of the client
      old prepares and commits are sent again
      """,
    related: """
      an attacker saves valid messages and later sends them as if they were new
      a faulty replica replays old votes
      someone captures a commit and reuses it
      """)

  static let clientCrashes: SearchWords = SearchWords(
    names: "client",
    keywords: "crashes, leaves",
    phrasings: """
      the client crashes after sending its request
      the client dies before it gets the reply
      the client disconnects and never reads the answer
      """,
    related: """
      the client sends its request and then leaves
      is the operation executed anyway if the client is gone
      the client fails before collecting the replies
      """)

  static let unfairOrder: SearchWords = SearchWords(
    keywords: "reorders, favours, favors, unfair, fairness, front-running",
    phrasings: """
      the primary orders the requests unfairly
      the leader always puts its favourite client first
      the primary changes the order of requests to its own advantage
      """,
    related: """
      one client asked earlier but the other is served first
      the primary assigns numbers in the reverse of the arrival order
      the primary lets one client jump the queue ahead of another
      the primary prefers one client
      """)

  static let collusion: SearchWords = SearchWords(
    names: "f + 1 faults, faulty",
    keywords: "too many, fork, lie, equivocate, collusion",
    phrasings: """
      two replicas are malicious
      there are two traitors
      more than f replicas are Byzantine
      the primary and one backup work together to cheat
      two of the four nodes are faulty and cooperate
      the leader has an accomplice
      """,
    related: """
      half of the replicas are evil
      most or all of the replicas are hacked
      the primary and a backup are both Byzantine and help each other
      two faulty replicas team up to fool the two honest ones
      can two traitors make the honest replicas disagree
      """)

  static let forcedViewChange: SearchWords = SearchWords(
    names: "ends",
    keywords: "end-view, by hand",
    phrasings: """
      force a view change when nothing is wrong
      we change the leader right now
      just show a view change
      """)

  static let oneExecutes: SearchWords = SearchWords(
    keywords: "one replica, committed, survives, overlap",
    phrasings: """
      only one replica commits and then there is a view change
      a request has committed at one replica but not at the others
      one node has already executed when the primary is replaced
      can a committed request be lost in a view change
      """,
    related: """
      the primary fails when a request has committed at one replica and is only prepared at the others
      does an executed request keep its number in the next view
      only one replica gets enough commits
      """)

  static let sameWrongReply: SearchWords = SearchWords(
    keywords: "lie, client, backups",
    phrasings: """
      two replicas give the client the same wrong answer
      can two liars fool the client
      f + 1 replicas agree on a false result
      """,
    related: """
      two colluding backups return identical incorrect results
      two replicas agree to tell the client the same lie
      """)

  static let mixedFaults: SearchWords = SearchWords(
    keywords: "plus, both",
    phrasings: """
      one replica is down and another one is malicious
      there is a crash and a traitor at the same time
      one node is dead and a second one lies
      """)

  static let outOfOrder: SearchWords = SearchWords(
    names: "reorder, reorders, reordered",
    keywords: "reordered, overtake, arrive, before, early, commit, prepare",
    phrasings: """
      messages are reordered
      the commits arrive before the prepares
      a prepare arrives before the pre-prepare
      a replica gets the messages in the wrong order
      """,
    related: """
      a backup gets the commit before it has seen the pre-prepare
      the pre-prepare arrives last
      """)

  static let damagedMessage: SearchWords = SearchWords(
    keywords: "network, transit, bits, attacker",
    phrasings: """
      a man in the middle changes the contents of a message
      someone tampers with a message in transit
      an attacker on the wire modifies the pre-prepare
      """,
    related: """
      the network corrupts a packet
      the network corrupts some packets at random
      noise on the cable changes some bytes of a message
      a message is corrupted in transit and fails authentication
      someone intercepts a message and edits it
      """)

  static let nextCheckpoint: SearchWords = SearchWords(
    keywords: "garbage collection, watermarks, log, grows",
    phrasings: """
      show how a checkpoint becomes stable
      when is the log truncated
      run enough requests to see the watermarks move
      how are old messages removed from the log
      """,
    related: "what happens when we reach a checkpoint")
}
