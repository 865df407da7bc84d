internal import Simulation

/// The words for what a Byzantine replica does.
extension SearchWords {
  static let deceiveOne: SearchWords = SearchWords(
    phrasings: """
      the primary sends a different request to just one backup
      the leader lies to only one replica
      """)

  static let twin: SearchWords = SearchWords(
    keywords: "stolen, steals, leaked, private key",
    phrasings: """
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
      keywords: "tampers, alters, forge",
      phrasings: """
        the digest in the pre-prepare does not match the request
        the primary sends a wrong hash
        """),
    .secondProposal: SearchWords(
      keywords: "same",
      phrasings: "the primary uses an old sequence number again"),
    .repeatRequest: SearchWords(
      keywords: "same, two, sequence numbers",
      phrasings: """
        the primary gives one request two sequence numbers
        the leader orders the same request twice
        can a malicious primary get a payment executed twice
        """),
    .inventRequest: SearchWords(
      keywords: "tampers, alters, forge",
      phrasings: """
        the leader proposes an operation that nobody asked for
        the primary orders a request which the client never sent
        the leader inserts its own transactions
        """),
    .skipNumber: SearchWords(
      keywords: "gap, hole, null",
      phrasings: "the leader jumps over a number"),
    .beyondWindow: SearchWords(
      keywords: "huge sequence number, exhausts",
      phrasings: """
        the leader assigns a number like one million
        the primary tries to use up the sequence numbers
        the pre-prepare is outside the watermarks
        the primary jumps far ahead of the window
        the primary picks a huge sequence number
        """),
    .censor: SearchWords(
      keywords: "ignores, starves, request",
      phrasings: """
        the primary drops my request on purpose
        the primary never orders the requests of alice
        """),
    .slow: SearchWords(
      keywords: "just under the timeout",
      phrasings: """
        the primary is slow on purpose but just fast enough that nobody times out
        a malicious leader delays every request as long as it can
        the primary waits until just before the timeout
        there is a performance attack by the primary
        """),
    .wrongView: SearchWords(phrasings: "the primary sends messages for an old or a future view"),
    .withhold: SearchWords(
      keywords: "selective, some",
      phrasings: """
        the primary leaves one backup out
        the primary keeps one backup in the dark
        a replica does not send commits
        a replica sends no commits
        the primary leaves out the pre-prepare to one backup
        """,
      related: """
        a faulty replica sends prepares but never commits
        a backup votes prepare but never sends its commit
        """),
    .usurp: SearchWords(
      keywords: "pretends, primary",
      phrasings: """
        a backup pretends to be the primary
        a backup sends its own pre-prepare
        a follower claims that it is the leader
        a replica that is not the primary assigns sequence numbers
        """),
    .wrongVotes: SearchWords(
      keywords: "lies, digest, prepare, commit",
      phrasings: """
        a faulty backup sends garbage
        a backup sends a wrong digest
        a backup sends wrong prepares
        a backup sends wrong commits
        """,
      related: "the prepare of a backup carries a digest that does not match the pre-prepare"),
    .repeatVotes: SearchWords(
      keywords: "twice, double, floods",
      phrasings: "one replica sends many commits to fill the quorum alone"),
    .lieToClients: SearchWords(
      keywords: "wrong reply, false reply, wrong result, false result",
      phrasings: """
        one server gives a false answer
        can one liar fool the client
        a faulty replica replies at once with a made-up result
        a replica sends a wrong result
        """),
    .askForView: SearchWords(
      keywords: "spurious, spam, false, accuses, keeps demanding, endless",
      phrasings: """
        can one faulty backup force a view change
        a backup falsely accuses the leader to get it kicked out
        a replica keeps sending view-changes
        a replica asks for a view change for no reason
        a replica keeps triggering view changes
        """),
    .hideProofs: SearchWords(
      phrasings: """
        a backup leaves a prepared request out of its view-change message
        a faulty replica sends an empty view-change
        """),
    .inventProofs: SearchWords(
      phrasings: """
        a replica sends a fake view-change
        a replica lies in its view-change
        """),
    .inventCheckpoint: SearchWords(
      phrasings: "a replica claims a stable checkpoint that does not exist"),
    .wrongCheckpoints: SearchWords(
      keywords: "lies",
      phrasings: "a replica sends a fake checkpoint"),
    .bogusState: SearchWords(
      keywords: "lies",
      phrasings: "a replica lies during state transfer"),
    .forgeSender: SearchWords(
      keywords: "spoofs, pretends, signature, forge, identity, name, prepare, commit",
      phrasings: """
        a faulty backup forges prepares from the other backups
        an attacker tries to fake a signature
        someone sends votes under a false name
        a replica forges messages from another replica
        """,
      related: """
        an outsider sends messages as if it were a replica
        a backup puts the name of the primary on its own messages
        """),
    .omitInNewView: SearchWords(
      keywords: "drops, leaves",
      phrasings: """
        the new primary replaces a prepared request with a null request
        the new primary lies in its new-view message
        the next leader tries to rewrite history
        the new primary sends a wrong new-view
        """),
    .thinNewView: SearchWords(
      phrasings: """
        the new primary sends a new-view without enough view-changes
        a replica declares itself the new leader without the votes
        the new primary makes up a new-view too early
        """),
    .falseVotes: SearchWords(phrasings: "a follower acknowledges a request that it does not have"),
    .hideLog: SearchWords(phrasings: "a replica hides entries of its log from the new leader"),
    .inventLog: SearchWords(phrasings: "a replica reports a fake log to the new leader"),
    .replaceLog: SearchWords(phrasings: "the new leader rewrites the log"),
    .badMAC: SearchWords(phrasings: "a replica sends an authenticator that only some can verify"),
    .inventPrepared: SearchWords(
      phrasings: "a replica falsely claims that it has prepared a request"),
    .inventPrePrepared: SearchWords(
      phrasings: "a replica falsely claims that it has pre-prepared a request"),
    .privateViewChange: SearchWords(
      phrasings: "a replica shows its view-change only to the new primary"),
    .inventViewChanges: SearchWords(
      phrasings: "the new primary makes up the view-changes of others"),
    .byHand: SearchWords(phrasings: "I edit a message myself"),
  ]
}
