/// Shortens a list for as long as a test still passes, one test at a time.
///
/// This is Zeller and Hildebrandt's delta debugging: it leaves out halves, then quarters, and at last
/// single elements. In the end no single element can be left out.
struct DeltaDebugger<Element: Sendable>: Sendable {
  /// The shortest list that has passed.
  private(set) var kept: [Element]
  /// The part that the candidate leaves out.
  private var (start, size): (Int, Int)
  /// Whether the present pass over the list has shortened it.
  private var hasShrunk: Bool = false

  init(_ elements: [Element]) {
    kept = elements
    (start, size) = (0, max(1, elements.count / 2))
  }

  /// The list to test next; nil when it is done.
  var candidate: [Element]? {
    start < kept.count ? Array(kept[..<start] + kept[min(start + size, kept.count)...]) : nil
  }

  /// The candidate has passed, and these of its elements were used.
  mutating func accept(_ used: [Element]) {
    (kept, hasShrunk) = (used, true)
    startNextPassIfDue()
  }

  /// The candidate has failed.
  mutating func reject() {
    start += size
    startNextPassIfDue()
  }

  private mutating func startNextPassIfDue() {
    guard start >= kept.count, size > 1 || hasShrunk else { return }
    (start, size, hasShrunk) = (0, max(1, size / 2), false)
  }
}
