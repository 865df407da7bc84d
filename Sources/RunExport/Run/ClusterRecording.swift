internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Screens
internal import Simulation

/// One cluster's messages in an exported range of steps, grouped into diagrams.
///
/// The export options select which diagrams are included.
struct ClusterRecording {
  /// The number of earlier steps to scan for messages that are still undelivered at the start of
  /// the exported range.
  private static let lookBackStepCount: Int = 20_000

  let source: DiagramSource
  let steps: ClosedRange<Int>
  /// The state of the cluster after the last exported step.
  let world: World
  let formatter: EventFormatter
  let options: ExportOptions
  /// The selected diagrams, in the order in which they begin.
  private(set) var diagrams: [RecordedDiagram]
  /// The diagrams of the eventful requests, which a web page shows in an answer or for a note.
  private(set) var wholeDiagrams: [RecordedDiagram] = []
  /// The most columns that the diagram of a whole request has, with a wait counted as a third of one.
  private static let maxColumnCount: Int = 16
  /// The indices of the diagrams that overlap each block of `stepsPerBlock` steps.
  private var diagramIndicesByBlock: [Int: [Int]] = [:]
  private var diagramIndicesBySequence: [SequenceNumber: [Int]] = [:]
  private var diagramIndicesBySubject: [MessageDiagram.Subject: Int] = [:]
  private static let stepsPerBlock: Int = 64
  /// A placeholder diagram without arrows, shown when there are no messages.
  let emptyDiagram: RecordedDiagram

  /// Returns a recording of each simulated cluster over one range of steps, `part`.
  ///
  /// There are several clusters when protocols are compared. If `keepingContext` is true, the
  /// diagrams may also show messages from before the range.
  static func recordClusters(
    in part: ExportPlan.Part, for exporter: RunExporter, keepingContext: Bool,
    showing subjects: Set<MessageDiagram.Subject>
  ) throws(ExportError) -> [ClusterRecording] {
    var model: Model = exporter.model
    let firstScannedStep: Int = max(part.steps.lowerBound - lookBackStepCount, 0)
    model.seek(Moment(branch: part.branch, step: firstScannedStep))
    var sources: [DiagramSource] = model.comparedHistories.map {
      DiagramSource($0, at: firstScannedStep)
    }
    for step in stride(from: firstScannedStep + 1, through: part.steps.upperBound, by: 1) {
      try exporter.report(.reading, step: step, of: part.steps.upperBound)
      model.seek(Moment(branch: part.branch, step: step))
      for (index, history) in model.comparedHistories.enumerated() {
        sources[index].recordNewEvents(history, at: step)
      }
    }
    return zip(sources, zip(model.comparedHistories, model.formattersPerProtocol)).map {
      var recording: ClusterRecording = ClusterRecording(
        $0, steps: part.steps, $1.0.world, $1.1, exporter.options, keepingContext)
      if let request = exporter.options.request {
        recording.diagrams = [recording.wholeDiagram(of: request)].compactMap(\.self)
      } else {
        let hasAnswer: Bool = part.lessonStops.contains { exporter.answerStop($0.index) != nil }
        recording.wholeDiagrams = recording.source.log.requestNames.filter {
          hasAnswer || subjects.contains(.wholeRequest($0.client, $0.timestamp))
        }.compactMap(recording.wholeDiagram).filter {
          if case .wholeRequest = $0.diagram.depictedPart { true } else { false }
        }
      }
      return recording
    }
  }

  private func wholeDiagram(of request: RequestName) -> RecordedDiagram? {
    source.log.wholeDiagram(of: request, in: world).map { whole in
      RecordedDiagram(
        whole.folded(toFit: 3 * Self.maxColumnCount) { $0.kind == nil ? 1 : 3 }, in: source.log,
        view: whole.depictedPart.view ?? source.initialView, emptyAt: steps.lowerBound)
    }
  }

  /// Returns the index, counted after `diagrams`, of the followed request's diagram if that is eventful.
  func wholeDiagramIndex(for summary: ClusterSummary) -> Int? {
    summary.followedRequest.flatMap { index(of: .wholeRequest($0.client, $0.timestamp)) }
  }

