/// Reduces a question about faults to the terms by which the menu's entries are ranked.
///
/// Unlike the terms of the course's search, these include negations and words of order.
package enum SentenceTerms {
  /// "T" is what remains of "n't".
  private static let negations: Set<String> = [
    "not", "no", "never", "cannot", "without", "nobody", "nothing", "none", "neither", "t",
  ]
  private static let wordsOfOrder: Set<String> = ["before", "after", "while", "but"]
  /// These words tell entries apart, as in "all replicas", "also faulty" and "why do we need".
  private static let otherKeptWords: Set<String> = ["all", "also", "why"]
  private static let ignoredWords: Set<String> = SearchTerms.ignoredWords
    .subtracting(negations.union(wordsOfOrder).union(otherKeptWords))
    .union(
      """
      didn aren wasn weren wouldn couldn hasn haven won suppose imagine please let say now \
      actual already anyway ever maybe somehow something thing things our your him
      """.split(separator: " ").map(String.init))

  /// The first word of each group stands for the others.
  private static let groups: [String] = [
    "primary boss chief master main",
    "crash fail halt down dead dying shutdown",
    "lie fib bluff deceive fool",
    "resume reconnect return",
    "wait await",
    "enough sufficient suffice",
    "same identical",
    "damage corrupt mangle",
    "pretend impersonate spoof masquerade",
    "deliberately purposely intentionally",
    "signature crypto cryptography",
    "lose lost loss drop dropped dropping discard miss vanish disappear",
    "slow slowly slower sluggish laggy latency congested straggler",
    "byzantine faulty compromised hacked rogue misbehave misbehaving",
    "attacker hacker adversary eavesdropper",
    "wrong false incorrect garbage bogus invalid",
    "ignore censor refuse starve",
    "restart recover wake rejoin",
    "different conflicting contradictory inconsistent",
    "hide hid hidden conceal",
    "skip skipped skipping omit omitted remove eliminate disable rid",
    "forge invent fabricate",
    "tamper modify modified garble alter",
    "duplicate repeat twice",
    "empty wiped erased blank",
    "isolate disconnect unreachable unplug unplugged",
    "partition split splitting",
    "link connection cable wire channel",
    "break broke broken sever",
    "message packet msg",
    "send sent",
    "tell told",
    "forget forgot forgotten",
    "choose chose chosen pick",
    "check verify verified validate",
    "trust believe",
    "need necessary bother purpose",
    "digest hash",
    "disk drive storage",
    "save persist flush",
    "huge enormous gigantic giant massive",
    "large big bigger larger",
    "small smaller tiny",
    "fewer less",
    "silent quiet mute unresponsive",
    "resend resent retransmit retransmitted retransmission retry",
    "forward relay",
    "collude collusion conspire cooperate accomplice",
    "spam spams spamming flood",
    "all every everyone everybody",
    "only alone single",
    "simultaneous simultaneously concurrent concurrently",
    "old older stale outdated",
    "stop stopped stopping",
    "behind lag lagging",
    "state snapshot",
    "request transaction operation command",
    "forever infinite indefinitely endless",
    "before earlier",
    "after later afterwards",
    "not no never cannot without nobody nothing none neither t",
    "six 6", "seven 7", "ten 10", "thirteen 13", "sixteen 16", "one 1",
  ]

  /// The term for each stem that has another one, here or in the course's search.
  private static let synonyms: [String: String] = {
    var synonyms = SearchTerms.synonyms
    for group in groups {
      let stems = group.split(separator: " ").map { SearchTerms.stem(String($0)) }
      let term = SearchTerms.synonyms[stems[0]] ?? stems[0]
      for stem in stems.dropFirst() { synonyms[stem] = term }
    }
    return synonyms
  }()

  package static func hasNegation(_ words: some Sequence<String>) -> Bool {
    words.contains(where: negations.contains)
  }

  static func stems(of words: [String]) -> [String] {
    // "For a while" gives a length, and no order.
    let plainWords = zip([""] + words, words).map { $0 == "a" && $1 == "while" ? "temporary" : $1 }
    return plainWords.filter { !ignoredWords.contains($0) }.map(SearchTerms.stem).map {
      synonyms[$0] ?? $0
    }
  }

  /// Returns the terms of the synonyms that begin with an incomplete word.
  static func synonyms(beginningWith start: String) -> Set<String> {
    Set(synonyms.filter { $0.key.hasPrefix(start) }.values)
  }
}
