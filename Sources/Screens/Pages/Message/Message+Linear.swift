internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// What the linear mode tells of messages.
extension MessageTab {
  static let queries: [TabQuery] = [
    TabQuery("messages", "list the messages in flight") { model, _ in
      Scene(model.plain).messageLines
    },
    TabQuery("message", as: "message #31", "show the fields and the history of a message") {
      model, words in words.firstNumber.map { model.journeyLines($0) }
    },
  ]
}

extension Model {
  /// Every field of a message, and its journey up to now.
  fileprivate func journeyLines(_ id: Int) -> [String] {
    guard let copy = history.sentMessage(of: id)?.copy(id) else {
      return ["#\(id) has not been sent yet"]
    }
    let formatter = plainFormatter
    var lines = formatter.fields(copy.message).map { "\($0.name): \($0.value)" }
    lines += copy.traceEvents.map { formatter.plain($0) }
    if let envelope = world.inFlight.first(where: { $0.id == id }) {
      lines.append("in flight from \(envelope.from) to \(envelope.to)")
      lines += alterations(of: envelope).filter { $0.obstacle == nil }
        .map { "possible alteration: \($0.command.text)" }
    }
    return lines
  }
}

extension Scene {
  /// Each message on its way in a line, the next to arrive first.
  fileprivate var messageLines: [String] {
    guard !inFlight.isEmpty else { return ["no message is in flight"] }
    return inFlight.map { envelope in
      let due = envelope.due.map { "arrives at \(time($0)) s" } ?? "held back until released"
      return
        formatter.numbered(envelope.id, envelope.message, envelope.from)
        + " from \(envelope.link.ends.from) to \(envelope.link.ends.to), \(due)"
    }
  }
}
