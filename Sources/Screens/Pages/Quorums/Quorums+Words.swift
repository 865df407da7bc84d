internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What the page Quorums says below its table.
extension Scene {
  func quorumSpeaker(_ content: QuorumsContent) -> QuorumSpeaker {
    QuorumSpeaker(content.table, in: world, speaker)
  }

  /// What has become of the selected lamp; nil where none is selected.
  func lampText(_ content: QuorumsContent) -> [Span]? {
    guard let row = model.quorums.lamp, let lamp = content.table.lamp(row, at: model.replica)
    else { return nil }
    let speaker = quorumSpeaker(content)
    return switch row {
    case .reply(let request): [Span(speaker.sentence(lamp, replyTo: request))]
    case .vote: [Span(speaker.sentence(lamp, at: content.table.columns[model.replica.index]))]
    }
  }

  /// What the focused replica lacks for the number, and why each of it.
  func lacks(_ content: QuorumsContent) -> [Span] {
    [Span(quorumSpeaker(content).lacks(model.replica, of: model.shownNumber))]
  }
}
