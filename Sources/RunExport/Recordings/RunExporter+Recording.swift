internal import Cells
internal import FileFormats
internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

/// How long a recording shows each screen, in milliseconds.
private enum ScreenDuration {
  static let perEvent: Int = 600
  /// The maximum playback time for the events before a lesson stop (a point where the lesson waits
  /// for the user).
  ///
  /// Playback is sped up to fit this time. In a lesson, the limit also applies to the events before
  /// a text annotation.
  static let maxTotalBetweenStops: Int = 20_000
  /// The minimum time per screen; if playback must be faster than this, some screens are skipped.
  static let minPerScreen: Int = 200
  static let minReadingTime: Int = 2_500
  /// The reading time per character: 150 words a minute, at six characters a word.
  static let perCharacter: Int = 66
  static let extraTimePerQuestion: Int = 5_000
}

/// Exports a run as a screen recording, paced for a lecture.
extension RunExporter {
  private static let maxAsciicastFrames: Int = 5_000
  private static let maxAnimationFrames: Int = 200

  func recording(_ plan: ExportPlan, isAnimation: Bool) throws(ExportError) -> Output {
    guard let size = Size(ofScreen: options.screenSize ?? "100x30") else {
      throw ExportError("--size \(options.screenSize ?? ""): \(Size.invalidScreenSizeMessage)")
    }
    let lessonStops: [LessonStopSummary] = lessonStopSummaries
    let frames: [Frame] = try frames(of: plan, includingStops: !lessonStops.isEmpty)
      .flatMap(\.oneForEachScreen)
    let schedule: [(frame: Frame, milliseconds: Int)] = Self.schedule(frames, lessonStops)
    let limit: Int = isAnimation ? Self.maxAnimationFrames : Self.maxAsciicastFrames
    guard schedule.count <= limit else {
      throw ExportError(
        tooLarge:
          "the recording would have \(schedule.count) screens, and this format holds \(limit)",
        frames,
        limit: limit)
    }
    var screenModel: Model = lessonStops.isEmpty ? Model(history: model.history) : model
    var recording: Recording = Recording(
      title: title, size: size, theme: screenModel.preferences.theme)
    let lastStep: Int = plan.steps.upperBound
    for (frame, milliseconds) in schedule {
      try report(.drawing, step: frame.moment.step, of: lastStep)
      let chapterTitleParts: [String] = [
        frame.lessonStopIndex.map { Self.chapterTitle(for: lessonStops[$0], number: $0 + 1) },
        frame.note,
      ].compactMap { $0 }
      recording.append(
        screenModel.screenshot(
          at: frame.moment, stopIndex: frame.lessonStopIndex, note: frame.notes.first, size: size),
        milliseconds: milliseconds,
        chapterTitle: chapterTitleParts.isEmpty
          ? nil : chapterTitleParts.joined(separator: " Note: "))
    }
    let seconds: Int = (recording.durationInMilliseconds + 500) / 1_000
    let narration: String = frames.compactMap(\.lessonStopIndex).map { lessonStops[$0].text }
      .joined(separator: " ")
    return Output(
      text: isAnimation ? recording.animatedSVG(description: narration) : recording.asciicast,
      summary: "\(seconds / 60) min \(seconds % 60) s")
  }

  /// Returns the frames to show, each with its display time.
  private static func schedule(_ frames: [Frame], _ stops: [LessonStopSummary])
    -> [(frame: Frame, milliseconds: Int)]
  {
    var schedule: [(frame: Frame, milliseconds: Int)] = []
    var framesSinceStop: [Frame] = []
    for frame in frames {
      guard frame.lessonStopIndex != nil || frame.note != nil else {
        framesSinceStop.append(frame)
        continue
      }
      let isSpedUp: Bool =
        !stops.isEmpty
        && framesSinceStop.count * ScreenDuration.perEvent > ScreenDuration.maxTotalBetweenStops
      let shownFrameCount: Int =
        isSpedUp
        ? min(
          framesSinceStop.count, ScreenDuration.maxTotalBetweenStops / ScreenDuration.minPerScreen
        )
        : framesSinceStop.count
      schedule += (0..<shownFrameCount).map {
        (
          framesSinceStop[$0 * framesSinceStop.count / shownFrameCount],
          isSpedUp
            ? ScreenDuration.maxTotalBetweenStops / shownFrameCount : ScreenDuration.perEvent
        )
      }
      schedule.append(
        (
          frame,
          (frame.lessonStopIndex.map { displayTime(at: stops[$0]) } ?? 0)
            + (frame.note.map(readingTime) ?? 0)
        )
      )
      framesSinceStop = []
    }
    schedule += framesSinceStop.map { ($0, ScreenDuration.perEvent) }
    // Show the first and last screens long enough to be read.
    for index in schedule.isEmpty ? [] : [0, schedule.count - 1] {
      schedule[index].milliseconds = max(
        schedule[index].milliseconds, ScreenDuration.minReadingTime)
    }
    return schedule
  }

  private static func displayTime(at stop: LessonStopSummary) -> Int {
    guard let question = stop.question?.question else { return readingTime(of: stop.text) }
    return stop.revealsAnswer
      ? readingTime(of: ([stop.text] + (stop.solution?.explanationTexts ?? [])).joined())
        + ScreenDuration.minReadingTime
      : readingTime(of: ([stop.text] + question.choices).joined())
        + ScreenDuration.extraTimePerQuestion
  }

  private static func readingTime(of text: String) -> Int {
    max(text.columns * ScreenDuration.perCharacter, ScreenDuration.minReadingTime)
  }

  /// Returns the title of the recording's chapter that starts at a lesson stop, such as `Stop 3:
  /// The answer`.
  ///
  /// Viewers can see the list of chapters, so a title must not reveal the answer to a question.
  private static func chapterTitle(for stop: LessonStopSummary, number: Int) -> String {
    let lines: [String] = (stop.revealsAnswer ? "The answer" : stop.text).lines(ofAtMost: 60)
    return "Stop \(number)" + (lines.first.map { ": \($0)" } ?? "") + (lines.count > 1 ? " …" : "")
  }
}

extension Frame {
  /// The frame itself, followed by one for each note that has a screen of its own.
  fileprivate var oneForEachScreen: [Frame] {
    func hasOwnScreen(_ note: Note) -> Bool { !(note.screen?.isScripted ?? true) }
    func frame(with notes: [Note], atStop stop: Int?) -> Frame {
      Frame(
        stepRangeIndex: stepRangeIndex, moment: moment, lessonStopIndex: stop, notes: notes,
        isLast: isLast, isInAnswer: isInAnswer)
    }
    let own: [Frame] = notes.filter(hasOwnScreen).map { frame(with: [$0], atStop: nil) }
    let first: Frame = frame(with: notes.filter { !hasOwnScreen($0) }, atStop: lessonStopIndex)
    let addsNothing: Bool = !own.isEmpty && lessonStopIndex == nil && first.notes.isEmpty
    return addsNothing ? own : [first] + own
  }
}
