/// An earlier release whose behaviour `compat=` restores, so that its sessions replay as saved.
///
/// It affects timers and catching up. It never restores a safety defect.
package enum Release: String, Hashable, Sendable, CaseIterable {
  case first = "4009fe6"
  case second = "07f9d94"
}

extension Settings {
  /// Whether replicas back off and catch up as in release 4009fe6.
  package var followsFirstRelease: Bool { @inline(__always) get { compatibility == .first } }

  /// Whether release 4009fe6 had all the features that these settings use.
  package var existedInFirstRelease: Bool {
    `protocol` == .pbft && spare == 0 && outstanding == 1 && clockBound == nil && !hasOptimisations
  }

  /// Whether the recovery steps that both earlier releases lacked are left out.
  package var followsEarlierRelease: Bool { @inline(__always) get { !compatibility.isNil } }
}
