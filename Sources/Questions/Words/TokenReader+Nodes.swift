internal import Language
internal import PBFT

/// Reads the words for nodes, such as "R1 and R2", "the primary" and "two of the backups".
extension TokenReader {
  private typealias Reference = NodePhrase.Reference

  static let namesOfClients: Set<String> = Set(ClientID.names + ["admin"])
  private static let nounsForReplica: Set<String> = Terms.set("replica node server machine")
  private static let nounsForPrimary: Set<String> = Terms.set("primary leader master coordinator")
  private static let nounsForBackup: Set<String> = Terms.set("backup follower secondary")
  private static let pronouns: Set<String> = Terms.set("it he she they him them")
  private static let possessives: Set<String> = Terms.set("its his her their")
  private static let ordinals: [String] = ["first", "second", "third", "fourth"]

  mutating func readNodes() -> Bool {
    if let token = readPronoun() ?? readGroupWord() ?? readNoun() {
      add(token)
      return true
    }
    return false
  }

  /// Reads a number as a further replica of a list, as in "replicas 1 and 2".
  mutating func continueList(with number: Int) -> Bool {
    guard tokens.count >= 2, ["and", ","].contains(tokens[tokens.count - 1].word),
      let earlier = tokens.dropLast().last, earlier.phrase != nil,
      earlier.typed.split(separator: " ").last.flatMap({ Int($0) }) != nil
    else { return false }
    add(take(1, naming: .replica(number), terms: ["r\(number)"]))
    return true
  }

  private mutating func take(_ count: Int, naming reference: Reference, terms: [String])
    -> QuestionToken
  {
    take(count, as: .nodes(NodePhrase(references: [reference])), terms: terms.map(Terms.term))
  }

  private mutating func readPronoun() -> QuestionToken? {
    let isPossessive = Self.possessives.contains(peek())
    guard isPossessive || Self.pronouns.contains(peek()) else { return nil }
    var token = take(1, naming: .pronoun, terms: ["it"])
    if isPossessive { token.phrase?.role = .owner }
    return token
  }

  private mutating func readGroupWord() -> QuestionToken? {
    let word = peek()
    let oneCount = peek(1) == "one" ? 1 : 0
    if word == "another", ["is", "goes", "crashes", "lies"].contains(peek(1 + oneCount)) {
      return take(1 + oneCount, naming: .someBackup, terms: ["backup"])
    }
    let isAllAsNoun = word == "all" && ["except", "have", "are", ""].contains(peek(1))
    guard
      isAllAsNoun
        || ["everyone", "everybody", "anyone", "anybody", "others", "rest"].contains(word)
    else { return nil }
    guard word != "rest" || leadIn.contains("the") else { return nil }
    let isElse = peek(1) == "else"
    let isRestOfNetwork = peek(1) == "of" && ["network", "cluster"].contains(peek(3))
    let reference: Reference = isElse || ["others", "rest"].contains(word) ? .others : .everyone
    var token = take(isRestOfNetwork ? 4 : isElse ? 2 : 1, naming: reference, terms: ["all"])
    _ = takeModifier(of: &token) { $0.word == "all" }
    return token
  }

  private mutating func readNoun() -> QuestionToken? {
    let word = peek()
    let singular = word.hasSuffix("s") ? String(word.dropLast()) : word
    if Self.namesOfClients.contains(word) { return take(1, naming: .client(word), terms: [word]) }
    if word == "client", Self.namesOfClients.contains(peek(1)) {
      return take(2, naming: .client(peek(1)), terms: ["client"])
    }
    let role: String
    switch singular {
    case _ where Self.nounsForPrimary.contains(word): role = "primary"
    case _ where Self.nounsForBackup.contains(singular): role = "backup"
    case _ where Self.nounsForReplica.contains(singular): role = "replica"
    case "client": role = "client"
    default: return nil
    }
    // "Backup node" and "the primary R0" have a second noun.
    let hasSecondNoun =
      role != "replica" && Self.nounsForReplica.contains { peek(1) == $0 || peek(1) == $0 + "s" }
    let count = hasSecondNoun ? 2 : 1
    if role != "client", let number = naturalNumber(peek(count)), !isUnit(peek(count + 1)) {
      var token = take(count + 1, naming: .replica(number), terms: [role])
      if role == "replica" { token.terms = ["r\(number)"] }
      if role == "primary", let word = takeModifier(of: &token, where: isWordOfSuccession) {
        token.terms.insert(word.terms[0], at: 0)
      }
      return token
    }
    let isPlural = peek(count - 1).hasSuffix("s")
    let token = take(count, naming: .primary, terms: [role])
    if role == "primary" { return primary(token) }
    return isPlural ? several(role, token) : one(role, token)
  }

