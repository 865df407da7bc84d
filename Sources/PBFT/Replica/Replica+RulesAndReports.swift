/// Helpers with which the message handlers apply protocol rules and report their results.
///
/// The user can disable rules to see what breaks. To compare a handler with the paper, assume that
/// every rule is enabled and ignore the reporting calls, which change no state.
extension Replica {
  @inline(__always)
  func isOn(_ rule: Rule) -> Bool { !isOff(rule) }

  @inline(__always)
  func isOff(_ rule: Rule) -> Bool { settings.rulesOff.contains(rule) }

  /// Returns `condition` if `rule` is enabled, and true if it is disabled.
  @inline(__always)
  func satisfies(_ rule: Rule, _ condition: Bool) -> Bool { condition || isOff(rule) }

  /// Reports a protocol event to the simulator, if reporting is enabled for events of this kind.
  @inline(__always)
  func report(
    _ kind: ReportingOptions, _ observation: @autoclosure () -> Observation,
    _ effects: inout [Effect]
  ) {
    if reporting.contains(kind) { effects.appendObservation(observation()) }
  }

  /// Reports the outcome of applying a protocol rule, if detailed reporting is enabled.
  @inline(__always)
  func reportDetail(_ result: @autoclosure () -> RuleResult, _ effects: inout [Effect]) {
    if reporting.contains(.details) { effects.report(result()) }
  }

  /// Reports that a sequence number has reached a phase, if phase reporting is enabled.
  ///
  /// For prepared and committed, the report includes the vote count.
  @inline(__always)
  func reportPhase(_ phase: Phase, of n: SequenceNumber, _ effects: inout [Effect]) {
    guard reporting.contains(.phases), let prePrepare = log[at: n].prePrepare else { return }
    let result: RuleResult =
      switch phase {
      case .prepared:
        .prepared(
          n, have: log[at: n].matchingVoteCount(in: .prepare), need: voteThresholds.prepares)
      case .committed:
        .committed(n, have: log[at: n].matchingVoteCount(in: .commit), need: voteThresholds.quorum)
      default: .prePrepared(n, in: prePrepare.view)
      }
    effects.appendObservation(.phase(phase, prePrepare.view, n, prePrepare.digest, result))
  }

  /// Reports that the replica has entered a view.
  ///
  /// If detailed reporting is enabled, it also reports how the NEW-VIEW's PRE-PREPAREs (O) follow
  /// from its VIEW-CHANGEs (V).
  func reportViewEntered(_ newView: NewView, _ selection: Selection, _ effects: inout [Effect]) {
    if reporting.contains(.details) {
      let results: [RuleResult] =
        settings.usesMACs
        ? newViewDecision(on: newView.viewChanges).ruleResults
        : Selection.ruleResults(on: newView.viewChanges, selection, settings.rulesOff)
      for result in results { effects.report(result) }
    }
    effects.appendObservation(
      .view(view, active: true, Observation.ViewEntry(newView: newView, selection: selection)))
  }

  /// Describes what the primary did with a newly received request: it proposed the request, or left
  /// it waiting.
  @inline(__always)
  func proposalStatus(of request: Request) -> RuleResult {
    guard isOn(.requestAtPrimary) else { return .requestNotProposed(lastAssigned: lastAssigned) }
    if waitingRequests.contains(where: { $0.request == request && $0.isAssigned }) {
      return .requestProposed(upTo: lastAssigned)
    }
    if nextSequence > epochEnd { return .requestAwaitsReconfiguration(after: epochEnd) }
    if mayAssign(nextSequence) { return .requestNotProposed(lastAssigned: lastAssigned) }
    return .noFreeSequenceNumber(
      lastAssigned.next, executed: lastExecuted, window: settings.assignAhead, high: highWatermark)
  }

  /// Reports when the committed batch at `n` has to wait for a lower sequence number to execute.
  ///
  /// Nothing is reported during a state transfer, or if in-order execution is disabled.
  @inline(__always)
  func reportBlockedExecution(of n: SequenceNumber, _ effects: inout [Effect]) {
    guard n > lastExecuted, transfer.isNil, isOn(.executeInOrder) else { return }
    reportDetail(.waitsForLowerSequence(n, executed: lastExecuted), &effects)
  }
}
