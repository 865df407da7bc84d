package import Cells
internal import Language
internal import PBFT
internal import Simulation

/// What is looked at where nobody presses keys: for pictures that are made without a screen.
extension Model {
  /// Shows a page at a size, with nothing over it and nothing answered.
  package mutating func show(_ page: Tab, at size: Size) {
    (overlay, hasMotion) = (nil, false)
    _ = perform(.page(page))
    notice = nil
    _ = update(.resize(size))
  }

  /// Starts on a tab, unless the protocol has none of that kind.
  package mutating func start(on page: Tab) {
    if page != self.tab { _ = perform(.page(page)) }
  }

  /// Plays the lesson to one of its stops, or to its end (nil).
  ///
  /// Returns what went wrong on the way, if anything did.
  package mutating func playLesson(to stop: Int? = nil) -> String? {
    while let lesson, !lesson.isOver, lesson.reached.count < stop ?? .max {
      _ = update(.key(.character(" ")))
      if let notice, notice.isRefusal { return notice.text }
    }
    guard let stop, let lesson, lesson.reached.indices.contains(stop - 1),
      lesson.lastPassed(in: history) != stop - 1
    else { return nil }
    goTo(step: 0)
    for _ in 0..<stop { _ = update(.key(.character(" "))) }
    return notice.flatMap { $0.isRefusal ? $0.text : nil }
  }

  /// Goes to a step of the present line.
  package mutating func goTo(step: Int) {
    let start = start
    act(.goTo(step: step, branch: nil))
    updatePreviousWorld(start)
  }

  /// The title of a picture of the screen, for readers who cannot see it.
  package var pictureTitle: String {
    "PBFTScope: the \(tab.title) tab, step \(history.step) of branch "
      + "\(history.branches[history.branch].name)"
  }

  /// What there is to see, in sentences.
  package var pictureDescription: String {
    Scene(self).whereLines.map { $0.sentenceCased + ($0.hasSuffix(".") ? "" : ".") }.joined(
      separator: " ")
  }

  /// What the files of a picture are called, without their endings: `pbftscope-main-57-ladder`.
  package var pictureName: String {
    "pbftscope-\(history.branches[history.branch].name)-\(history.step)-\(tab.typedTitle)"
  }
}
