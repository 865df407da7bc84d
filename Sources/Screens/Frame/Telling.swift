internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The lines that are always there: why the last thing happened, what happens next, what is waited for.
extension Scene {
  /// Why the last event did what it did.
  var why: String {
    if case .skipped(let command) = model.history.deed(after: model.history.step - 1) {
      return "`\(command.text)` was skipped: it no longer applies"
    }
    guard let last = model.history.recent.last, !last.isEmpty else {
      return model.history.step == 0
        ? hinting("nothing has happened yet; ", .begin)
        : "time passed"
    }
    return eventSentence(last, by: speaker)
  }

  /// A sentence with a hint, which names the user's own keys.
  private func hinting(_ text: String, _ hint: Hint) -> String {
    let whole = text + ascii(model.hint(hint))
    return model.isSpoken ? whole : model.keys.translated(whole)
  }

  /// What the next event will do, found out by letting it happen in a copy.
  var next: String {
    var command = Command.step
    switch model.history.nextDeed {
    case .wait: return "time passes"
    case .skipped(let command): return "`\(command.text)` is skipped: it no longer applies"
    case .command(let given): command = given
    case .steps: break
    case nil:
      if world.next == nil {
        let isInLesson = model.lesson.map { !$0.isOver } == true
        return hinting("nothing by itself: ", isInLesson ? .nextStop : .requestOrCommand)
      }
    }
    var future = world
    guard let happenings = try? future.perform(command) else { return "nothing" }
    var speaker = speaker
    speaker.digests = future.letters
    return "\(time(future.now)) s  " + eventSentence(happenings, by: speaker)
  }

  /// An event in one sentence or two: what it was, and the most important thing that follows.
  func eventSentence(_ happenings: [Happening], by speaker: Speaker) -> String {
    guard let first = happenings.first else { return "nothing" }
    // The happenings say what a command did.
    var cause = first
    if case .command = first.kind, happenings.count > 1 {
      cause = happenings[1]
    }
    var best: Happening?
    for happening in happenings where happening != cause {
      if weight(happening.kind.ofEither) > best.map({ weight($0.kind) }) ?? 0 { best = happening }
    }
    // A client has one request outstanding (§4.1); its next one has not happened yet.
    if case .command(.request(let client, let operation)) = cause.kind {
      return "\(client) will request \(operation.text) once its previous request is answered (4.1)"
    }
    var parts = [joining(happenings, cause, speaker) ?? speaker.sentence(cause)]
    if let best { parts.append(follow(best, cause, speaker)) }
    let sent = kindsSent(happenings.filter { $0 != cause })
    if !sent.isEmpty { parts.append("sends " + sent.joined(separator: ", ")) }
    return parts.joined(separator: "; ")
  }

  /// A VIEW-CHANGE that makes its recipient join: how many of others it holds, and, where its own is the last that
  /// it takes as the new primary, how many with its own (§4.5.2).
  ///
  /// What was counted when the message came is by then not what decides.
  private func joining(
    _ happenings: [Happening], _ cause: Happening, _ speaker: Speaker
  ) -> String? {
    guard case .receive(_, let message, let from, let to, _) = cause.kind else { return nil }
    func held(_ rule: Rule) -> Finding? {
      happenings.lazy.compactMap { happening -> Finding? in
        guard case .observed(to, .held(let finding)) = happening.kind else { return nil }
        return finding.rule == rule && finding.verdict == .accepted ? finding : nil
      }.first
    }
    guard let join = held(.join) else { return nil }
    let view = message.view.map { " \($0)" } ?? ""
    return "\(to) receives \(message.kind.rawValue)\(view) from \(from): "
      + speaker.joining(join, held(.newViewQuorum))
  }

  /// The consequence, without the tally when that has been said already.
  private func follow(_ happening: Happening, _ cause: Happening, _ speaker: Speaker) -> String {
    let sentence = speaker.sentence(happening)
    if case .observed(.replica(let replica), .phase(let phase, _, let n, let digest, let finding)) =
      happening.kind,
      case .receive(_, _, _, .replica(replica), let judged) = cause.kind,
      judged.verdict == .accepted || judged.rule == finding.rule || phase == .prePrepared
    {
      return "\(phase.word) \(n) \(speaker.name(of: digest)) at \(replica)"
    }
    return sentence
  }

  /// The kinds of the messages that leave, each once.
  private func kindsSent(_ happenings: [Happening]) -> [String] {
    happenings.reduce(into: []) { kinds, happening in
      guard case .send(_, let message, _, _, _) = happening.kind else { return }
      if !kinds.contains(message.kind.rawValue) { kinds.append(message.kind.rawValue) }
    }
  }

  /// How much a happening tells about what an event was good for.
  private func weight(_ kind: Happening.Kind) -> Int {
    switch kind {
    case .violation: 11
    case .observed(_, .accepted): 10
    case .observed(_, .view(_, let isActive, _)): isActive ? 9 : 8
    case .observed(_, .stable), .observed(_, .transferred): 7
    case .observed(_, .executed): 6
    case .observed(_, .phase): 5
    case .crash, .restart: 4
    case .observed(_, .held(let finding)): finding.rule == .timerOnRequest ? 1 : 3
    case .timerFired: 2
    default: 0
    }
  }
}
