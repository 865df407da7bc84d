internal import PBFT
package import Simulation

/// Collects the messages of a request's whole way.
extension MessageDiagramLog {
  /// The requests that clients have sent, oldest first.
  package var requestNames: [RequestName] { requests.entries.map(\.name) }

  /// Returns one diagram for a request's resends, proposals, rival proposals, view changes and
  /// the state transfers during its time.
  ///
  /// For an uneventful request, this is the diagram of its sequence number.
  package func wholeDiagram(of name: RequestName, in world: World) -> MessageDiagram? {
    guard let entry = requests.entries.first(where: { $0.name == name && $0.sendStep <= step })
    else { return nil }
    let past: [RequestIndex.Assignment] = requests.assignments.filter { $0.step <= step }
    let own: [RequestIndex.Assignment] = past.filter { $0.requests.contains(name) }
    let violated: SequenceNumber? = own.map(\.sequence).first { $0 == world.sequenceInViolation }
    // A later view change belongs to the next request, unless it leads to a violation here.
    let nextStep: Int = requests.entries.first { $0.sendStep > entry.sendStep }?.sendStep ?? .max
    let lastStep: Int = violated == nil ? min(max(entry.resultStep, nextStep), step) : step
    let rivals: [RequestIndex.Assignment] = past.filter { other in
      other.sequence == violated
        || other.isForged && (entry.sendStep...min(own.first?.step ?? .max, lastStep)) ~= other.step
        || own.contains { $0.sequence == other.sequence && $0.view == other.view }
    }
    let names: [RequestName] = ([name] + rivals.flatMap(\.requests)).uniqued()
    let assignments: [RequestIndex.Assignment] =
      (rivals
      + past.filter {
        $0.requests.contains(where: names.contains)
      }).filter { $0.step <= lastStep }
    let sequences: [MessageDiagram.Subject] = assignments.map(\.subject).uniqued()
    let firstStep: Int = assignments.map(\.step).reduce(entry.sendStep, min)
    // A request that is sent during a view change waits for it.
    let viewChanges: [MessageDiagram.Subject] = requests.viewChanges.filter { change in
      change.step <= lastStep
        && (change.step >= firstStep
          || records(of: [change.subject]).contains { $0.step >= firstStep && !$0.isResend })
    }.map(\.subject)
    let subjects: [MessageDiagram.Subject] =
      names.map { .request($0.client, $0.timestamp) } + sequences + viewChanges
      + assignments.map(\.sequence).uniqued().map(MessageDiagram.Subject.checkpoint)
    let ids: [Int] =
      subjects.flatMap { requests.messageIDs[$0] ?? [] }
      + stateTransferIDs(from: firstStep, through: lastStep)
    let shown: [Record] = withoutRepeats(records(withIDs: ids))
    let layout: RequestColumns = layout(of: shown, in: world, isWaiting: entry.resultStep > step)
    guard sequences.count > 1 || !viewChanges.isEmpty || layout.isEventful else {
      return diagram(of: sequences.first ?? .request(name.client, name.timestamp), shown, in: world)
    }
    var whole: MessageDiagram = diagram(
      of: .wholeRequest(name.client, name.timestamp), shown, layout, in: world)
    if sequences.count == 1, viewChanges.isEmpty { whole.onlySequence = sequences[0] }
    guard violated == nil, !rivals.contains(where: \.isForged) else { return whole }
    whole.disputedViews = layout.viewsWithConflict
    // A request that merely moves to another batch conflicts with nothing.
    if layout.viewsWithConflict.isEmpty { whole.digests = own.suffix(1).map(\.digest) }
    return whole
  }

  private func stateTransferIDs(from firstStep: Int, through lastStep: Int) -> [Int] {
    records(withIDs: requests.stateTransferIDs).filter {
      $0.step >= firstStep && $0.step <= lastStep
    }.map(\.id)
  }

  private struct Transmission: Hashable {
    let subject: MessageDiagram.Subject?
    let kind: Message.Kind
    let link: Link
  }

  /// Leaves out the retransmissions that led to nothing, apart from a client's first one.
  private func withoutRepeats(_ records: [Record]) -> [Record] {
    var clientSteps: [MessageDiagram.Subject?: [Int]] = [:]
    var (sent, relaySteps): (Set<Transmission>, Set<Int>) = ([], [])
    let hasRepeats: Bool = records.contains { $0.isResend || $0.isHeartbeat }
    var isKept: [Bool] = records.map { record in
      let state: Record.State = record.state(at: step)
      switch (state.message.kind, record.from) {
      case (.request, .client):
        if clientSteps[record.diagramSubject]?.last != record.step {
          clientSteps[record.diagramSubject, default: []].append(record.step)
        }
        guard clientSteps[record.diagramSubject]?.count ?? 0 <= 2 else { return false }
        relaySteps.insert(state.step)
        return true
      case (.request, _): return relaySteps.contains(record.step)
      case (.decided, _): return state.status.category != .notNeeded
      case (.reply, _):
        let key: Transmission = Transmission(
          subject: record.diagramSubject, kind: .reply, link: Link(record.from, record.to))
        return sent.insert(key).inserted || !record.answersRequest
          || relaySteps.contains(record.step)
          || state.status.category == .counted
      case _ where !hasRepeats: return true
      default:
        // A buffered vote counts later, so its first copy to arrive is no repeat.
        let key: Transmission = Transmission(
          subject: record.diagramSubject, kind: state.message.kind,
          link: Link(state.message.author, record.to))
        let isUseful: Bool =
          [.counted, .kept].contains(state.status.category) && sent.insert(key).inserted
        return isUseful || !(record.isResend || record.isHeartbeat)
          || state.status.category == .counted && !record.isHeartbeat
      }
    }
    guard isKept.contains(false) else { return records }
    var causalSteps: Set<Int> = []
    for (index, record) in records.enumerated().reversed()
    where isKept[index] || record.arrival(by: step).map({ causalSteps.contains($0.step) }) == true {
      isKept[index] = true
      causalSteps.insert(record.step)
    }
    return zip(records, isKept).filter(\.1).map(\.0)
  }
}
