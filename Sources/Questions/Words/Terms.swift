/// Reduces the words of a question to terms, which are equal for words of one meaning.
enum Terms {
  /// The words without meaning.
  ///
  /// No word of time, order, negation or amount belongs here.
  static let meaningless: Set<String> = set(
    """
    the a an is are was were be been being am becomes become became becoming turns goes go going \
    went gone stays stay remains has have had do does did can could will would should of to in \
    into on at for from by with as about among that this these those there which who what happen \
    happens suppose imagine assume say let us we i me my our please make makes try use uses \
    using set simulate actually simply even so how like um somebody someone curious wonder
    """)

  /// The terms that a sentence may leave out of an entry's wording.
  static let weak: Set<String> = terms("and message send replica one all up work")

  /// The terms that a sentence must have if an entry's wording has them.
  static let decisive: Set<String> = pivots.union(qualifiers).union(
    terms(
      """
      crash restart resume heal lose slow hold duplicate resend break isolate partition silent \
      byzantine lie forge hide skip ignore wrong different same mutually
      """))

  /// The words of time, order and amount, apart from the pivots.
  static let qualifiers: Set<String> = terms(
    "only two three half more fewer first later again too very new next old")

  /// The terms for which it matters what stands before them and what after.
  static let pivots: Set<String> = terms("not before after during until but than instead except")

  /// The terms that some field takes, so that its entry need not have them.
  static let fieldWords: Set<String> = terms(
    """
    traffic everything anything change shrink reduce lower shorten increase raise extend instead \
    first next now forever both simultaneously message once all any some random single mutually \
    outgoing incoming extra additional add times probability rate way direction only
    """)

  /// Most replicas are backups, so a wording may call them either.
  static let wordsForBackup: Set<String> = ["backup", "replica"]

  /// The first word of each group stands for the others.
  private static let groups: [String] = [
    "crash die dies died dead dying kill fail failure halt down offline shutdown hang freeze",
    "byzantine malicious maliciously evil traitor dishonest faulty compromised hacked rogue",
    "lie lies lied lying liar cheat deceive fool",
    "correct honest",
    "restart reboot",
    "resume recover return reconnect rejoin",
    "heal repair fix fixed restore",
    "slow slowly slower sluggish laggy lag lagging latency congested straggler delay late",
    "lose lost loss drop dropped dropping discard miss vanish disappear block",
    "break broke broken cut sever",
    "isolate disconnect unreachable unplug unplugged separate",
    "partition split splitting divide",
    "link connection connectivity cable wire channel",
    "message packet msg",
    "send sent submit broadcast multicast",
    "receive hear heard see",
    "reach contact",
    "talk communicate",
    "reply response answer result",
    "request transaction operation command",
    "silent silence quiet mute unresponsive",
    "duplicate repeat repeating twice",
    "resend resent retransmit retransmitted retransmission retry",
    "forward relay",
    "wrong false incorrect garbage bogus invalid bad",
    "different conflicting contradictory inconsistent",
    "same identical",
    "forge invent fabricate fake forgery",
    "pretend impersonate spoof masquerade",
    "tamper modify modified garble alter",
    "damage corrupt mangle",
    "ignore censor refuse starve",
    "hide hid hidden conceal",
    "withhold withheld",
    "hold held",
    "skip skipped skipping omit omitted remove eliminate disable",
    "collude collusion conspire cooperate accomplice",
    "spam spamming flood",
    "attacker hacker adversary eavesdropper",
    "deliberately purposely intentionally",
    "empty wipe wiped erase erased blank",
    "forget forgot forgotten",
    "tell told",
    "choose chose chosen pick",
    "check verify verified validate",
    "trust believe",
    "need necessary bother purpose require",
    "wait await",
    "enough sufficient suffice",
    "tolerate tolerance survive",
    "timeout timer",
    "expire fire",
    "signature sign crypto cryptography",
    "certificate cert",
    "digest hash",
    "disk drive storage",
    "state snapshot",
    "save persist flush",
    "phase round",
    "seq sequence",
    "commit committed committing",
    "stop stopped stopping",
    "vr viewstamped",
    "nondeterministic nondeterminism deterministic determinism",
    "huge enormous gigantic giant massive",
    "large big bigger larger",
    "small smaller tiny",
    "fewer less",
    "very really extremely",
    "old older stale outdated",
    "all every each everyone everybody everywhere whole entire completely totally altogether",
    "only alone single",
    "too also",
    "simultaneously simultaneous concurrent concurrently",
    "forever infinite indefinitely endless always",
    "now immediately already",
    "before earlier",
    "later afterwards",
    "not no never without nobody nothing none neither",
  ]

  /// The words in the groups, by which the start of a word can be completed.
  static let synonyms: [String] = groups.flatMap { $0.split(separator: " ").map(String.init) }

  private static let termsByStem: [String: String] = Dictionary(
    groups.flatMap { group in
      let stems = group.split(separator: " ").map { stem(String($0)) }
      return stems.map { ($0, stems[0]) }
    }, uniquingKeysWith: { first, _ in first })

  /// Spares the usual words the search for their stem.
  private static let termsByWord: [String: String] = Dictionary(
    synonyms.compactMap { word in termsByStem[stem(word)].map { (word, $0) } },
    uniquingKeysWith: { first, _ in first })

  static func term(for word: String) -> String {
    if let term = termsByWord[word] { return term }
    let stem = stem(word)
    return termsByStem[stem] ?? stem
  }

  /// "Delayed" loses two endings, and "delay" one.
  private static func stem(_ word: String) -> String { SearchTerms.stem(SearchTerms.stem(word)) }

  /// Returns the terms of words that have spaces between them.
  static func terms(_ words: String) -> Set<String> { Set(set(words).map(term)) }

  static func set(_ words: String) -> Set<String> {
    Set(words.split(separator: " ").map(String.init))
  }
}
