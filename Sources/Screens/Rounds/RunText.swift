internal import Evidence
internal import PBFT
internal import Simulation

/// The two lines below the picture of a run, each of which stays long enough to be read.
struct RunText: Sendable {
  /// The wordings of one line, longest first, and the wall time for which it has been shown.
  struct Line<Wording: Equatable & Sendable>: Sendable {
    private(set) var wordings: [Wording] = []
    fileprivate(set) var microseconds: Int = 0

    fileprivate mutating func show(_ new: [Wording]) {
      if new != wordings { self = Line(wordings: new) }
    }
  }

  private(set) var headline: Line<String> = Line()
  /// Each wording is divided where a further row should start.
  private(set) var details: Line<[String]> = Line()
  /// The claims of the two lines; nil while they report rounds and waits instead.
  private(set) var status: RunStatus?
  var news: RunStatus.NewsPosition
  /// The step that the text has last been compared with.
  var checkedStep: Int
  /// Whether both lines say what is true at that step.
  private var isCurrent: Bool = false
  /// Whether only time has passed since then; anything that the user does is answered at once.
  var hasOnlyAged: Bool = false

  init(at step: Int) {
    news = RunStatus.NewsPosition(after: step - 1)
    checkedStep = step
  }

  mutating func age(by time: Duration) {
    headline.microseconds += time.microseconds
    details.microseconds += time.microseconds
    hasOnlyAged = true
  }

  /// Returns whether a line has been read, and may be out of date at this step.
  func mayChange(at step: Int, after readingTime: Duration) -> Bool {
    let age: Int =
      status == nil
      ? max(headline.microseconds, details.microseconds)
      : min(headline.microseconds, details.microseconds)
    return age >= readingTime.microseconds && (step != checkedStep || !isCurrent)
  }

  /// Notes that the run has reached a step, while the lines stay as they are.
  mutating func pass(_ step: Int) {
    isCurrent = isCurrent && step == checkedStep
    checkedStep = step
  }

  /// Replaces the lines that have been read; those of a status belong together.
  mutating func show(
    _ newHeadline: [String], _ newDetails: [[String]], of newStatus: RunStatus?,
    after readingTime: Duration
  ) {
    let isHeadlineRead: Bool = headline.microseconds >= readingTime.microseconds
    let areDetailsRead: Bool = details.microseconds >= readingTime.microseconds
    isCurrent = isHeadlineRead && areDetailsRead
    guard isCurrent || status == nil && newStatus == nil else { return }
    if isHeadlineRead { headline.show(newHeadline) }
    if areDetailsRead { details.show(newDetails) }
    status = newStatus
    news = newStatus?.newsPosition ?? RunStatus.NewsPosition(after: checkedStep)
  }

  /// Lets the text be replaced as soon as an echo no longer covers it.
  mutating func hideBehindEcho() {
    news = RunStatus.NewsPosition(after: checkedStep)
    isCurrent = false
    headline.microseconds = .max / 2
    details.microseconds = .max / 2
  }
}
