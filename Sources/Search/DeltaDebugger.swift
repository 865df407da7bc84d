/// Shortens a list for as long as a test still passes, one test at a time.
///
/// This is Zeller and Hildebrandt's delta debugging: it removes halves, then quarters, and finally
/// single elements. No single element can be removed from the result.
struct DeltaDebugger<Element: Sendable>: Sendable {
  /// The shortest list that has passed the test.
  private(set) var shortestPassing: [Element]
  /// The start and length of the range that the next candidate leaves out.
  private var (start, size): (Int, Int)
  /// Whether the current pass has shortened the list.
  private var hasShrunk: Bool = false

  init(_ elements: [Element]) {
    shortestPassing = elements
    (start, size) = (0, max(1, elements.count / 2))
  }

  /// The list to test next, or nil when minimisation is complete.
  var candidate: [Element]? {
    start < shortestPassing.count
      ? Array(
        shortestPassing[..<start] + shortestPassing[min(start + size, shortestPassing.count)...])
      : nil
  }

  /// Records that the candidate passed the test, and keeps only the elements that the test used.
  mutating func accept(_ used: [Element]) {
    (shortestPassing, hasShrunk) = (used, true)
    startNextPassIfDue()
  }

  /// Records that the candidate failed the test, and moves on to the next range.
  mutating func reject() {
    start += size
    startNextPassIfDue()
  }

  private mutating func startNextPassIfDue() {
    guard start >= shortestPassing.count, size > 1 || hasShrunk else { return }
    (start, size, hasShrunk) = (0, max(1, size / 2), false)
  }
}
