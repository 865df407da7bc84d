package import PBFT
package import Simulation

/// The one request that the diagram, its labels, the highlighted column and the text are about.
package struct RequestFocus: Hashable, Sendable {
  /// Nil if no request is known at the sequence number.
  package let request: RequestName?
  /// The request's sequence number or, while it has none, the first free one.
  package let sequence: SequenceNumber
  /// The cluster's unfinished work, while the request has no sequence number.
  fileprivate var workAhead: SequenceNumber?

  /// The sequence number for a table of votes or an explanation, which a free one would leave empty.
  package var sequenceToInspect: SequenceNumber { workAhead ?? sequence }
}

extension MessageDiagramLog {
  /// Chooses what the screen is about.
  ///
  /// That is the chosen sequence number, or else that of a violation, or else the request that an
  /// outcome or a text explains, or else the one that has waited longest. While none waits, it is
  /// one that has just finished.
  package func focus(
    in world: World, chosen: SequenceNumber? = nil, explained: RequestName? = nil
  ) -> RequestFocus {
    let followed = explained ?? world.oldestOpenRequest?.name
    if let n = chosen ?? world.sequenceInViolation {
      // A batch or an equivocation puts several requests at one sequence number.
      let isFollowed = followed.map { focus(on: $0, in: world).sequence } == n
      return RequestFocus(request: isFollowed ? followed : request(at: n), sequence: n)
    }
    return followed.map { focus(on: $0, in: world) } ?? focusWhileNoneWaits(in: world)
  }

  private func focusWhileNoneWaits(in world: World) -> RequestFocus {
    let n = world.unfinishedSequence
    // Under traffic the pause is too short for a look at an earlier request.
    let isLoaded = world.loadInterval != nil
    if !isLoaded, !world.replicas(behind: n).isEmpty, let name = request(at: n) {
      return RequestFocus(request: name, sequence: n)
    }
    let slowLimit = isLoaded ? Int.max : 4 * world.configuration.shortestWait.microseconds
    let name = requests.finishedEntry(at: step, slowerThan: slowLimit)?.name
    return RequestFocus(request: name, sequence: name.flatMap(lastAssignment)?.sequence ?? n)
  }

  private func request(at n: SequenceNumber) -> RequestName? {
    requests.entry(at: n, step: step)?.name
  }

  private func lastAssignment(of name: RequestName) -> RequestIndex.Assignment? {
    requests.assignments.last { $0.step <= step && $0.requests.contains(name) }
  }

  private func focus(on name: RequestName, in world: World) -> RequestFocus {
    let assigned = lastAssignment(of: name).flatMap { world.hasReplaced($0) ? nil : $0.sequence }
    if let n = assigned ?? world.loggedSequence(of: name) {
      return RequestFocus(request: name, sequence: n)
    }
    let unfinished = world.unfinishedSequence
    // A read-only request is not ordered, and is answered from the latest state (§5.1).
    if world.clients[name.client.index].isReading {
      return RequestFocus(request: name, sequence: unfinished)
    }
    return RequestFocus(request: name, sequence: world.firstFreeSequence, workAhead: unfinished)
  }
}

extension World {
  /// Returns whether a later view has given the sequence number to another request (§4.4).
  fileprivate func hasReplaced(_ assignment: RequestIndex.Assignment) -> Bool {
    correctReplicas.contains { id in
      guard let status = viewStatus(of: id), status.isActive, status.view > assignment.view else {
        return false
      }
      return ![nil, assignment.digest].contains(progress(of: assignment.sequence, at: id).digest)
    }
  }

  /// Finds a request whose proposal is too old for the message log, or was withheld by its primary.
  fileprivate func loggedSequence(of name: RequestName) -> SequenceNumber? {
    let view = clusterView.view
    let replicas = pbftReplicas.filter { $0.view == view && !isCrashed($0.id) }
    return replicas.lazy.flatMap(\.log.slots).first { slot in
      slot.prePrepare != nil && (slot.batch?.requests ?? []).contains { RequestName($0) == name }
    }?.sequence
  }

  fileprivate var firstFreeSequence: SequenceNumber {
    let replicas = correctReplicas
    var n = (replicas.map(lastExecuted).max() ?? lastExecutedByCluster).next
    while replicas.contains(where: { progress(of: n, at: $0).digest != nil }) { n = n.next }
    return n
  }
}
