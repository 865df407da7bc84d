internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What the page Quorums says below its table.
extension Scene {
  func quorumFormatter(_ content: QuorumsContent) -> QuorumFormatter {
    QuorumFormatter(content.table, in: world, formatter)
  }

  /// What has become of the selected lamp; nil where none is selected.
  func lampText(_ content: QuorumsContent) -> [Span]? {
    guard let row = model.quorums.lamp, let lamp = content.table.lamp(row, at: model.replica)
    else { return nil }
    let formatter = quorumFormatter(content)
    return switch row {
    case .reply(let request): [Span(formatter.sentence(lamp, replyTo: request))]
    case .vote: [Span(formatter.sentence(lamp, at: content.table.columns[model.replica.index]))]
    }
  }

  /// What the focused replica lacks for the number, and why each of it.
  func lacks(_ content: QuorumsContent) -> [Span] {
    [Span(quorumFormatter(content).lacks(model.replica, of: model.shownNumber))]
  }
}
