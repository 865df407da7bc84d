internal import Evidence
internal import PBFT
internal import Simulation

/// The two lines below the picture of a run, which stay together long enough to be read.
struct RunText: Sendable {
  /// The wordings of the bold line, longest first.
  private(set) var headlines: [String] = []
  /// The wordings of the second line, each divided where a further row should start.
  private(set) var details: [[String]] = []
  /// Whether the lines give the cluster's status, instead of a round and a wait.
  private(set) var isStatus: Bool = false
  /// The request whose wait the lines describe; the picture stays with it for as long as they do.
  private(set) var request: RequestName?
  private(set) var news: RunStatus.NewsPosition
  /// The wall time for which the lines have been on the screen.
  private(set) var microseconds: Int = 0
  /// The step up to which the run has been checked for urgent events.
  var checkedStep: Int
  /// The step that the lines are about; nil if they are to be replaced as soon as possible.
  private var step: Int?
  /// Whether only time has passed since the last check; what the user does is answered at once.
  var hasOnlyAged: Bool = false

  init(at step: Int) {
    news = RunStatus.NewsPosition(after: step - 1)
    checkedStep = step
  }

  mutating func age(by time: Duration) {
    microseconds += time.microseconds
    hasOnlyAged = true
  }

  /// Returns whether the lines have been read, and the run has moved on.
  func isDue(after readingTime: Duration) -> Bool {
    step == nil || step != checkedStep && microseconds >= readingTime.microseconds
  }

  mutating func show(_ newHeadlines: [String], _ newDetails: [[String]], of status: RunStatus?) {
    if step == nil || newHeadlines != headlines || newDetails != details { microseconds = 0 }
    headlines = newHeadlines
    details = newDetails
    isStatus = status != nil
    request = status?.describedRequest
    news = status?.newsPosition ?? RunStatus.NewsPosition(after: checkedStep)
    step = checkedStep
  }

  /// An echo reports the user's command in the text's place, so the text starts afresh after it.
  mutating func hideBehindEcho() {
    news = RunStatus.NewsPosition(after: checkedStep)
    request = nil
    step = nil
  }
}
