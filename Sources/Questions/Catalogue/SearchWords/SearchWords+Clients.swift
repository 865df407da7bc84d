/// The words for what clients do.
extension SearchWords {
  static let requestToBackup: SearchWords = SearchWords(
    keywords: "backup, follower, wrong replica",
    phrasings: """
      the client contacts the wrong server
      the client only talks to the backups and never to the primary
      """)

  static let muteClient: SearchWords = SearchWords(phrasings: "the client never sends its request")

  static let oldTimestamps: SearchWords = SearchWords(
    phrasings: """
      the client uses the same timestamp again
      the clock of the client goes backwards
      """)

  static let twoOperations: SearchWords = SearchWords(
    phrasings: """
      the client sends different requests to different replicas with the same timestamp
      a bad client tries to confuse the replicas
      """,
    related: "the client is malicious")

  static let hugeTimestamp: SearchWords = SearchWords(
    phrasings: """
      a client sends a timestamp far in the future
      the client uses the largest possible timestamp
      """)

  static let impatientClient: SearchWords = SearchWords(
    phrasings: """
      the client broadcasts its request to everyone at once
      the client retries every 100 ms
      """)

  static let unsignedRequest: SearchWords = SearchWords(
    phrasings: """
      a client sends a request with a bad signature
      the request is not signed
      someone without a key sends a request
      """)

  static let badClientMAC: SearchWords = SearchWords(
    phrasings: "the authenticator of a client is valid for the primary but not for the backups",
    related: "the MACs of a client are correct for some replicas and wrong for the rest")

  static let writeAsRead: SearchWords = SearchWords(
    phrasings: "a client marks a write as read-only")

  static let concurrentRequests: SearchWords = SearchWords(
    keywords: "two, concurrent, simultaneous, same time, race",
    phrasings: """
      both clients write the same key at once
      two requests arrive together, which one goes first
      two clients send conflicting operations concurrently
      """)
}
