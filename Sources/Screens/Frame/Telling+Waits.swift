internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Why nothing goes on, and what will end it.
extension Scene {
  /// Why nothing goes on, in as many words as there is room for: each chain of reasons with the links that
  /// are not as they should be; its first link with what ends it; that of the first request alone.
  ///
  /// What helps is never cut off from what it is for, and what comes by itself goes before it: a crashed
  /// primary need not be restarted where a timer runs.
  var waits: [String] {
    guard world.supports(.inspection) else {
      let waiting = world.clients.compactMap(\.outstanding).map { "\($0) has no answer yet" }
      return [waiting.isEmpty ? "no client waits for an answer" : waiting.joined(separator: "; ")]
    }
    let waiting = world.progress()
    let faults = net.sentences
    guard let first = waiting.first else {
      return [(["no client waits for an answer"] + faults).joined(separator: "; ")]
    }
    func all(_ told: (Waiting) -> String) -> String {
      waiting.map { "\($0.request): \(told($0))" }.joined(separator: "; ")
    }
    let more = waiting.dropFirst()
    let others =
      more.isEmpty
      ? "" : more.count == 1 ? "; \(waiting[1].request) waits too" : "; \(more.count) more wait"
    func alone(_ told: (Waiting) -> String) -> String {
      "\(first.request): \(told(first))" + others
    }
    return [
      ([all(chain)] + faults).joined(separator: "; "),
      all { gist($0, shortness: 0) }, all { gist($0, shortness: 1) },
      all { gist($0, shortness: 2) }, alone { gist($0, shortness: 1) },
      alone { gist($0, shortness: 2) }, alone { head($0, isShort: true) },
      "\(first.request): \(head(first, isShort: true))",
    ]
  }

  /// The whole chain, and before it what is known of the request by second copies.
  private func chain(_ waiting: Waiting) -> String {
    let copies = world.secondCopies(with: waiting.request).map(speaker.sentence)
    return (copies + [speaker.sentence(waiting.reason)]).joined(separator: "; ")
  }

  /// The second copy of the replica of which a chain says first that it has not received the request, or has not
  /// proposed it: that one has.
  private func secondCopy(in waiting: Waiting) -> SecondCopy? {
    world.secondCopies(with: waiting.request).first { copy in
      switch waiting.reason.fact {
      case .requestMissing(_, copy.replica, _), .notProposed(copy.replica, _, _): true
      default: false
      }
    }
  }

  /// The first link of a chain, with what comes next by itself; without that, with what helps.
  private func gist(_ waiting: Waiting, shortness: Int) -> String {
    let copy = secondCopy(in: waiting)
    guard let coming = copy?.coming ?? coming(waiting.reason)?.fact else {
      return copy.map(speaker.sentence) ?? speaker.head(waiting.reason)
    }
    let head = self.head(waiting, isShort: shortness > 0)
    return head + "; " + comingLabel(coming, isShort: shortness > 1)
  }

  /// The first link of a chain; shorter, it leaves out which view a primary is primary of.
  private func head(_ waiting: Waiting, isShort: Bool) -> String {
    if let copy = secondCopy(in: waiting) { return speaker.sentence(copy) }
    let reason = waiting.reason
    return isShort ? speaker.brief(reason.fact) : speaker.head(reason, withRemedy: false)
  }

  /// What is to come first of all that a chain waits for: a message on its way, or a timer.
  private func coming(_ reason: Reason) -> (due: Instant, fact: Reason.Fact)? {
    let own = reason.fact.due.map { (due: $0, fact: reason.fact) }
    return reason.causes.reduce(own) { first, cause in
      guard let found = coming(cause) else { return first }
      return first.map { $0.due <= found.due } == true ? first : found
    }
  }

  private func comingLabel(_ coming: Reason.Fact, isShort: Bool) -> String {
    let due = "\(coming.due.map(time) ?? "") s"
    switch coming {
    case .timer(let owner, let name, _):
      let timer = isShort && name == .viewChange ? "timer" : "\(name.word) timer"
      return "\(owner)'s \(timer)" + (isShort ? ": \(due)" : " fires at \(due)")
    case .message(let kind, _, _, .copy(_, let id)):
      guard let (from, to) = inFlight.first(where: { $0.id == id })?.link.ends else { return "" }
      let way = "\(from)\(text(glyphs.arrowRight))\(to)"
      return isShort ? "\(kind.short) \(way): \(due)" : "\(kind.rawValue) \(way) arrives at \(due)"
    default: return "next: \(due)"
    }
  }
}
