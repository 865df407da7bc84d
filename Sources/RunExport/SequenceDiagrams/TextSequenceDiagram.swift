internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The messages and notes of a sequence diagram for a range of steps, which can be written as
/// Mermaid or PlantUML.
struct TextSequenceDiagram {
  enum Item {
    /// A message to one or more recipients.
    ///
    /// If several batches compete for one sequence number, one batch gets solid arrows and its
    /// rivals get dashed arrows.
    case message(from: Principal, deliveries: [Delivery], label: String, isDashed: Bool)
    /// A note on one node's lifeline, or across all lifelines if the node is nil.
    case note(String, at: Principal?)
    case heading(String)
  }

  /// The outcome of a message for one of its recipients.
  struct Delivery {
    let to: Principal
    let outcome: ArrowOutcome
    /// Whether the message to this recipient was held back and later released.
    let wasHeld: Bool
    /// Whether the recipient was down when the message was sent, but up again when it arrived.
    let arrivesAfterRestart: Bool

    /// The text appended to the message's label to show the outcome, such as ` (lost)`.
    var labelSuffix: String {
      (wasHeld ? " (held, then released)" : "")
        + (arrivesAfterRestart ? " (arrives after the restart)" : "")
        + ([.delivered, .voteForOtherRequest].contains(outcome)
          ? "" : " (\(outcome.legendCaption))")
    }
  }

  /// A piece of the diagram's source text.
  struct SourceFragment {
    let step: Int
    let text: String
    /// The length in characters for Mermaid, or the estimated height in pixels for PlantUML.
    let size: Int
  }

  let title: String
  let participants: [Principal]
  private(set) var items: [(step: Int, item: Item)] = []
  private let steps: ClosedRange<Int>

  init(title: String, clusters: [ClusterRecording], notes: [Note]) {
    (self.title, steps) = (title, clusters[0].steps)
    participants = clusters.participants
    for (index, cluster) in clusters.enumerated() {
      guard let range = cluster.selectedSteps else { continue }
      if clusters.count > 1 {
        items.append((range.lowerBound, .heading(cluster.world.protocolName)))
      }
      let messagesAndNotes: [(step: Int, item: Item)] =
        Self.items(of: cluster, in: range)
        + (index > 0 ? [] : notes).filter { range.contains($0.step) }.map {
          ($0.step, .note($0.text, at: nil))
        }
      // The sort is stable, so a note stays after the other items of the same step.
      items += messagesAndNotes.sorted { $0.step < $1.step }
    }
    items.removeAll {
      if case .note(_, let node?) = $0.item { !participants.contains(node) } else { false }
    }
  }

  private static func items(of cluster: ClusterRecording, in range: ClosedRange<Int>)
    -> [(step: Int, item: Item)]
  {
    var arrows: [Int: (arrow: MessageDiagram.Arrow, isConflicting: Bool)] = [:]
    for diagram in cluster.diagrams.map(\.diagram) {
      for arrow in diagram.arrows { arrows[arrow.id] = (arrow, diagram.isConflicting(arrow)) }
    }
    var items: [(step: Int, item: Item)] = []
    for row in cluster.source.sequenceDiagramRows.diagramRows {
      let shownArrows: [(arrow: MessageDiagram.Arrow, isConflicting: Bool)] = row.recipientCopies
        .compactMap {
          arrows[$0.id]
        }
      // A broadcast may have been altered in transit for some recipients, so list each version of
      // the message separately.
      for message in shownArrows.map(\.arrow.message).uniqued() {
        let matchingArrows: [(arrow: MessageDiagram.Arrow, isConflicting: Bool)] =
          shownArrows.filter {
            $0.arrow.message == message
          }
        var label: String = cluster.formatter.shortLabel(message)
        if case .duplicate = row.content { label += " (duplicate)" }
        if message != row.message { label += " (altered)" }
        let deliveries: [Delivery] = matchingArrows.map {
          Delivery(
            to: $0.arrow.to, outcome: ArrowOutcome($0.arrow),
            wasHeld: $0.arrow.status != .held
              && cluster.source.log.states(of: $0.arrow.id).contains { $0.arrow.status == .held },
            arrivesAfterRestart: $0.arrow.status.hasArrived
              && cluster.source.health(of: $0.arrow.to, at: row.position.step)?.isCrashed == true)
        }
        items.append(
          (
            row.position.step,
            .message(
              from: matchingArrows[0].arrow.from, deliveries: deliveries, label: label,
              isDashed: matchingArrows[0].isConflicting)
          ))
      }
      if range.contains(row.position.step), let text = note(for: row, of: cluster) {
        items.append((row.position.step, .note(text, at: row.from)))
      }
    }
    return items
  }

  /// Returns the note that describes a row's event, such as a crash, or nil if the row needs no
  /// note.
  private static func note(for row: SequenceDiagramRow, of cluster: ClusterRecording) -> String? {
    guard case .event(let kind) = row.content else { return nil }
    switch kind {
    // Routine timeouts are shown only with `--housekeeping`.
    case .timerFired(_, let timer)
    where ![.viewChange, .rotate, .retry].contains(timer)
      && !cluster.options.includesBackgroundTraffic:
      return nil
    case .fault:
      let event: TraceEvent = TraceEvent(step: row.position.step, time: row.time, kind: kind)
      return Narrator(cluster.world).sentences([event]).first
    default: return cluster.formatter.labels(of: kind, at: row.from).first
    }
  }

  /// The lines that declare the participants, which are the same in Mermaid and PlantUML.
  var participantDeclarations: [String] {
    participants.map { if case .client = $0 { "actor \($0)" } else { "participant \($0)" } }
  }

  func output(as format: ExportFormat) throws(ExportError) -> RunExporter.Output {
    let messageCount: Int = items.reduce(0) {
      if case .message(_, let deliveries, _, _) = $1.item { $0 + deliveries.count } else { $0 }
    }
    let text: String = format == .plantuml ? try plantUML() : try mermaid()
    return RunExporter.Output(
      text: format == .markdown ? "```mermaid\n\(text)```\n" : text,
      summary: pluralised(messageCount, "message"))
  }

  /// Joins the pieces of diagram source, or throws if their total size exceeds the renderer's
  /// limit.
  func join(_ fragments: [SourceFragment], limit: Int, reason: (Int) -> String) throws(ExportError)
    -> String
  {
    let totalSize: Int = fragments.reduce(0) { $0 + $1.size }
    guard totalSize > limit else { return fragments.map(\.text).joined() }
    // Find a shorter range of steps for the error to suggest. Aim 20% below the limit, because
    // ending the diagram earlier adds "(in flight)" to some labels.
    var remainingSize: Int = limit * 4 / 5
    let firstFragmentOverLimit: SourceFragment? = fragments.sorted { $0.step < $1.step }.first {
      remainingSize -= $0.size
      return remainingSize < 0
    }
    throw ExportError(
      tooLarge: reason(totalSize),
      fitting: firstFragmentOverLimit.flatMap { steps.subrange(before: $0.step) }
    )
  }
}
