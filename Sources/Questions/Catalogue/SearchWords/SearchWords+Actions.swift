/// The words for the entries that do what a key does.
extension SearchWords {
  static let traffic: SearchWords = SearchWords(
    keywords: "run, live, steady, workload",
    phrasings: """
      show the normal case with nothing going wrong
      the clients keep sending requests
      """)

  static let undo: SearchWords = SearchWords(keywords: "revert")

  static let retract: SearchWords = SearchWords(keywords: "undo, take back")

  static let startOver: SearchWords = SearchWords(keywords: "new-session, reset, fresh, again")

  static let repairAll: SearchWords = SearchWords(keywords: "fix all")
}