  /// Returns the index of a diagram, where `wholeDiagrams` are counted after `diagrams`.
  func index(of subject: MessageDiagram.Subject) -> Int? {
    guard !diagrams.isEmpty else { return nil }
    return diagramIndicesBySubject[subject]
      ?? wholeDiagrams.firstIndex { $0.diagram.depictedPart == subject }.map { diagrams.count + $0 }
  }

  private init(
    _ source: DiagramSource, steps: ClosedRange<Int>, _ world: World, _ formatter: EventFormatter,
    _ options: ExportOptions, _ keepsContext: Bool
  ) {
    (self.source, self.steps, self.world) = (source, steps, world)
    (self.formatter, self.options) = (formatter, options)
    let diagramCatalogue: DiagramIndex = DiagramIndex(source.log, in: world)
    var view: View = source.initialView
    var allDiagrams: [RecordedDiagram] = []
    for subject in diagramCatalogue.diagramSubjects {
      view = subject.view ?? view
      if case .maintenanceTraffic = subject, !options.includesBackgroundTraffic { continue }
      let diagram: MessageDiagram = diagramCatalogue.diagram(
        of: subject, in: world, since: keepsContext ? 0 : steps.lowerBound)
      guard !diagram.arrows.isEmpty else { continue }
      allDiagrams.append(
        RecordedDiagram(diagram, in: source.log, view: view, emptyAt: steps.lowerBound))
    }
    var nextDiagramStart: Int = steps.upperBound + 1
    for position in allDiagrams.indices.reversed() {
      allDiagrams[position].lastShownStep = max(
        allDiagrams[position].lastShownStep, nextDiagramStart - 1)
      if !allDiagrams[position].diagram.depictedPart.isBackgroundTraffic {
        nextDiagramStart = min(nextDiagramStart, allDiagrams[position].proposalStep)
      }
    }
    diagrams = allDiagrams.filter { recorded in
      recorded.lastShownStep >= steps.lowerBound
        && options.sequence.map(recorded.involvesSequence) != false
        && options.view.map { recorded.belongs(to: $0, of: world.settings.protocol) } != false
    }
    var placeholderDiagram: RecordedDiagram = RecordedDiagram(
      diagramCatalogue.diagram(
        of: .sequence(world.sequenceInProgress, view), in: world, since: .max),
      in: source.log, view: view, emptyAt: steps.lowerBound)
    placeholderDiagram.lastShownStep = steps.upperBound
    emptyDiagram = placeholderDiagram
    for (index, diagram) in diagrams.enumerated() {
      diagramIndicesBySubject[diagram.diagram.depictedPart] = index
      if case .sequence(let n, _) = diagram.diagram.depictedPart {
        diagramIndicesBySequence[n, default: []].append(index)
      }
      for block in diagram.steps.lowerBound / Self.stepsPerBlock...diagram.steps.upperBound
        / Self.stepsPerBlock
      {
        diagramIndicesByBlock[block, default: []].append(index)
      }
    }
  }

  /// The part of the exported step range that the selected diagrams cover.
  ///
  /// Without `--seq` or `--view`, it is the whole range. It is nil if those options match no
  /// diagram.
  var selectedSteps: ClosedRange<Int>? {
    guard options.filtersMessages else { return steps }
    guard let first = diagrams.map(\.steps.lowerBound).min(),
      let last = diagrams.map(\.steps.upperBound).max()
    else { return nil }
    return (first...last).clamped(to: steps)
  }

  /// The legend for the letters that label requests in the diagrams.
  ///
  /// Each line has the form `A = alice: append x a`.
  var requestLegend: [String] {
    let proposals: [Batch] = source.sequenceDiagramRows.diagramRows.compactMap {
      $0.message?.proposedBatch
    }
    let batches: [Digest: Batch] = Dictionary(proposals.map { ($0.digest, $0) }) { first, _ in first
    }
    return diagrams.flatMap(\.diagram.digests).uniqued().compactMap { digest in
      guard let requests = batches[digest]?.requests, !requests.isEmpty else { return nil }
      return "\(formatter.name(of: digest)) = "
        + requests.map { "\($0.client): \($0.operation.phrase)" }.joined(separator: "; ")
        + (world.forgedDigests.contains(digest) ? " (forged)" : "")
    }
  }

