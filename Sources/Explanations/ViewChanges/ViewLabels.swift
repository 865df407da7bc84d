internal import Language
internal import PBFT
package import Simulation

/// Labels that say which view the correct replicas are in, which view they ask for, and who is
/// primary.
package struct ViewLabels: Hashable, Sendable {
  /// The current view, as in `view 0`, or `view 0 ► 1` while a requested view has not started.
  package let viewLabel: String
  /// The primary, as in `primary R0` or `primary R0 crashed`; `next primary R1` if it has not
  /// entered its view yet.
  package let leader: String
  /// The view and primary for narrow layouts, as in `v0 R0`.
  package let short: String
  /// The view and primary in words, for reading aloud.
  package let spoken: String
}

extension World {
  /// Returns the labels for the cluster's current view and primary.
  ///
  /// A requested view may have no active replica yet: a replica leaves its view when it sends
  /// VIEW-CHANGE, and enters the next only with the NEW-VIEW (§4.4).
  package func viewLabels(arrow: String, namesProtocol: Bool = true) -> ViewLabels {
    guard let builtInProtocol = `protocol` else { return customProtocolLabels }
    let (requested, entered) = highestViews
    let primary = settings.primary(of: requested)
    // Multi-Paxos has no shared views, so its labels show the highest ballot that any replica has
    // promised.
    let view = builtInProtocol.terms.view
    let protocolPrefix: String =
      namesProtocol ? builtInProtocol.terms.qualifier.map { "\($0) " } ?? "" : ""
    if entered == requested {
      let leader = leader(primary, of: requested)
      return ViewLabels(
        viewLabel: "\(protocolPrefix)\(view) \(requested.name)", leader: leader,
        short: "v\(requested.name) \(primary)",
        spoken: "\(protocolPrefix)\(view) \(requested.name), \(leader)")
    }
    guard let entered else {
      return ViewLabels(
        viewLabel: "\(protocolPrefix)to \(view) \(requested.name)",
        leader: "next \(title(primary))",
        short: "\(arrow)v\(requested.name) \(primary)",
        spoken: "\(protocolPrefix)changing to \(view) \(requested.name), next \(title(primary))")
    }
    let currentPrimary = settings.primary(of: entered)
    let hasActivePrimary = leads(currentPrimary, entered)
    return ViewLabels(
      viewLabel: "\(protocolPrefix)\(view) \(entered.name) \(arrow) \(requested.name)",
      leader: hasActivePrimary ? title(currentPrimary) : "next \(title(primary))",
      short:
        "v\(entered.name)\(arrow)\(requested.name) \(hasActivePrimary ? currentPrimary : primary)",
      spoken: "\(protocolPrefix)\(view) \(entered.name), \(leader(currentPrimary, of: entered)); "
        + "a change to \(view) \(requested.name) has started, next \(title(primary))")
  }

  /// The labels for a custom protocol, which may have no views: the protocol's name and its current
  /// leaders.
  private var customProtocolLabels: ViewLabels {
    let leaders = runningLeaders
    let words =
      leaders.isEmpty
      ? "no leader" : (leaders.count == 1 ? "leader " : "leaders ") + EventFormatter.list(leaders)
    return ViewLabels(
      viewLabel: protocolName, leader: words, short: words, spoken: "\(protocolName), \(words)")
  }

  private func title(_ primary: ReplicaID) -> String { "\(formatter.terms.primary) \(primary)" }

  private func leader(_ primary: ReplicaID, of view: View) -> String {
    if isCrashed(primary) { return "\(title(primary)) crashed" }
    if let primaryView = viewStatus(of: primary)?.view, primaryView > view {
      return "former \(title(primary))"
    }
    return leads(primary, view) ? title(primary) : "next \(title(primary))"
  }
}