  private func isUnit(_ word: String) -> Bool {
    QuestionToken.timeUnits[word] != nil || word == "%"
  }

  private func isWordOfSuccession(_ token: QuestionToken) -> Bool {
    ["new", "next"].contains(token.word)
  }

  private mutating func primary(_ noun: QuestionToken) -> QuestionToken {
    var token = noun
    _ = takeModifier(of: &token) { $0.word == "current" }
    if let word = takeModifier(of: &token, where: isWordOfSuccession) {
      token.phrase?.references = [word.word == "new" ? .newPrimary : .nextPrimary]
      token.terms.insert(word.terms[0], at: 0)
    }
    return token
  }

  private mutating func one(_ role: String, _ noun: QuestionToken) -> QuestionToken {
    var token = noun
    if takeModifier(of: &token, where: { ["every", "each"].contains($0.word) }) != nil {
      return all(role, token)
    }
    // "A second replica" is any other one, but "the second replica" is counted from the first.
    if role == "replica", tokens.last?.leadIn.last == "the",
      let ordinal = takeModifier(of: &token, where: { Self.ordinals.contains($0.word) })
    {
      let index = Self.ordinals.firstIndex(of: ordinal.word) ?? 0
      token.phrase = NodePhrase(references: [.replica(index)], isDoubtful: true)
      return token
    }
    if let count = tokens.last?.number, count > 1, peek() == "cluster" {
      return several(role, token)
    }
    _ = takeModifier(of: &token) { ["single", "second"].contains($0.word) }
    _ = takeModifier(of: &token) { $0.number == 1 || ["another", "some", "any"].contains($0.word) }
    let references: [String: Reference] = ["client": .someClient, "backup": .someBackup]
    token.phrase?.references = [references[role] ?? .someReplica]
    return token
  }

  private mutating func several(_ role: String, _ noun: QuestionToken) -> QuestionToken {
    var token = noun
    if peek() == "cluster" { token.typed += " " + rest.removeFirst().typed }
    let isOthers = takeModifier(of: &token) { ["other", "remaining"].contains($0.word) } != nil
    guard let counter = takeModifier(of: &token, where: { $0.number != nil }),
      var count = counter.number
    else {
      _ = takeModifier(of: &token) { ["all", "both", "any"].contains($0.word) }
      token = all(role, token)
      if isOthers, role != "client" { token.phrase?.references = [.others] }
      return token
    }
    var term = counter.terms[0]
    // In "two of the four replicas", the first number counts.
    if token.preposition == "of", let part = takeModifier(of: &token, where: { $0.number != nil }) {
      count = part.number ?? count
      term = part.terms[0]
    }
    guard count != 1 else { return one(role, token) }
    if takeModifier(of: &token, where: { $0.word == "all" }) != nil { return all(role, token) }
    token.phrase?.references = [role == "client" ? .countOfClients(count) : .countOfReplicas(count)]
    token.terms.insert(term, at: 0)
    return token
  }

  private func all(_ role: String, _ noun: QuestionToken) -> QuestionToken {
    var token = noun
    let references: [String: Reference] = ["client": .clients, "backup": .backups]
    token.phrase?.references = [references[role] ?? .replicas]
    token.terms.insert("all", at: 0)
    return token
  }

