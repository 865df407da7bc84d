internal import Language
package import PBFT
package import Simulation

/// Reads a moment in plain English, with the wordings of `Phrasing.moments`.
extension FaultMoment {
  /// Reads a clause that `QuestionText` has prepared; nil unless every word is accounted for.
  ///
  /// `subject` is the replica that "it" and "its" refer to.
  package init?(_ clause: String, about subject: ReplicaID?, in world: World) {
    guard let terms = Term.split(line: clause) else { return nil }
    let context = PromptContext(world)
    let matcher = PatternMatcher(line: clause, terms: terms, context: context)
    guard case (.commands(let template), let slots)? = matcher.firstMatch(of: .moments) else {
      return nil
    }
    let lines = context.expand(template, slots).map { $0.split(separator: " ").map(String.init) }
    let reading = MomentReading(subject: subject, vocabulary: context.vocabulary, world: world)
    guard let event = reading.event(lines[0]) else { return nil }
    let topicWords = lines.dropFirst().first { !$0.isEmpty }
    let topic = topicWords.flatMap(reading.topic)
    if topicWords != nil, topic == nil { return nil }
    self.init(event, about: topic)
  }
}

/// Turns the lines of a template in `Phrasing.moments` into values.
private struct MomentReading {
  let subject: ReplicaID?
  let vocabulary: Vocabulary
  let world: World

  func event(_ words: [String]) -> FaultMoment.Event? {
    if words[0] == "result" { return .result }
    if words[0] == "resent" { return .requestResent }
    if words[0] == "passed" {
      return TimeLiteral.microseconds(words[1]).map { .timePassed(Duration(microseconds: $0)) }
    }
    guard let replicas = replicas(words[1]) else { return nil }
    if words[0] == "reached" {
      return Milestone.allCases.first { $0.name == words[2] }.map { .reached($0, by: replicas) }
    }
    if case .only = replicas { return nil }
    switch words[0] {
    case "entered": return .enteredView(replicas)
    case "stable": return .stableCheckpoint(at: replicas)
    case "timeout": return sending(world.settings.protocol.viewChangeKinds[0], by: replicas)
    default: return Message.Kind(rawValue: words[2]).flatMap { sending($0, by: replicas) }
    }
  }

  func topic(_ words: [String]) -> FaultMoment.Topic? {
    switch words[0] {
    case "sequence": Int(words[1]).flatMap { $0 > 0 ? .sequence(SequenceNumber($0)) : nil }
    case "letter": DigestShortNames.index(of: words[1]).map(FaultMoment.Topic.letter)
    case "view": Int(words[1]).map { .view(View($0, in: world.members.epoch)) }
    default: vocabulary.clients.first { $0.description == words[1] }.map(FaultMoment.Topic.client)
    }
  }

  private func replicas(_ word: String) -> FaultMoment.Replicas? {
    switch word {
    case "any": return .any
    case "all": return .all
    default:
      let parts = word.split(separator: ":")
      let name = parts[parts.count - 1]
      let id = name == "it" ? subject : vocabulary.replicas.first { $0.description == name }
      return id.map { parts[0] == "only" ? .only($0) : .one($0) }
    }
  }

  /// Returns nil for a message that marks no point in a request, a view change or a checkpoint.
  private func sending(_ kind: Message.Kind, by senders: FaultMoment.Replicas) -> FaultMoment.Event?
  {
    let name = world.settings.protocol
    // A replica replies when it executes the request (§4.2).
    if kind == .reply { return .reached(.executed, by: senders) }
    guard [.propose, .vote, .elect].contains(kind.role(in: name)) else { return nil }
    guard senders == .all else { return .sent(kind, by: senders.named) }
    // In Multi-Paxos, one replica's timeout starts the ballot.
    if kind == name.viewChangeKinds[0] {
      return name.hasBallots ? .sent(kind, by: nil) : .backupsAskedForView
    }
    // A replica sends its COMMIT when it has prepared, and its PREPARE when it has pre-prepared (§4.2).
    guard name == .pbft, kind == .prepare || kind == .commit else { return nil }
    return .reached(kind == .commit ? .prepared : .prePrepared, by: .all)
  }
}
