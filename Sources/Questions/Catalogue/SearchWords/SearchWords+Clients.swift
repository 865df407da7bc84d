internal import PromptLanguage

/// The words for what clients do.
extension SearchWords {
  static let requestToBackup: SearchWords = SearchWords(
    keywords: "backup, follower, wrong replica",
    phrasings: """
      the client sends its request to a backup instead of the primary
      the client contacts the wrong server
      the client only talks to the backups and never to the primary
      """,
    related: """
      the client does not know who the primary is
      by mistake the client gives its request to a replica that is not the primary
      the client still thinks that the old primary is in charge
      """)

  static let muteClient: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: "the client never sends its request")

  static let slowClient: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: "the client has a slow connection")

  static let oldTimestamps: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: """
      the client uses the same timestamp again
      a client sends a request with an older timestamp than its last one
      the clock of the client goes backwards
      """)

  static let twoOperations: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: """
      the client sends different requests to different replicas with the same timestamp
      a bad client tries to confuse the replicas
      """,
    related: """
      the client is malicious
      a client tries to spend the same money twice
      a faulty client tells half of the replicas one thing and the other half something else under one timestamp
      a client issues two distinct operations with one timestamp
      """)

  static let hugeTimestamp: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: """
      a client sends a timestamp far in the future
      the client uses the largest possible timestamp
      """)

  static let impatientClient: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: """
      a client floods the system with requests
      the client is impatient and retries all the time
      a client spams the replicas in a denial-of-service attack
      the client broadcasts its request to everyone at once
      """,
    related: """
      a bad client sends very many requests without waiting
      a client hammers the primary with thousands of requests
      """)

  static let unsignedRequest: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: """
      a client sends a request with a bad signature
      the request is not signed
      someone without a key sends a request
      """,
    related: """
      a client pretends to be another client
      the signature of the client is invalid
      an unauthorised client sends a request
      """)

  static let badClientMAC: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: "the authenticator of a client is valid for the primary but not for the backups",
    related: "the MACs of a client are correct for some replicas and wrong for the rest")

  static let writeAsRead: SearchWords = SearchWords(
    keywords: "byzantine, faulty",
    phrasings: "a client marks a write as read-only")

  static let concurrentRequests: SearchWords = SearchWords(
    names: "two",
    keywords: "two, concurrent, simultaneous, same time, race",
    phrasings: """
      two clients send their requests at exactly the same moment
      both clients write the same key at once
      two requests arrive together, which one goes first
      two clients send conflicting operations concurrently
      """,
    related: "two clients want to write the same variable at the same instant, who wins")
}
