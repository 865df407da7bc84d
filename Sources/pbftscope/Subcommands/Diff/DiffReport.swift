internal import FileFormats
internal import Language

/// The text that `diff` prints about two runs.
struct DiffReport {
  let one: DiffSide
  let other: DiffSide
  let parting: FirstDifference

  init(_ one: DiffSide, _ other: DiffSide, _ parting: FirstDifference) {
    self.one = one
    self.other = other
    self.parting = parting
  }

  /// Describes how the cluster settings of two runs differ, or returns nil if they are equal.
  static func worlds(_ one: DiffSide, _ other: DiffSide) -> String? {
    // Ignore the program version, because different versions can produce the same run.
    let names = TraceFields.differing(one.header, other.header).filter { $0 != "program" }
    guard !names.isEmpty else { return nil }
    let told = names.map { values($0, one.header, other.header) }
    return "the cluster settings differ: " + told.joined(separator: "; ")
  }

  /// Describes one differing field, as in `seed 1 in A, 2 in B`.
  private static func values(_ name: String, _ one: TraceFields, _ other: TraceFields) -> String {
    let (first, second): (String, String) = (
      one[name]?.canonicalText ?? "none", other[name]?.canonicalText ?? "none"
    )
    // A long value is shown from just before the difference.
    let isLong: Bool = first.count > 40 || second.count > 40
    let start: Int = isLong ? max(0, zip(first, second).prefix { $0 == $1 }.count - 12) : 0
    func excerpt(_ json: String) -> String {
      start > 0 ? TraceFields.short("…" + json.dropFirst(start)) : TraceFields.short(json)
    }
    // Shortening can hide the difference, as between "1" and 1.
    return excerpt(first) == excerpt(second) && start == 0
      ? "\(name) \(first.prefix(40)) in A, \(second.prefix(40)) in B"
      : "\(name) \(excerpt(first)) in A, \(excerpt(second)) in B"
  }

  /// The length of the longer run, such as `143 steps`.
  var length: String {
    let steps = max(one.steps ?? 0, other.steps ?? 0, parting.lastStep)
    return pluralised(steps, "step")
  }

  /// The lines that describe the first difference and its context; nil if the runs do not differ.
  var difference: [String]? {
    switch (parting.one, parting.other) {
    case (let first?, let second?): return parted(first, second)
    case (nil, let more?): return [ending(one, other, tell(more))] + before
    case (let more?, nil): return [ending(other, one, tell(more))] + before
    case (nil, nil): return silentEnd
    }
  }

  private func parted(_ first: DiffSide.Entry, _ second: DiffSide.Entry) -> [String] {
    let places = [(one, first), (other, second)].compactMap { side, entry in
      entry.line.map { "\(side.name) line \($0)" }
    }
    let steps =
      first.step == second.step
      ? "step \(first.step)" : "step \(first.step) of A and step \(second.step) of B"
    let place = places.isEmpty ? "" : " (\(places.joined(separator: ", ")))"
    var lines = [
      "first difference at \(steps)\(place):", "A: \(tell(first))", "B: \(tell(second))",
    ]
    if let fields = first.fields, let others = second.fields, fields["kind"] == others["kind"] {
      let names = TraceFields.differing(fields, others).filter { $0 != "step" }
      let told = names.prefix(4).map { Self.values($0, fields, others) }
      let more = names.count > 4 ? ["and \(names.count - 4) more"] : []
      if !names.isEmpty { lines.append("different: " + (told + more).joined(separator: "; ")) }
    }
    return lines + before
  }

  private func ending(_ short: DiffSide, _ long: DiffSide, _ more: String) -> String {
    "\(short.name) ends at step \(short.steps ?? parting.lastStep); \(long.name) continues: \(more)"
  }

  /// The report for two scenarios that differ only in final steps without events, in which just
  /// time passes.
  private var silentEnd: [String]? {
    guard let steps = one.steps, let others = other.steps, steps != others else { return nil }
    let (short, long) = steps < others ? (one, other) : (other, one)
    return [ending(short, long, "time passes, to step \(max(steps, others))")] + before
  }

  private var before: [String] {
    guard !parting.before.isEmpty else { return [] }
    return ["just before, in both:"] + parting.before.map { "   \(tell($0))" }
  }

  /// Formats an entry like `run --plain` if both runs are scenarios, and otherwise as its trace
  /// fields.
  private func tell(_ entry: DiffSide.Entry) -> String {
    if one.isPage, other.isPage, let telling = entry.telling {
      return String(telling.drop { $0 == " " })
    }
    return entry.fields?.summary ?? String(decoding: entry.bytes, as: UTF8.self)
  }

  /// The report on branches that only one session has or that differ; nil if there are none.
  var branches: [String]? {
    guard let ours = one.branches, let theirs = other.branches else { return nil }
    func missing(
      _ some: [ScenarioPlayback.ComparedBranch], in others: [ScenarioPlayback.ComparedBranch]
    ) -> String {
      some.map(\.name).filter { name in !others.contains { $0.name == name } }
        .joined(separator: ", ")
    }
    var told = [("A", missing(ours, in: theirs)), ("B", missing(theirs, in: ours))]
      .filter { !$0.1.isEmpty }.map { "only \($0.0) has \($0.1)" }
    for branch in ours {
      guard let its = theirs.first(where: { $0.name == branch.name }), its != branch else {
        continue
      }
      told.append("\(branch.name) \(Self.tell(branch)) in A, \(Self.tell(its)) in B")
    }
    if told.isEmpty { return nil }
    return [
      "the current branches are the same (\(length)), but other branches differ: "
        + told.joined(separator: "; ")
    ]
  }

  private static func tell(_ branch: ScenarioPlayback.ComparedBranch) -> String {
    "runs from step \(branch.fork) to \(branch.end) and ends in state \(branch.hash)"
  }
}
