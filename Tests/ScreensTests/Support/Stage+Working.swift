import PBFT

@testable import Screens

extension String {
  /// Whether a picture has these words, be it on two rows.
  func told(_ words: String) -> Bool {
    replacing(#/[\s┃│]+/#, with: " ").contains(words)
  }
}

extension ScreenDriver {
  /// Goes on by a clock that shows a millisecond more at every look.
  @discardableResult
  mutating func goOn(milliseconds: Int) -> UpdateEffect {
    var time = 0
    return model.proceed(until: .milliseconds(milliseconds)) {
      time += 1
      return .milliseconds(time)
    }
  }

  /// Goes on to the end, in pieces.
  mutating func finish(by milliseconds: Int = 70) {
    while model.isWorking { goOn(milliseconds: milliseconds) }
  }
}
