internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// How the parts of a rung look, and what they say.
extension Scene {
  func style(_ diagramRow: SequenceDiagramRow) -> Style {
    switch diagramRow.content {
    case .message(let message), .repeated(let message, _): style(message)
    case .folded: Style(Role(.status))
    case .event(.timerFired(_, let name)): name == .viewChange ? .fault : .quiet
    case .event(.restart): Style(.notice)
    case .event(.observed(_, .view)): Style(.viewChange, .bold)
    case .event(.observed(_, .accepted)): Style(.done)
    case .event(.fault(.restartEmpty)), .event(.fault(.heal)), .event(.fault(.honest)):
      Style(.notice)
    case .event: .fault
    }
  }

  /// What a rung says, the longest first.
  func labels(_ diagramRow: SequenceDiagramRow) -> [String] {
    switch diagramRow.content {
    case .message(let message): return labels(message)
    case .repeated(let message, let other):
      return labels(message).flatMap { ["\($0) (#\(other) again)", "\($0) again"] }.sorted {
        $0.columns > $1.columns
      }
    case .event(let kind): return labels(kind, diagramRow.from)
    case .folded(let fold): return fold.texts
    }
  }

  private func labels(_ message: Message) -> [String] {
    let short = "\(message.kind.short) \(subject(message))"
    var labels = [formatter.short(message)]
    let known = world.settings.protocol
    if message.kind.isFalseFriend(in: known) {
      labels.insert("\(labels[0]) (\(message.kind.role(in: known).rawValue))", at: 0)
    }
    switch message {
    case .prePrepare, .prepare, .commit:
      // The view before the rest, where not all has room.
      let view = message.view.map { "\($0) " } ?? ""
      if let n = message.sequence, let digest = message.requestDigest {
        labels.append("\(message.kind.rawValue) \(view)\(n.number):\(letter(digest))")
      }
      labels.append("\(message.kind.short) \(view)\(subject(message))")
    default: labels.append("\(message.kind.rawValue) \(subject(message))")
    }
    return labels + [short]
  }

  private func labels(_ kind: TraceEvent.Kind, _ from: Principal?) -> [String] {
    let name = from?.description ?? ""
    switch kind {
    case .crash: return ["\(name) crashes"]
    case .restart: return ["\(name) restarts"]
    case .fault(.restartEmpty): return ["\(name) restarts with an empty disk", "\(name) restarts"]
    case .fault(let command): return [command.text]
    case .timerFired(_, let timer):
      return [
        "\(name) \(timer.word) timer expires", "\(name) \(timer.word) timer", "\(name) timer",
      ]
    case .observed(_, .view(let view, let active, _)):
      return [
        "\(name) \(active ? "enters" : "requests") \(formatter.terms.view) \(view.name)",
        "\(active ? "enters" : "requests") \(formatter.short(view))",
      ]
    case .observed(.client(let client), .accepted(let timestamp, let result, _)):
      let request = "\(client)/\(timestamp.number)"
      return ["\(request) accepted: \(result)", "\(request) accepted", request]
    case .violation(let violation):
      return ["violated: \(formatter.sentence(violation))", "\(violation.invariant.name) violated"]
    default: return [""]
    }
  }

  /// What stands at the sender, or where something happened.
  func startGlyph(_ diagramRow: SequenceDiagramRow) -> Unicode.Scalar {
    switch diagramRow.content {
    case .message, .folded: glyphs.received
    case .repeated: glyphs.delivery.copied
    case .event(.crash): glyphs.crashed
    case .event(.observed(_, .accepted)): glyphs.done
    case .event: glyphs.mark
    }
  }

  /// The mark of what has become of a message: on every page, and at the end of its path.
  func glyph(of fate: DeliveryStatus.Category, isRight: Bool = true) -> Unicode.Scalar {
    let ladder = glyphs.delivery
    return switch fate {
    case .onItsWay: isRight ? ladder.comingRight : ladder.comingLeft
    case .held: ladder.held
    case .counts: ladder.counts
    case .kept: ladder.kept
    case .late: ladder.late
    case .refused: ladder.refused
    case .lost: ladder.lost
    case .withheld: ladder.withheld
    case .unknown: ladder.unknown
    case .absent: glyphs.empty
    }
  }

  func style(of fate: DeliveryStatus.Category, _ style: Style) -> Style {
    switch fate {
    case .refused, .lost, .withheld: .fault
    case .held: Style(.notice)
    case .late, .unknown, .absent: .quiet
    case .onItsWay, .counts, .kept: style.bold
    }
  }

  /// Every mark of messages, to the right and to the left, with its meaning; the most frequent first.
  var ladderMarks: [(right: Unicode.Scalar, left: Unicode.Scalar, meaning: String)] {
    let ladder = glyphs.delivery
    return [
      (ladder.counts, ladder.counts, "accepted"),
      (ladder.comingRight, ladder.comingLeft, "in flight"),
      (ladder.refused, ladder.refused, "rejected"), (ladder.lost, ladder.lost, "lost"),
      (ladder.late, ladder.late, "not needed"), (ladder.kept, ladder.kept, "buffered"),
      (ladder.held, ladder.held, "held"),
      (ladder.overtakenRight, ladder.overtakenLeft, "overtaken"),
      (ladder.copied, ladder.copied, "duplicate"),
      (ladder.withheld, ladder.withheld, "withheld"),
      (glyphs.differs, glyphs.differs, "altered"),
    ]
  }
}
