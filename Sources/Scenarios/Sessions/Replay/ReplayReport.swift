package import Language
internal import PBFT
internal import Simulation

/// The differences, skipped commands and file damage found while replaying a session.
package struct ReplayReport: Sendable {
  /// Where a branch first differs from the saved run.
  package struct Difference: Sendable {
    let branchID: Int
    package internal(set) var branch: String
    /// The range of steps that contains the first difference.
    ///
    /// The range is a single step, except in version 1 of the session format, which has hashes only
    /// for some steps.
    package let steps: ClosedRange<Int>

    var text: String {
      let location: String =
        steps.count == 1
        ? "step \(steps.lowerBound)" : "a step between \(steps.lowerBound) and \(steps.upperBound)"
      return "branch \(branch) differs from the saved run, starting at \(location)"
    }
  }

  /// A saved command that the replay had to skip, because the simulation rejected it.
  package struct SkippedCommand: Sendable {
    package let line: Session.Line
    let reason: String
  }

  package private(set) var differences: [Difference] = []
  package private(set) var skipped: [SkippedCommand] = []
  /// The report as text; empty if an intact file replayed as it was saved.
  package internal(set) var lines: [String] = []

  /// Whether the replay matches the saved run.
  package var matches: Bool { differences.isEmpty && skipped.isEmpty }

  package init() {}

  /// Creates the report of a finished replay.
  ///
  /// Set `isPartial` if only part of the file was read, so that a missing final checksum is not
  /// reported.
  init(_ replay: SessionReplay, of session: Session, isPartial: Bool) {
    skipped = replay.adapter.skipped
    differences = replay.verifier.differences.map { difference in
      var renamed: Difference = difference
      renamed.branch =
        replay.history.branches.first { $0.id == difference.branchID }?.name ?? difference.branch
      return renamed
    }
    lines = differences.map(\.text)
    // A truncated last line has its own warning, so do not also report the missing final checksum.
    let isPartial: Bool = isPartial || session.ignoredLine != nil
    if !matches {
      lines.append(session.causeOfDifference(isPartial: isPartial))
    } else if let damage = session.damage(isPartial: isPartial) {
      lines.append(damage)
    }
    if let release = replay.plan.release {
      let rules: String = release == .first ? "reconnect is disabled" : "compat=\(release.rawValue)"
      lines.append(
        "\(matches ? "" : "probably ")saved by an earlier release, whose rules apply: \(rules)"
      )
    }
    lines += skipped.map {
      "line \($0.line.number): `\($0.line.entry.text)` no longer applies: \($0.reason)"
    }
  }
}

extension Session {
  /// Describes the edit or truncation that the file's checksums reveal.
  ///
  /// Returns nil if the file is intact, or uses version 1 of the session format, which has no
  /// checksums.
  func damage(isPartial: Bool) -> String? {
    if let lines = checksum.mismatch {
      return "the file was edited or damaged in lines \(lines.lowerBound) to \(lines.upperBound)"
    }
    guard lastHeading.version > 1, checksum.hasUncoveredLines, !isPartial else { return nil }
    return "the file was edited or truncated: no checksum follows line \(checksum.lastLine + 1)"
  }

  /// Explains why a replay differs from the saved run, based on the file's checksums and engine
  /// revision.
  func causeOfDifference(isPartial: Bool) -> String {
    guard let engine = lastHeading.engine else {
      return
        "either the engine has changed or the file was edited; session format 1 does not record which"
    }
    let fileStatus: String =
      damage(isPartial: isPartial)
      ?? (checksum.isIntact ? "the file is intact" : "the file was not read as far as its checksum")
    return engine == engineRevision
      ? fileStatus
      : "the engine has changed from revision \(engine) to \(engineRevision), and \(fileStatus)"
  }
}
