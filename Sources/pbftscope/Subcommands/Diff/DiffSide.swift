internal import Explanations
internal import FileFormats
internal import Language
internal import Platform
internal import Simulation

/// One of the two runs that `diff` compares, which is either read from a trace file or produced by
/// running a scenario.
struct DiffSide {
  /// The run's name in the report: `A` or `B`.
  let name: String
  let path: String
  /// The fields of the first line of the trace.
  let header: TraceFields
  private let source: Source

  private enum Source {
    case trace(LineReader)
    case scenario(ScenarioPlayback)
  }

  /// One line of the trace, and where it comes from.
  struct Entry {
    enum Content {
      case line([UInt8])
      /// An event, which is formatted only when needed because that is slower than simulating it.
      case event(TraceEvent, EventFormatter)
    }

    let content: Content
    let step: Int
    /// The line of the input file that this entry comes from.
    ///
    /// For a scenario, it is the line that caused the event.
    let lineNumber: Int?

    /// The line's JSON fields, if they have already been parsed.
    var parsedFields: TraceFields?

    var bytes: [UInt8] {
      switch content {
      case .line(let bytes): bytes
      case .event(let event, _): Array(Trace.line(event).utf8)
      }
    }

    /// The event as `run --plain` prints it; nil for an entry from a trace file.
    var plainText: String? {
      if case .event(let event, let formatter) = content { formatter.traceLine(event) } else { nil }
    }

    func hasSameLine(as other: Entry) -> Bool {
      if case (.event(let event, _), .event(let otherEvent, _)) = (content, other.content),
        event == otherEvent
      {
        return true
      }
      return bytes == other.bytes
    }
  }

  init(_ name: String, _ path: String, _ limit: Int) throws {
    self.name = name
    self.path = path
    // The name of a built-in scenario selects that scenario, unless a file has the same name.
    let isBuiltIn: Bool = access(path, F_OK) != 0 && BuiltInScenario(named: path) != nil
    let input: (file: InputFile, isJSON: Bool)? = isBuiltIn ? nil : try Self.open(path)
    if let input, input.isJSON {
      let reader: LineReader = LineReader(input.file, longestLine: TextLimits.maxTraceLineLength)
      header = try Self.header(reader)
      source = .trace(reader)
      return
    }
    let playback = try ScenarioPlayback(
      try readScenario(path, from: input?.file), path: path, limit: limit)
    header = try TraceFields(parsing: Array(playback.traceHeader.utf8))
    source = .scenario(playback)
  }

  private static func open(_ path: String) throws -> (file: InputFile, isJSON: Bool) {
    do throws(FileError) {
      let file: InputFile = try InputFile(path, expected: "a scenario or a trace")
      let line: String = FileKind.firstContentLine(of: try file.peek(FileKind.sampleSize)) ?? ""
      return (file, ["{", "["].contains(TextNormalizer.normalized(line).unicodeScalars.first))
    } catch { throw fail(error.message) }
  }

  private static func header(_ reader: LineReader) throws -> TraceFields {
    let advice: String = "expected a file written by `pbftscope run FILE --trace`"
    let fields: TraceFields
    do {
      fields = try TraceFields(parsing: try reader.nextTraceLine() ?? [])
    } catch let error as JSONError {
      throw fail(
        "\(reader.path): line \(reader.lineNumber): this is not a trace; \(error); \(advice)")
    }
    guard fields.text("format") == "pbftscope-trace" else {
      throw fail("\(reader.path): line \(reader.lineNumber): this is not a trace; \(advice)")
    }
    guard fields.number("version") == Trace.version else {
      throw fail(
        "\(reader.path): line \(reader.lineNumber): the trace has version \(fields["version"]?.text ?? "none"); "
          + "this program reads version \(Trace.version)")
    }
    return fields
  }

  /// Skips the first steps that cannot differ, if both sides are scenarios.
  func skipSteps(sharedWith other: DiffSide) {
    guard case (.scenario(let playback), .scenario(let otherPlayback)) = (source, other.source)
    else { return }
    playback.skipSteps(sharedWith: otherPlayback)
  }

  /// Returns the next entry, or nil at the end of the run.
  func next() throws -> Entry? {
    switch source {
    case .trace(let reader):
      guard let bytes = try reader.nextTraceLine() else { return nil }
      if let step: Int = Self.stepNumber(atStartOf: bytes) {
        return Entry(content: .line(bytes), step: step, lineNumber: reader.lineNumber)
      }
      let fields: TraceFields = try parse(bytes, line: reader.lineNumber)
      guard let step: Int = fields.number("step") else {
        throw fail(
          "\(path): line \(reader.lineNumber): this is not a trace line; expected an object with an integer \"step\""
        )
      }
      return Entry(
        content: .line(bytes), step: step, lineNumber: reader.lineNumber,
        parsedFields: fields)
    case .scenario(let playback):
      return playback.next().map {
        Entry(
          content: .event($0, playback.formatter), step: $0.step,
          lineNumber: playback.line(of: $0.step))
      }
    }
  }

  /// Returns the JSON fields of an entry, parsing its line if necessary.
  func fields(of entry: Entry) throws -> TraceFields {
    try entry.parsedFields ?? parse(entry.bytes, line: entry.lineNumber ?? 0)
  }

  private func parse(_ bytes: [UInt8], line: Int) throws -> TraceFields {
    do throws(JSONError) {
      return try TraceFields(parsing: bytes)
    } catch {
      let hint: String = error.offset == bytes.count ? "; the file may be truncated here" : ""
      throw fail("\(path): line \(line): this is not a trace line: \(error)\(hint)")
    }
  }

  private static let stepPrefix: [UInt8] = Array(#"{"step":"#.utf8)

  /// Reads the step number from a trace line without parsing all of its JSON.
  ///
  /// The line must begin with `{"step":`, like the lines that this program writes.
  private static func stepNumber(atStartOf bytes: [UInt8]) -> Int? {
    guard bytes.starts(with: stepPrefix), bytes.last == UInt8(ascii: "}") else { return nil }
    var step: Int = 0
    // Read at most 18 digits, so that `step` cannot overflow.
    for (index, byte) in bytes[stepPrefix.count...].prefix(18).enumerated() {
      guard (48...57).contains(byte) else {
        return index > 0 && byte == UInt8(ascii: ",") ? step : nil
      }
      step = step * 10 + Int(byte - 48)
    }
    return nil
  }

  /// The number of steps in the run.
  ///
  /// It is nil for a trace file, because a trace omits steps that have no events.
  var stepCount: Int? {
    if case .scenario(let playback) = source { playback.stepCount } else { nil }
  }

  /// The branches of the run; nil for a trace, which records a single timeline.
  var branches: [ScenarioPlayback.ComparedBranch]? {
    if case .scenario(let playback) = source { playback.branches } else { nil }
  }

  var isScenario: Bool { stepCount != nil }
}