  /// Returns the index of the diagram of the current sequence number or view change, or nil if there
  /// are no diagrams.
  func shownDiagramIndex(at step: Int, for summary: ClusterSummary) -> Int? {
    guard let active = activeDiagramIndex(at: step) else { return nil }
    let isOrdering: Bool =
      if case .sequence = diagrams[active].diagram.depictedPart { true } else { false }
    guard let n = summary.unsettledSequence, summary.isFocusOnViolation || isOrdering else {
      return active
    }
    return diagramIndicesBySequence[n]?.last {
      diagrams[$0].proposalStep <= step
    } ?? active
  }

  private func activeDiagramIndex(at step: Int) -> Int? {
    func isDown(_ node: Principal) -> Bool {
      source.health(of: node, at: step)?.isCrashed == true
    }
    if let n = source.log.sequenceNumberOfViolation(at: step),
      let index = diagrams.lastIndex(where: {
        $0.diagram.depictedPart.sequence == n && $0.proposalStep <= step
      })
    {
      return index
    }
    let activeDiagrams: [(index: Int, kinds: [Message.Kind])] = diagramIndicesByBlock[
      step / Self.stepsPerBlock, default: []
    ]
    .filter { diagrams[$0].steps.contains(step) }
    .map { ($0, diagrams[$0].activeMessageKinds(at: step, excluding: isDown)) }.filter {
      !$0.1.isEmpty
    }
    let activeDiagramSubjects: [MessageDiagram.Subject] = activeDiagrams.filter { index, kinds in
      diagrams[index].proposalStep <= step && kinds.contains { $0 != .reply }
    }.map { diagrams[$0.index].diagram.depictedPart }.filter { !$0.isBackgroundTraffic }
    if let chosenSubject = DiagramIndex.subjectToShow(among: activeDiagramSubjects) {
      return activeDiagrams.first { diagrams[$0.index].diagram.depictedPart == chosenSubject }?
        .index
    }
    return activeDiagrams.first?.index
      ?? diagrams.lastIndex {
        !$0.diagram.depictedPart.isBackgroundTraffic && $0.proposalStep <= step
      }
      ?? diagrams.indices.first
  }
}

extension [ClusterRecording] {
  /// The clients that appear in any diagram, followed by all replicas.
  var participants: [Principal] {
    let nodesInDiagrams: Set<Principal> = Set(flatMap(\.diagrams).flatMap { $0.diagram.nodes })
    return flatMap(\.world.clients).map { Principal.client($0.id) }.uniqued().filter(
      nodesInDiagrams.contains)
      + flatMap(\.world.machines).uniqued().map(Principal.replica)
  }
}

extension ClusterRecording {
  /// Returns the diagram that best shows what a lesson points at, and the arrows to highlight in it.
  func pointedDiagram(_ highlights: LessonHighlights, at step: Int) -> (
    index: Int, messageIDs: [Int]
  )? {
    guard !highlights.isEmpty else { return nil }
    /// Finds the diagram of the latest matching message.
    func latest(_ matches: (MessageDiagram.Arrow) -> Bool) -> (index: Int, messageIDs: [Int])? {
      diagrams.indices.filter { diagrams[$0].steps.lowerBound <= step }.suffix(
        Self.maxSearchedDiagrams
      ).map { index in
        (
          index: index,
          messageIDs: diagrams[index].arrowHistories.filter {
            $0[0].step <= step && matches($0[0].arrow)
          }.map { $0[0].arrow.id }
        )
      }.filter { !$0.messageIDs.isEmpty }.max { $0.messageIDs.last ?? 0 < $1.messageIDs.last ?? 0 }
    }
    if let match = latest(highlights.includes) { return match }
    let ofClient: Int? = latest { arrow in
      [arrow.from, arrow.to].contains {
        if case .client = $0 { highlights.includes(node: $0) } else { false }
      }
    }?.index
    let ofSequence: Int? = highlights.sequences.first.flatMap { n in
      diagrams.lastIndex { $0.diagram.depictedPart.sequence == n && $0.proposalStep <= step }
    }
    return (ofClient ?? ofSequence).map { ($0, []) }
  }

  private static let maxSearchedDiagrams: Int = 32
}
