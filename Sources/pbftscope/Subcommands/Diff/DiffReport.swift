internal import FileFormats
internal import Language

/// The text that `diff` prints about two runs.
struct DiffReport {
  let sideA: DiffSide
  let sideB: DiffSide
  let firstDifference: FirstDifference

  init(_ sideA: DiffSide, _ sideB: DiffSide, _ firstDifference: FirstDifference) {
    self.sideA = sideA
    self.sideB = sideB
    self.firstDifference = firstDifference
  }

  /// Describes how the cluster settings of two runs differ, or returns nil if they are equal.
  static func settingsDifference(_ sideA: DiffSide, _ sideB: DiffSide) -> String? {
    // Ignore the program version, because different versions can produce the same run.
    let differingFieldNames = TraceFields.differingNames(sideA.header, sideB.header).filter {
      $0 != "program"
    }
    guard !differingFieldNames.isEmpty else { return nil }
    let differences = differingFieldNames.map { fieldDifference($0, sideA.header, sideB.header) }
    return "the cluster settings differ: " + differences.joined(separator: "; ")
  }

  /// Describes one differing field, as in `seed 1 in A, 2 in B`.
  private static func fieldDifference(
    _ name: String, _ fieldsA: TraceFields, _ fieldsB: TraceFields
  ) -> String {
    let (valueA, valueB): (String, String) = (
      fieldsA[name]?.canonicalText ?? "none", fieldsB[name]?.canonicalText ?? "none"
    )
    // For long values, start the excerpt just before the first character that differs.
    let isLong: Bool = valueA.count > 40 || valueB.count > 40
    let excerptStart: Int = isLong ? max(0, zip(valueA, valueB).prefix { $0 == $1 }.count - 12) : 0
    func excerpt(_ json: String) -> String {
      excerptStart > 0
        ? TraceFields.abbreviated("…" + json.dropFirst(excerptStart))
        : TraceFields.abbreviated(json)
    }
    // Different values, such as the string "1" and the number 1, can give identical excerpts. The
    // raw JSON tells them apart.
    return excerpt(valueA) == excerpt(valueB) && excerptStart == 0
      ? "\(name) \(valueA.prefix(40)) in A, \(valueB.prefix(40)) in B"
      : "\(name) \(excerpt(valueA)) in A, \(excerpt(valueB)) in B"
  }

  /// The length of the longer run, such as `143 steps`.
  var lengthText: String {
    let steps = max(sideA.stepCount ?? 0, sideB.stepCount ?? 0, firstDifference.lastCommonStep)
    return pluralised(steps, "step")
  }

  /// The lines that describe the first difference and its context; nil if no difference in events
  /// or length was found.
  var differenceLines: [String]? {
    switch (firstDifference.entryA, firstDifference.entryB) {
    case (let first?, let second?): return mismatchLines(first, second)
    case (nil, let extraEntry?):
      return [describeUnequalLengths(sideA, sideB, describe(extraEntry))] + contextLines
    case (let extraEntry?, nil):
      return [describeUnequalLengths(sideB, sideA, describe(extraEntry))] + contextLines
    case (nil, nil): return lengthMismatchLines
    }
  }

  private func mismatchLines(_ first: DiffSide.Entry, _ second: DiffSide.Entry) -> [String] {
    let locations = [(sideA, first), (sideB, second)].compactMap { side, entry in
      entry.lineNumber.map { "\(side.name) line \($0)" }
    }
    let stepsText =
      first.step == second.step
      ? "step \(first.step)" : "step \(first.step) of A and step \(second.step) of B"
    let location = locations.isEmpty ? "" : " (\(locations.joined(separator: ", ")))"
    var lines = [
      "first difference at \(stepsText)\(location):", "A: \(describe(first))",
      "B: \(describe(second))",
    ]
    if let fields = first.fields, let otherFields = second.fields,
      fields["kind"] == otherFields["kind"]
    {
      let differingFieldNames = TraceFields.differingNames(fields, otherFields).filter {
        $0 != "step"
      }
      let differences = differingFieldNames.prefix(4).map {
        Self.fieldDifference($0, fields, otherFields)
      }
      let omittedCountSuffix =
        differingFieldNames.count > 4 ? ["and \(differingFieldNames.count - 4) more"] : []
      if !differingFieldNames.isEmpty {
        lines.append("different: " + (differences + omittedCountSuffix).joined(separator: "; "))
      }
    }
    return lines + contextLines
  }

  private func describeUnequalLengths(
    _ shorterSide: DiffSide, _ longerSide: DiffSide, _ continuation: String
  )
    -> String
  {
    "\(shorterSide.name) ends at step \(shorterSide.stepCount ?? firstDifference.lastCommonStep); \(longerSide.name) continues: \(continuation)"
  }

  /// The report lines for two runs that have the same events but different lengths.
  ///
  /// The longer run ends with extra steps in which only time passes.
  private var lengthMismatchLines: [String]? {
    guard let steps = sideA.stepCount, let otherSteps = sideB.stepCount, steps != otherSteps else {
      return nil
    }
    let (shorterSide, longerSide) = steps < otherSteps ? (sideA, sideB) : (sideB, sideA)
    return [
      describeUnequalLengths(
        shorterSide, longerSide, "time passes, to step \(max(steps, otherSteps))")
    ]
      + contextLines
  }

  private var contextLines: [String] {
    guard !firstDifference.commonEntries.isEmpty else { return [] }
    return ["just before, in both:"] + firstDifference.commonEntries.map { "   \(describe($0))" }
  }

  /// Describes one event of a run.
  ///
  /// If both runs come from scenario files, the text is normally what `pbftscope run --plain`
  /// prints. Otherwise it is the event's line in the JSON trace, summarised if possible.
  private func describe(_ entry: DiffSide.Entry) -> String {
    if sideA.isScenario, sideB.isScenario, let plainText = entry.plainText {
      return String(plainText.drop { $0 == " " })
    }
    return entry.fields?.summary ?? String(decoding: entry.bytes, as: UTF8.self)
  }

  /// The report on history branches that differ or exist in only one run.
  ///
  /// It is nil if there are no such branches, or if either run lacks information about branches.
  var branchDifferenceLines: [String]? {
    guard let branchesA = sideA.branches, let branchesB = sideB.branches else { return nil }
    func missingNames(
      _ candidates: [ScenarioPlayback.ComparedBranch], in others: [ScenarioPlayback.ComparedBranch]
    ) -> String {
      candidates.map(\.name).filter { name in !others.contains { $0.name == name } }
        .joined(separator: ", ")
    }
    var differences = [
      ("A", missingNames(branchesA, in: branchesB)), ("B", missingNames(branchesB, in: branchesA)),
    ]
    .filter { !$0.1.isEmpty }.map { "only \($0.0) has \($0.1)" }
    for branch in branchesA {
      guard let counterpart = branchesB.first(where: { $0.name == branch.name }),
        counterpart != branch
      else {
        continue
      }
      differences.append(
        "\(branch.name) \(Self.describe(branch)) in A, \(Self.describe(counterpart)) in B")
    }
    if differences.isEmpty { return nil }
    return [
      "the current branches are the same (\(lengthText)), but other branches differ: "
        + differences.joined(separator: "; ")
    ]
  }

  private static func describe(_ branch: ScenarioPlayback.ComparedBranch) -> String {
    "runs from step \(branch.forkStep) to \(branch.endStep) and ends in state \(branch.hash)"
  }
}
