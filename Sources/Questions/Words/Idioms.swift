/// Replaces groups of words that mean one thing with the usual word for it.
enum Idioms {
  /// The usual words, and the idioms for them, with commas between those.
  private static let idiomsByMeaning: KeyValuePairs<String, String> = [
    "when": "as soon as, the moment",
    "during": "in the middle of, halfway through, midway through, partway through, mid",
    "before": "prior to",
    "just before": "right before, immediately before",
    "at": "right at",
    "after": "just after, right after, immediately after",
    "simultaneously": "at the same time, at the same moment, at exactly the same moment, at once",
    "and": "at the same time as, as well as, on top of that",
    "then": "followed by, after that",
    "now": """
    right now, right away, straight away, from the start, at the start, from the beginning, \
    at the beginning, from the very start, from the very beginning, from now on, suddenly
    """,
    "forever":
      "for good, for ever, permanently, the whole time, and stays down, and never comes back",
    "temporarily":
      "for a while, for a bit, for a moment, for some time, for a few seconds, briefly",
    "repeatedly": "over and over, again and again, all the time",
    "not": "no longer, fails to, refuses to, refuse to, unable to",
    "instead": "rather than",
    "only one": "just one",
    "only two": "just two",
    "only replica": "just replica",
    "only to": "just to",
    "with": "run with, running with",
    "replicas": "of them",
    "all replicas": "all correct replicas",
    "deliberately": "on purpose",
    "mutually": "each other, one another, both directions, both ways",
    "isolated": "cut off",
    "resumes": """
    comes back up, comes back online, comes back, come back, coming back, bring it back, wakes up, \
    brought back
    """,
    "crashes": """
    shut down, shuts down, switched off, powered off, loses power, take down, stops working
    """,
    "slow": "slow down, slows down, slowed down",
    "timeout": "time out, times out, timed out, timing out",
    "omit": "leave out, leaves out, left out, get rid of, turn off, switch off, turned off",
    "impersonates": "pretends to be, pretend to be, pretending to be",
    "arrive": "show up, shows up",
    "invents": "makes up, make up, made up",
    "random": "at random, randomly",
    "random lost": "start getting lost, starts getting lost",
    "0.5 s": "half a second",
    "33 %": "a third of, one third of",
    "25 %": "a quarter of",
    "seq": "sequence number, seq number, slot",
    "seqs": "sequence numbers",
    "all except": "all but, everyone but, everybody but, everyone except, all replicas except",
  ]

  /// The idioms for each first word, the longest first.
  private static let idiomsByFirstWord: [String: [(idiom: [String], meaning: [String])]] = {
    func words(_ text: some StringProtocol) -> [String] {
      text.split(separator: " ").map { String($0) }
    }
    let all = idiomsByMeaning.flatMap { meaning, idioms in
      idioms.split(separator: ",").map { (idiom: words($0), meaning: words(meaning)) }
    }
    return Dictionary(grouping: all.sorted { $0.idiom.count > $1.idiom.count }) { $0.idiom[0] }
  }()

  static func replaced(in words: [Word]) -> [Word] {
    var result: [Word] = []
    var rest = words[...]
    while let word = rest.first {
      let texts = rest.lazy.map(\.text)
      if let found = idiomsByFirstWord[word.text]?.first(where: { texts.starts(with: $0.idiom) }) {
        let typed = rest.prefix(found.idiom.count).map(\.typed).joined(separator: " ")
        result += found.meaning.enumerated().map { Word($1, typed: $0 == 0 ? typed : "") }
        rest = rest.dropFirst(found.idiom.count)
        continue
      }
      rest = rest.dropFirst()
      guard rest.first?.text.hasSuffix("ing") ?? false else {
        result.append(word)
        continue
      }
      // "Stops sending" is a negation, and every fault starts.
      if ["stop", "stops"].contains(word.text) {
        result.append(Word("not", typed: word.typed))
      } else if !["start", "starts", "begins"].contains(word.text) {
        result.append(word)
      }
    }
    return result
  }
}
