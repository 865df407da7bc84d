/// Finds a minimal sublist that still passes a test; the caller runs the test on each candidate.
///
/// This is Zeller and Hildebrandt's delta debugging: it removes halves, then quarters, and finally
/// single elements. No single element can be removed from the result.
package struct DeltaDebugger<Element: Sendable>: Sendable {
  /// The shortest list that has passed the test.
  package private(set) var shortestPassingList: [Element]
  /// The start and length of the range that the next candidate leaves out.
  private var (omittedStart, omittedCount): (Int, Int)
  /// Whether the current pass has shortened the list.
  private var hasShrunk: Bool = false

  package init(_ elements: [Element]) {
    shortestPassingList = elements
    (omittedStart, omittedCount) = (0, max(1, elements.count / 2))
  }

  /// The list to test next, or nil when minimisation is complete.
  package var candidate: [Element]? {
    omittedStart < shortestPassingList.count
      ? Array(
        shortestPassingList[..<omittedStart]
          + shortestPassingList[min(omittedStart + omittedCount, shortestPassingList.count)...])
      : nil
  }

  /// Records that the candidate passed the test, and makes `usedElements` the new shortest list.
  ///
  /// Pass the whole candidate, or only part of it if the test did not need the other elements.
  package mutating func accept(_ usedElements: [Element]) {
    (shortestPassingList, hasShrunk) = (usedElements, true)
    startNextPassIfDue()
  }

  /// Records that the candidate failed the test, and moves on to the next range.
  package mutating func reject() {
    omittedStart += omittedCount
    startNextPassIfDue()
  }

  private mutating func startNextPassIfDue() {
    guard omittedStart >= shortestPassingList.count, omittedCount > 1 || hasShrunk else { return }
    (omittedStart, omittedCount, hasShrunk) = (0, max(1, omittedCount / 2), false)
  }
}
