internal import ArgumentParser
internal import Platform
internal import Simulation

/// `pbftscope diff A B`: finds the first difference between two runs.
struct Diff: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Find the first difference between two runs.",
    discussion: """
      Each argument is a scenario, a session, or a trace written by `run --trace`. Scenarios and sessions are \
      run first. A session can have several branches, or versions of its history. Each run's current \
      branch is compared event by event, and its other branches by their final state. Trace lines are compared as JSON values, so key order and notation do not matter. The exit code is 0 if the runs are the same, 1 if they differ, and 2 if a file has an error.

      EXAMPLE:
        pbftscope diff before.jsonl after.jsonl
      """)

  @Argument(
    help: "The first run.",
    completion: .scenario, transform: resolveScenarioPath)
  var a: String

  @Argument(help: "The second run.", completion: .scenario, transform: resolveScenarioPath)
  var b: String

  @Option(
    help: "The maximum number of steps in the history, including alternatives that you tried.")
  var historyLimit = History.defaultLimit

  func run() throws {
    let limit = try validatedHistoryLimit(historyLimit)
    let (sideA, sideB) = (try DiffSide("A", a, limit), try DiffSide("B", b, limit))
    var lines = DiffReport.settingsDifference(sideA, sideB).map { [$0] } ?? []
    let firstDifference = try FirstDifference(sideA, sideB)
    let report = DiffReport(sideA, sideB, firstDifference)
    let difference = report.differenceLines ?? report.branchDifferenceLines
    if let difference {
      lines += difference
    } else {
      lines.append((lines.isEmpty ? "same: " : "otherwise the same: ") + report.lengthText)
    }
    try LineWriter.print(lines)
    if lines.count > 1 || difference != nil { throw ExitCode(1) }
  }
}

/// The first point at which two runs differ.
struct FirstDifference {
  /// The first trace entry of run A that differs from run B; nil if run A has ended.
  private(set) var entryA: DiffSide.Entry?
  private(set) var entryB: DiffSide.Entry?
  /// The last few matching entries before the runs diverge.
  private(set) var commonEntries: [DiffSide.Entry] = []
  /// The step of the last entry that both runs share.
  var lastCommonStep: Int { commonEntries.last?.step ?? 0 }

  /// The number of shared entries that are kept as context.
  static let contextLength = 3

  /// Reads both runs until their entries differ or either run ends.
  init(_ sideA: DiffSide, _ sideB: DiffSide) throws {
    sideA.skipSteps(sharedWith: sideB)
    while true {
      (self.entryA, self.entryB) = (try sideA.next(), try sideB.next())
      guard let nextA = self.entryA, let nextB = self.entryB else { return }
      // Identical lines need no parsing.
      if !nextA.hasSameLine(as: nextB),
        !TraceFields.differingNames(try sideA.fields(of: nextA), try sideB.fields(of: nextB))
          .isEmpty
      {
        return
      }
      commonEntries.append(nextA)
      if commonEntries.count > Self.contextLength { commonEntries.removeFirst() }
    }
  }
}

extension DiffSide.Entry {
  /// The JSON fields of this trace entry, or nil if the entry is not valid JSON.
  var fields: TraceFields? { parsedFields ?? (try? TraceFields(parsing: bytes)) }
}
