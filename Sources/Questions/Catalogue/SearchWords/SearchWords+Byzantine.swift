internal import PromptLanguage
internal import Simulation

/// The words for what a Byzantine replica does.
extension SearchWords {
  static let deceiveOne: SearchWords = SearchWords(
    names: "one",
    phrasings: """
      the primary sends a different request to just one backup
      the leader lies to only one replica
      """)

  static let twin: SearchWords = SearchWords(
    keywords: "stolen, steals, leaked, private key",
    phrasings: """
      a hacker steals the private key of a replica
      someone clones a replica
      two machines run with the same identity
      the signing key of the primary is compromised
      """)

  static let forgedMessage: SearchWords = SearchWords(
    keywords: "early, premature, commit, vote",
    phrasings: """
      a replica sends a commit without having prepared
      a backup votes for a request that was never proposed
      a faulty replica sends a fake commit
      """)

  /// The words for each kind of fault.
  static let byFault: [FaultKind: SearchWords] = [
    .wrongDigest: SearchWords(
      names: "wrong",
      keywords: "byzantine, tampers, alters, forge",
      phrasings: """
        the digest in the pre-prepare does not match the request
        the primary sends a wrong hash
        """,
      related: """
        the primary changes the request of the client before passing it on
        the leader modifies the operation
        the primary alters the content of the request that it forwards
        the primary changes the amount in the request of a client
        the request attached to the pre-prepare is not the one that the client signed
        """),
    .secondProposal: SearchWords(
      keywords: "byzantine, same",
      phrasings: """
        the primary uses an old sequence number again
        the leader sends a second pre-prepare for a number that is already taken
        """),
    .repeatRequest: SearchWords(
      keywords: "byzantine, same, two, sequence numbers",
      phrasings: """
        the primary gives one request two sequence numbers
        the leader orders the same request twice
        can a malicious primary get a payment executed twice
        the primary proposes an old request again
        """,
      related: """
        the primary gives a request a number and later gives the very same request another number
        the primary runs one request through twice
        """),
    .inventRequest: SearchWords(
      keywords: "byzantine, tampers, alters, forge",
      phrasings: """
        the primary makes up a fake request
        the leader proposes an operation that nobody asked for
        the primary forges a request in the name of a client
        the primary orders a request which the client never sent
        the leader inserts its own transactions
        """,
      related: """
        the primary slips in a request of its own
        the primary claims that a client asked for something that it never asked for
        the primary proposes a request that no client signed
        """),
    .skipNumber: SearchWords(
      names: "number, numbers",
      keywords: "byzantine, gap, hole, null",
      phrasings: """
        the primary leaves a gap in the sequence numbers
        the leader jumps over a number
        """,
      related: """
        there is a hole in the log
        the primary assigns n and n + 2 but never n + 1
        the primary goes from one straight to three and leaves a number unused
        does everything behind a missing sequence number have to wait
        """),
    .beyondWindow: SearchWords(
      keywords: "byzantine, huge sequence number, exhausts",
      phrasings: """
        the primary chooses a very large sequence number
        the leader assigns a number like one million
        the primary tries to use up the sequence numbers
        the pre-prepare is outside the watermarks
        the primary jumps far ahead of the window
        """,
      related: """
        the primary gives a request an enormous number
        the sequence number is above H
        the primary jumps to a billion
        the primary uses a sequence number that is way too high
        """),
    .censor: SearchWords(
      keywords: "byzantine, ignores, starves, request",
      phrasings: """
        the primary ignores one client but serves the other
        the leader never orders the requests of one client
        the primary drops my request on purpose
        the primary refuses to propose a request that it does not like
        """,
      related: """
        the primary never assigns a number to the requests of one particular client
        the primary pretends that it never received the request
        the primary keeps serving one client and blocks the other
        the primary simply ignores the request of the client
        """),
    .slow: SearchWords(
      keywords: "byzantine, just under the timeout",
      phrasings: """
        the primary is slow on purpose but just fast enough that nobody times out
        a malicious leader delays every request as long as it can
        the primary waits until just before the timeout
        there is a performance attack by the primary
        """,
      related: """
        the primary delays each pre-prepare until just before the timers expire
        the primary does everything as late as possible without being replaced
        the primary drags its feet deliberately
        """),
    .wrongView: SearchWords(
      keywords: "byzantine",
      phrasings: """
        the pre-prepare has a wrong view number
        the primary sends messages for an old or a future view
        """),
    .withhold: SearchWords(
      keywords: "byzantine, selective, some",
      phrasings: """
        the primary leaves one backup out
        the primary sends the pre-prepare to only some of the backups
        the primary keeps one backup in the dark
        """,
      related: """
        the leader never sends anything to one replica
        a faulty replica sends prepares but never commits
        a backup votes prepare but never sends its commit
        the primary excludes one backup from the pre-prepare
        """),
    .usurp: SearchWords(
      names: "backup, backups",
      keywords: "byzantine, pretends, primary",
      phrasings: """
        a backup pretends to be the primary
        a backup sends its own pre-prepare
        a follower claims that it is the leader
        a replica that is not the primary assigns sequence numbers
        """,
      related: """
        a backup multicasts a pre-prepare as if it came from the primary
        a backup acts as the leader and gives orders
        """),
    .wrongVotes: SearchWords(
      keywords: "byzantine, lies, digest, prepare, commit",
      phrasings: """
        a backup votes for a different digest
        a backup sends a prepare for the wrong request
        a faulty backup sends garbage
        a backup lies in its prepare or commit
        a malicious backup sends bad commits
        a backup has a wrong hash in its vote
        """,
      related: """
        the prepare of a backup carries a digest that does not match the pre-prepare
        a backup always votes for another request than the primary has proposed
        one backup is Byzantine and sends nonsense
        """),
    .repeatVotes: SearchWords(
      keywords: "byzantine, twice, double, floods",
      phrasings: """
        a replica votes twice
        a faulty backup sends its prepare three times to count as three votes
        one replica sends many commits to fill the quorum alone
        """,
      related: """
        a Byzantine backup spams everyone with messages
        a faulty backup sends several copies of its vote
        is the same replica counted many times
        """),
    .lieToClients: SearchWords(
      names: "to, false result",
      keywords: "byzantine, wrong reply, false reply, wrong result, false result",
      phrasings: """
        a replica sends a wrong result to the client
        one server gives a false answer
        can one liar fool the client
        a faulty replica replies at once with a made-up result
        """,
      related: """
        the client gets replies that do not match
        a backup follows the protocol but tells the client a value that it made up
        one replica returns an incorrect result in its reply
        the client gets one answer that differs from the others
        """),
    .askForView: SearchWords(
      keywords: "byzantine, spurious, spam, false, accuses, keeps demanding, endless",
      phrasings: """
        a backup keeps asking for a view change although the primary is fine
        can one faulty backup force a view change
        a malicious replica spams view-change messages
        a faulty replica asks to jump to a very high view
        a backup falsely accuses the leader to get it kicked out
        """,
      related: """
        a faulty replica sends view-changes for ever higher views
        a bad backup demands a new leader all the time without any reason
        one backup keeps complaining about an honest primary
        """),
    .hideProofs: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: """
        a backup leaves a prepared request out of its view-change message
        a replica hides what it has prepared during the view change
        a backup pretends in its view-change that it never prepared the request
        a faulty replica sends an empty view-change
        """),
    .inventProofs: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: """
        a replica lies in its view-change message about what it prepared
        a backup claims that a request was prepared when it was not
        a faulty replica puts a fake certificate into its view-change
        """,
      related: "a faulty backup shows a false proof that some request was prepared"),
    .inventCheckpoint: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: """
        a replica claims a stable checkpoint that does not exist
        a backup reports a fake checkpoint in its view-change
        """),
    .twoFaced: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a backup sends different view-change messages to different replicas"),
    .wrongCheckpoints: SearchWords(
      keywords: "byzantine, lies",
      phrasings: """
        a replica lies about its checkpoint digest
        a faulty replica sends a checkpoint with a wrong state hash
        """,
      related: """
        the checkpoints of the replicas do not match
        a replica announces an incorrect state digest at the checkpoint
        """),
    .bogusState: SearchWords(
      keywords: "byzantine, lies",
      phrasings: """
        a bad replica gives a fake snapshot to one that is catching up
        a replica lies during state transfer
        a recovering node downloads a wrong state from a faulty one
        """),
    .forgeSender: SearchWords(
      keywords: "byzantine, spoofs, pretends, signature, forge, identity, name",
      phrasings: """
        a replica pretends to be another replica
        a faulty backup forges prepares from the other backups
        an attacker tries to fake a signature
        someone sends votes under a false name
        """,
      related: """
        an outsider sends messages as if it were a replica
        a backup puts the name of the primary on its own messages
        a replica fakes a message from another replica
        """),
    .omitInNewView: SearchWords(
      keywords: "byzantine, lies, view change, drops, leaves, lie",
      phrasings: """
        the new primary leaves out a request that was already committed
        the new leader drops a prepared request from the new-view
        the new primary replaces a prepared request with a null request
        the new primary lies in its new-view message
        the next leader tries to rewrite history
        """,
      related: """
        the new primary computes the set O incorrectly
        the new primary forgets a prepared request on purpose
        the new primary cheats and reorders what was committed
        """),
    .twoNewViews: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "the new primary sends different new-view messages to different backups"),
    .thinNewView: SearchWords(
      names: "without",
      keywords: "byzantine, lies, view change",
      phrasings: """
        the new primary sends a new-view without enough view-changes
        a replica declares itself the new leader without the votes
        the new primary makes up a new-view too early
        """),
    .falseVotes: SearchWords(
      keywords: "byzantine",
      phrasings: "a follower acknowledges a request that it does not have"),
    .hideLog: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a replica hides entries of its log from the new leader"),
    .inventLog: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a replica reports a fake log to the new leader"),
    .replaceLog: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "the new leader rewrites the log"),
    .badMAC: SearchWords(
      keywords: "byzantine",
      phrasings: "a replica sends an authenticator that only some can verify"),
    .inventPrepared: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a replica falsely claims that it has prepared a request"),
    .inventPrePrepared: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a replica falsely claims that it has pre-prepared a request"),
    .privateViewChange: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "a replica shows its view-change only to the new primary"),
    .inventViewChanges: SearchWords(
      keywords: "byzantine, lies, view change",
      phrasings: "the new primary makes up the view-changes of others"),
    .byHand: SearchWords(
      names: "alters",
      keywords: "byzantine",
      phrasings: "I edit a message myself"),
  ]
}
