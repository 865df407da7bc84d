internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// A filter that selects which rows of the sequence diagram the Ladder tab shows.
///
/// Different criteria are combined with "and", and the values of one criterion with "or": (PREPARE
/// or COMMIT) and seq 2 and R3.
package struct LadderFilter: Hashable, Sendable {
  /// A category of rows that the filter can show or hide.
  package enum Kind: Hashable, Sendable {
    case message(Message.Kind)
    /// Every row that is not a message, such as a crash, a timer, a new view or an accepted result.
    case events

    static let all: [Kind] =
      (Message.Kind.allCases + Message.Kind.optionalPBFTKinds).uniqued().map(Kind.message) + [
        .events
      ]

    var name: String { if case .message(let kind) = self { kind.rawValue } else { "events" } }
    var shortName: String {
      if case .message(let kind) = self { kind.abbreviation } else { "events" }
    }
  }

  /// The kinds of rows to show; an empty set shows all kinds.
  package internal(set) var kinds: Set<Kind> = []
  /// The nodes whose sent messages, received messages and events are shown; an empty set shows all
  /// nodes.
  package internal(set) var nodes: Set<Principal> = []
  package internal(set) var sequence: SequenceNumber?
  package internal(set) var view: View?

  /// Whether any criterion is set.
  var isActive: Bool { self != LadderFilter() }

  func matches(_ diagramRow: SequenceDiagramRow) -> Bool {
    if !kinds.isEmpty, !kinds.contains(diagramRow.kind) { return false }
    if !nodes.isEmpty {
      let isFromSelectedNode = diagramRow.from.map(nodes.contains) ?? false
      guard
        isFromSelectedNode || diagramRow.recipientCopies.contains(where: { nodes.contains($0.to) })
      else {
        return false
      }
    }
    if let sequence, !diagramRow.refers(to: sequence) { return false }
    return view == nil || diagramRow.view == view
  }

  /// Describes the filter in words, such as `PREPARE, COMMIT for seq 2 in view 1 at R3`.
  func text(in replicationProtocol: ReplicationProtocol) -> String {
    let selectedKinds: [Kind] = Kind.all.filter(kinds.contains)
    let names: [String] = selectedKinds.map { selectedKinds.count > 3 ? $0.shortName : $0.name }
    var words: [String] = names.isEmpty ? [] : [names.joined(separator: ", ")]
    if let sequence { words += [kinds.isEmpty ? sequence.label : "for \(sequence.label)"] }
    if let view { words += ["in \(replicationProtocol.terms.view) \(view.name)"] }
    if !nodes.isEmpty {
      words.append("at " + nodes.sorted().map(\.description).joined(separator: " or "))
    }
    return words.joined(separator: " ")
  }
}

extension SequenceDiagramRow {
  var kind: LadderFilter.Kind { message.map { .message($0.kind) } ?? .events }

  /// The view named in the row's message, or the view that the row shows a replica moving to;
  /// otherwise nil.
  var view: View? {
    if case .event(.observed(_, .view(let view, _, _))) = content { return view }
    return message?.view
  }

  /// Returns whether the row is a rollback of sequence number `n`, or a message that refers to `n`
  /// or carries a proof about it.
  func refers(to n: SequenceNumber) -> Bool {
    if case .event(.observed(_, .rolledBack(let undoneExecution))) = content {
      return undoneExecution.sequence == n
    }
    return message?.refers(to: n) ?? false
  }
}
