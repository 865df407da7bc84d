package import Evidence
internal import Language
package import PBFT
package import Simulation

/// The titles and labels of diagrams, on the screen and in exported files.
extension EventFormatter {
  package func title(of diagram: MessageDiagram) -> String {
    if diagram.isReadOnlyRequest, case .request(let client, let timestamp) = diagram.depictedPart {
      return "Read-only request \(timestamp.number) of \(client)"
    }
    return title(of: diagram.depictedPart)
      + (diagram.columns.first == .read ? ", after a failed read" : "")
  }

  package func title(of subject: MessageDiagram.Subject) -> String {
    switch subject {
    case .request(let client, let timestamp): "Request \(timestamp.number) of \(client)"
    case .sequence(let n, let view): "Seq \(n.number) in \(terms.view) \(view.name)"
    case .viewChange(let view): "Change to \(terms.view) \(view.name)"
    case .checkpoint(let n): "Checkpoint \(n.number)"
    case .retransmission(let client, let timestamp):
      "Request \(timestamp.number) of \(client) again"
    case .catchUp: "Catching up"
    case .maintenanceTraffic: "Housekeeping"
    }
  }

  /// The heading of each column.
  package func headings(of diagram: MessageDiagram) -> [String] {
    diagram.columns.map {
      $0 == .commit && diagram.hasRepliesInCommitColumn
        ? "commit & reply" : $0.rawValue.lowercased()
    }
  }

  /// Returns alternative labels for an event in a sequence diagram, from longest to shortest, so
  /// that the caller can pick one that fits.
  ///
  /// An event that has no label yields one empty string.
  package func labels(of kind: TraceEvent.Kind, at node: Principal?) -> [String] {
    let name: String = node?.description ?? ""
    switch kind {
    case .crash: return ["\(name) crashes"]
    case .restart: return ["\(name) restarts"]
    case .fault(.restartEmpty): return ["\(name) restarts with an empty disk", "\(name) restarts"]
    case .fault(let command): return [command.text]
    case .timerFired(_, let timer):
      return [
        "\(name) \(timer.keyword) timer expires", "\(name) \(timer.keyword) timer", "\(name) timer",
      ]
    case .observed(_, .view(let view, let isActive, _)):
      return [
        "\(name) \(isActive ? "enters" : "requests") \(terms.view) \(view.name)",
        "\(isActive ? "enters" : "requests") \(shortLabel(view))",
      ]
    case .observed(.client(let client), .accepted(let timestamp, let result, _)):
      let request: String = "\(client)/\(timestamp.number)"
      return ["\(request) accepted: \(result)", "\(request) accepted", request]
    case .observed(_, .rolledBack(let rolledBackExecution)):
      let rollbackText: String = "rolls back \(rolledBackExecution.sequence.label)"
      return [
        "\(name) \(rollbackText) \(self.name(of: rolledBackExecution.batch.digest))", rollbackText,
        "rolls back",
      ]
    case .violation(let violation):
      return ["violated: \(sentence(violation))", "\(violation.invariant.name) violated"]
    default: return [""]
    }
  }
}
