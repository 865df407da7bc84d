internal import Language
internal import PBFT
package import Simulation

/// Labels that say which view the correct replicas are in, which view they change to, and who is
/// primary.
package struct ViewLabels: Hashable, Sendable {
  /// The current view, as in `view 0`, or `view 0 ► 1` during a change from view 0 to view 1.
  package let viewLabel: String
  /// The primary, as in `primary R0` or `primary R0 crashed`; `next primary R1` if it has not
  /// entered its view yet.
  package let primaryLabel: String
  /// The view and primary for narrow layouts, as in `v0 R0`.
  package let shortLabel: String
  /// The view and primary in words, for reading aloud.
  package let spokenLabel: String
}

extension World {
  /// Returns the labels for the cluster's current view and primary.
  ///
  /// During a view change, the labels may name a view that no replica has entered yet. A replica
  /// leaves its view when it sends VIEW-CHANGE, but enters the next only with the NEW-VIEW (§4.4).
  package func viewLabels(arrow: String, namesProtocol: Bool = true) -> ViewLabels {
    guard let builtInProtocol = `protocol` else { return customProtocolLabels }
    let clusterView: ClusterView = clusterView
    let (requestedView, enteredView): (View, View?) = (clusterView.view, clusterView.enteredView)
    let primary = settings.primary(of: requestedView)
    // Multi-Paxos has no shared views, so its labels show the highest ballot that a correct replica
    // has promised.
    let wordForView = builtInProtocol.terms.view
    let letter: String = builtInProtocol.hasBallots ? "b" : "v"
    let protocolPrefix: String =
      namesProtocol ? builtInProtocol.terms.protocolLabel.map { "\($0) " } ?? "" : ""
    if enteredView == requestedView {
      let leaderText = primaryStatusText(primary, of: requestedView)
      return ViewLabels(
        viewLabel: "\(protocolPrefix)\(wordForView) \(requestedView.name)",
        primaryLabel: leaderText,
        shortLabel: "\(letter)\(requestedView.name) \(primary)",
        spokenLabel: "\(protocolPrefix)\(wordForView) \(requestedView.name), \(leaderText)")
    }
    guard let enteredView else {
      return ViewLabels(
        viewLabel: "\(protocolPrefix)to \(wordForView) \(requestedView.name)",
        primaryLabel: "next \(primaryTitle(primary))",
        shortLabel: "\(arrow)\(letter)\(requestedView.name) \(primary)",
        spokenLabel:
          "\(protocolPrefix)changing to \(wordForView) \(requestedView.name), next \(primaryTitle(primary))"
      )
    }
    let currentPrimary = settings.primary(of: enteredView)
    let hasActivePrimary = isRunningLeader(currentPrimary, of: enteredView)
    return ViewLabels(
      viewLabel:
        "\(protocolPrefix)\(wordForView) \(enteredView.name) \(arrow) \(requestedView.name)",
      primaryLabel: hasActivePrimary
        ? primaryTitle(currentPrimary) : "next \(primaryTitle(primary))",
      shortLabel:
        "\(letter)\(enteredView.name)\(arrow)\(requestedView.name) \(hasActivePrimary ? currentPrimary : primary)",
      spokenLabel:
        "\(protocolPrefix)\(wordForView) \(enteredView.name), \(primaryStatusText(currentPrimary, of: enteredView)); "
        + "a change to \(wordForView) \(requestedView.name) has started, next \(primaryTitle(primary))"
    )
  }

  /// The labels for a custom protocol, which may have no views: the protocol's name and its current
  /// leaders.
  private var customProtocolLabels: ViewLabels {
    let leaders = runningLeaders
    let leadersText =
      leaders.isEmpty
      ? "no leader" : "\(noun("leader", for: leaders.count)) \(leaders.joinedAsList())"
    return ViewLabels(
      viewLabel: protocolName, primaryLabel: leadersText, shortLabel: leadersText,
      spokenLabel: "\(protocolName), \(leadersText)")
  }

  private func primaryTitle(_ primary: ReplicaID) -> String {
    "\(formatter.terms.primary) \(primary)"
  }

  private func primaryStatusText(_ primary: ReplicaID, of view: View) -> String {
    if isCrashed(primary) {
      let isCandidate: Bool =
        settings.protocol.hasBallots && viewStatus(of: primary) == ViewStatus(view, isActive: false)
      return "\(isCandidate ? "next " : "")\(primaryTitle(primary)) crashed"
    }
    if isRunningLeader(primary, of: view) { return primaryTitle(primary) }
    let state: ReplicaSummary = summary(of: primary)
    let hasSteppedDown: Bool =
      state.isRecovering || state.view > view || state.view == view && state.isActive
    return "\(hasSteppedDown ? "former" : "next") \(primaryTitle(primary))"
  }
}
