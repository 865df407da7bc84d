internal import Cells
internal import FileFormats
internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

/// How long a recording shows each screen, in milliseconds.
private enum Pace {
  static let event: Int = 600
  /// The maximum time for all events between two pauses in a lesson; a longer series of events is
  /// sped up.
  static let longestRun: Int = 20_000
  /// The minimum time per screen; if speeding up would need a shorter time, screens are skipped.
  static let shortestScreen: Int = 200
  static let shortestStop: Int = 2_500
  /// The reading time per character: 150 words a minute, at six characters a word.
  static let perCharacter: Int = 66
  static let timeToThink: Int = 5_000
}

/// Exports a run as a screen recording, paced for a lecture.
extension RunExporter {
  private static let castFrameLimit: Int = 5_000
  private static let animationFrameLimit: Int = 200

  func recording(_ plan: ExportPlan, isAnimation: Bool) throws(ExportError) -> Output {
    guard let size = Size(ofScreen: options.size ?? "100x30") else {
      throw ExportError("--size \(options.size ?? ""): \(Size.screenAdvice)")
    }
    let stops: [StopSummary] = stops
    let frames: [Frame] = try frames(of: plan, hasStops: !stops.isEmpty)
    let schedule: [(frame: Frame, milliseconds: Int)] = Self.schedule(frames, stops)
    let limit: Int = isAnimation ? Self.animationFrameLimit : Self.castFrameLimit
    guard schedule.count <= limit else {
      throw ExportError(
        tooLarge:
          "the recording would have \(schedule.count) screens, and this format holds \(limit)",
        frames,
        limit: limit)
    }
    var screen: Model = stops.isEmpty ? Model(history: model.history) : model
    var recording: Recording = Recording(title: title, size: size, theme: screen.preferences.theme)
    for (frame, milliseconds) in schedule {
      let labels: [String] = [
        frame.stop.map { Self.marker(for: stops[$0], number: $0 + 1) }, frame.note,
      ].compactMap { $0 }
      recording.append(
        screen.screenshot(at: frame.moment, stop: frame.stop, size: size),
        milliseconds: milliseconds,
        marker: labels.isEmpty ? nil : labels.joined(separator: " Note: "))
    }
    let seconds: Int = (recording.milliseconds + 500) / 1_000
    let narration: String = frames.compactMap(\.stop).map { stops[$0].text }.joined(separator: " ")
    return Output(
      text: isAnimation ? recording.animatedSVG(description: narration) : recording.asciicast,
      contents: "\(seconds / 60) min \(seconds % 60) s")
  }

  /// Returns the frames to show, each with its display time.
  private static func schedule(_ frames: [Frame], _ stops: [StopSummary])
    -> [(frame: Frame, milliseconds: Int)]
  {
    var schedule: [(frame: Frame, milliseconds: Int)] = []
    var run: [Frame] = []
    for frame in frames {
      guard frame.stop != nil || frame.note != nil else {
        run.append(frame)
        continue
      }
      let isShortened: Bool = !stops.isEmpty && run.count * Pace.event > Pace.longestRun
      let count: Int =
        isShortened ? min(run.count, Pace.longestRun / Pace.shortestScreen) : run.count
      schedule += (0..<count).map {
        (run[$0 * run.count / count], isShortened ? Pace.longestRun / count : Pace.event)
      }
      schedule.append(
        (frame, (frame.stop.map { pause(at: stops[$0]) } ?? 0) + (frame.note.map(readingTime) ?? 0))
      )
      run = []
    }
    schedule += run.map { ($0, Pace.event) }
    // Show the first and last screens long enough to be read.
    for index in schedule.isEmpty ? [] : [0, schedule.count - 1] {
      schedule[index].milliseconds = max(schedule[index].milliseconds, Pace.shortestStop)
    }
    return schedule
  }

  private static func pause(at stop: StopSummary) -> Int {
    guard let question = stop.question?.question else { return readingTime(of: stop.text) }
    return stop.revealsAnswer
      ? readingTime(of: ([stop.text] + (stop.solution?.reasons ?? [])).joined()) + Pace.shortestStop
      : readingTime(of: ([stop.text] + question.choices).joined()) + Pace.timeToThink
  }

  private static func readingTime(of text: String) -> Int {
    max(text.columns * Pace.perCharacter, Pace.shortestStop)
  }

  /// Returns the chapter title that a recording player lists for a pause in the lesson.
  ///
  /// The title must not reveal the answer to a question.
  private static func marker(for stop: StopSummary, number: Int) -> String {
    let lines: [String] = (stop.revealsAnswer ? "The answer" : stop.text).lines(ofAtMost: 60)
    return "Stop \(number)" + (lines.first.map { ": \($0)" } ?? "") + (lines.count > 1 ? " …" : "")
  }
}
