package import Language
internal import PBFT
internal import Simulation

/// The problems found while replaying a saved session: differences from the saved run, skipped
/// commands and file damage.
package struct ReplayReport: Sendable {
  /// The point at which a replayed history branch first differs from the saved run.
  package struct Difference: Sendable {
    let branchID: Int
    package internal(set) var branchName: String
    /// The range of steps that contains the first difference.
    ///
    /// The range is a single step, except in version 1 of the session format, which has hashes only
    /// for some steps.
    package let steps: ClosedRange<Int>

    var text: String {
      let location: String =
        steps.count == 1
        ? "step \(steps.lowerBound)" : "a step between \(steps.lowerBound) and \(steps.upperBound)"
      return "branch \(branchName) differs from the saved run, starting at \(location)"
    }
  }

  /// A saved command that the replay had to skip, because the simulation rejected it.
  package struct SkippedCommand: Sendable {
    package let line: Session.Line
    let reason: String
  }

  package private(set) var differences: [Difference] = []
  package private(set) var skippedCommands: [SkippedCommand] = []
  /// The text of the report.
  ///
  /// It lists the problems found, and says if the replay emulated an earlier release.
  package internal(set) var lines: [String] = []

  /// Whether the replay matches the saved run.
  package var matchesSavedRun: Bool { differences.isEmpty && skippedCommands.isEmpty }

  package init() {}

  /// Creates the report of a finished replay.
  ///
  /// A complete session file ends with a checksum. Set `isPartial` if reading stopped before the
  /// end, so that the file is not reported as truncated.
  init(_ replay: SessionReplay, of session: Session, isPartial: Bool) {
    skippedCommands = replay.replayAdapter.skippedCommands
    differences = replay.verifier.differences.map { difference in
      var updatedDifference: Difference = difference
      updatedDifference.branchName =
        replay.history.branches.first { $0.id == difference.branchID }?.name
        ?? difference.branchName
      return updatedDifference
    }
    lines = differences.map(\.text)
    // Passing `isPartial` suppresses the warning about a truncated file. Pass it for an incomplete
    // last line too, which has its own warning.
    let isFilePartlyRead: Bool = isPartial || session.ignoredLastLine != nil
    if !matchesSavedRun {
      lines.append(session.causeOfDifference(isPartial: isFilePartlyRead))
    } else if let damage = session.damageDescription(isPartial: isFilePartlyRead) {
      lines.append(damage)
    }
    if let earlierRelease = replay.plan.emulatedRelease {
      let compatibilityText: String =
        earlierRelease == .first ? "reconnect is disabled" : "compat=\(earlierRelease.rawValue)"
      lines.append(
        "\(matchesSavedRun ? "" : "probably ")saved by an earlier release, whose rules apply: \(compatibilityText)"
      )
    }
    lines += skippedCommands.map {
      "line \($0.line.number): `\($0.line.entry.text)` no longer applies: \($0.reason)"
    }
  }
}

extension Session {
  /// Describes the edit or truncation that the file's checksums reveal; nil if they reveal none.
  ///
  /// If `isPartial` is true, only part of the file was read, so truncation is not reported. Version
  /// 1 of the session format has no checksums.
  func damageDescription(isPartial: Bool) -> String? {
    if let lines = checksum.mismatchedLines {
      return "the file was edited or damaged in lines \(lines.lowerBound) to \(lines.upperBound)"
    }
    guard lastHeader.formatVersion > 1, checksum.hasLinesAfterLastChecksum, !isPartial else {
      return nil
    }
    return
      "the file was edited or truncated: no checksum follows line \(checksum.lastChecksumLine + 1)"
  }

  /// Says whether a damaged file or a different version of the simulator could explain why a replay
  /// differs from the saved run.
  func causeOfDifference(isPartial: Bool) -> String {
    guard let savedRevision = lastHeader.recordedEngineRevision else {
      return
        "either the engine has changed or the file was edited; session format 1 does not record which"
    }
    let fileStatus: String =
      damageDescription(isPartial: isPartial)
      ?? (checksum.isIntact ? "the file is intact" : "the file was not read as far as its checksum")
    return savedRevision == engineRevision
      ? fileStatus
      : "the engine has changed from revision \(savedRevision) to \(engineRevision), and \(fileStatus)"
  }
}