  /// Moves a word before a noun into the noun's token; one adjective may stand between them.
  private mutating func takeModifier(
    of noun: inout QuestionToken, where isModifier: (QuestionToken) -> Bool
  )
    -> QuestionToken?
  {
    guard let last = tokens.last, noun.preposition == nil || noun.preposition == "of" else {
      return nil
    }
    let isAdjective = last.value == nil && noun.leadIn.isEmpty && !last.word.hasSuffix("s")
    let distance = isModifier(last) ? 1 : 2
    guard distance == 1 || isAdjective && tokens.count >= 2 && isModifier(tokens[tokens.count - 2])
    else { return nil }
    let modifier = tokens.remove(at: tokens.count - distance)
    noun.typed = modifier.typed + " " + noun.typed
    noun.leadIn = modifier.leadIn
    return modifier
  }

  /// Gives a token its role, and adds it to a list or a link that the last token begins.
  private mutating func add(_ noun: QuestionToken) {
    var token = noun
    guard var phrase = token.phrase else { return }
    if peek() == "'s" {
      rest.removeFirst()
      phrase.role = .owner
    }
    if let role = role(of: token) { phrase.role = role }
    if tokens.last?.word == "<>", let first = tokens.dropLast().last?.phrase {
      tokens.removeLast()
      let ends = NodePhrase(references: first.references + phrase.references, role: .between)
      return joinWithEarlier(token, as: .nodes(ends))
    }
    if ![.between, .against, .except].contains(phrase.role),
      var list = listToContinue(with: token)
    {
      // "One backup, R3" names one replica.
      let isApposition =
        tokens.last?.word == "," && [[.someBackup], [.someReplica]].contains(list.references)
      list.references = (isApposition ? [] : list.references) + phrase.references
      if phrase.role == .owner, list.role == .plain { list.role = .owner }
      return joinWithEarlier(token, as: .nodes(list))
    }
    if token.leadIn.first == "to", tokens.last?.phrase?.role == .plain {
      tokens[tokens.count - 1].phrase?.role = .from
    }
    token.phrase = phrase
    tokens.append(token)
  }

  private mutating func role(of token: QuestionToken) -> NodePhrase.Role? {
    let rolesByWord: [String: NodePhrase.Role] = [
      "between": .between, "against": .against, "except": .except,
    ]
    if let role = tokens.last.flatMap({ rolesByWord[$0.word] }) {
      tokens.removeLast()
      return role
    }
    var preposition = token.preposition
    // In "to a faulty backup" and "to only R1", the preposition stands before another word.
    if preposition == nil, let last = tokens.last, last.value == nil {
      let isAdjective = token.leadIn.isEmpty && ["a", "an", "the"].contains(last.leadIn.last)
      if isAdjective || last.means("only") { preposition = last.preposition }
    }
    return switch preposition {
    case "from": .from
    case "to": .to
    case "by": .by
    case "with": .with
    case "among": .between
    case "of", "on", "at", "for": .owner
    default: nil
    }
  }

  /// Returns the list of nodes that a token continues; nil if it begins another list or a clause.
  private func listToContinue(with token: QuestionToken) -> NodePhrase? {
    let hasOnlyArticle = token.leadIn.allSatisfy(["the", "a", "an"].contains)
    guard hasOnlyArticle, !token.isPronoun, let last = tokens.last else { return nil }
    let isName = token.leadIn.isEmpty && token.typed.last?.isNumber == true
    if let list = last.phrase {
      let isClientName = token.leadIn.isEmpty && Self.namesOfClients.contains(token.word)
      return (isName || isClientName) && list.role != .owner && !last.isPronoun ? list : nil
    }
    guard endsWithListWord || last.word == ",", last.value == .conjunction(isSequence: false),
      let list = tokens.dropLast().last?.phrase, list.role != .owner
    else { return nil }
    if list.isCount { return nil }
    if list.role == .between { return list.references.count == 1 ? list : nil }
    // "R0, R1 and R2, R3" are two groups.
    let beginsGroup = list.references.count > 1 && [",", "replica"].contains(peek())
    if last.word == "and", beginsGroup, peek(peek() == "," ? 1 : 0) == "replica" { return nil }
    // In "lose commits to R1 and R2 crashes", the verb in the singular shows a new clause.
    let isSubjectList = tokens.dropLast(2).last?.isConjunction ?? true
    let isVerbNext = peek().hasSuffix("s") && !["as", "vs", "versus"].contains(peek())
    return isSubjectList || !(isVerbNext || peek() == "can") ? list : nil
  }
}
