internal import Evidence
internal import Language
internal import Simulation

/// The rows of the Ladder tab around the selected one, found in the history a few chunks at a time.
struct LadderRows: Sendable {
  var filter = LadderFilter()
  /// The selected row; nil selects whichever row is newest.
  var selected: SequenceDiagramIndex?
  /// The rows around the selected one, oldest first; more than any screen shows.
  private(set) var shown: [SequenceDiagramRow] = []
  /// The index of the selected row in `loadedRows`.
  private(set) var index = 0
  /// Whether more rows exist before and after the loaded ones.
  private(set) var goesOn = (before: false, after: false)
  /// The number of matching rows counted so far; nil without a filter.
  private(set) var count: Int?
  /// Whether some rows are still being looked up.
  private(set) var isLookingUp = false
  private(set) var cache = SequenceDiagramCache()
  /// For each chunk, the last step counted and the number of rows that match the filter.
  private var counts: [Int: (last: Int, count: Int)] = [:]
  private var counted = LadderFilter()
  private var folds = false

  var selectedRow: SequenceDiagramRow? {
    selected != nil && shown.indices.contains(index) ? shown[index] : nil
  }

  /// The number of rows that are loaded before and after the selected one.
  static let reach = 120
  /// The number of chunks computed per input, chosen so that they and a jump fit in one frame at 60
  /// frames per second.
  static let budget = 3

  /// Loads the rows for the history's current step.
  ///
  /// While a filter is active, every matching row is shown and STATUS messages are not collapsed.
  mutating func follow(_ history: History, inFlight: [Int: Envelope], foldsStatus: Bool) {
    folds = foldsStatus && !filter.isActive
    let common = cache.follow(history)
    // Another branch may have a different row at this position.
    if let place = selected, place.step > common { selected = nil }
    if counted != filter { counts = [:] }
    for place in counts.keys.sorted() where (counts[place]?.last ?? 0) > common {
      counts[place] = nil
    }
    counted = filter
    isLookingUp = false
    (shown, index, goesOn, count) = ([], 0, (false, false), filter.isActive ? 0 : nil)
    guard history.step > 0 else { return }
    var budget = Self.budget
    gather(history, &budget)
    lookForEnds(history, inFlight, &budget)
    if filter.isActive { count(history, &budget) }
    cache.evict(farFrom: SequenceDiagramCache.place(of: selected?.step ?? history.step))
  }

  /// Returns a chunk from the cache, or computes it if the budget allows; otherwise returns nil.
  private mutating func piece(
    _ place: Int, _ history: History, _ budget: inout Int
  ) -> SequenceDiagramChunk? {
    if !cache.hasChunk(place, of: history) {
      guard budget > 0 else {
        isLookingUp = true
        return nil
      }
      budget -= 1
      cache.computeChunk(place, of: history)
    }
    guard let piece = cache.pieces[place] else { return nil }
    if filter.isActive {
      let last = min((place + 1) * SequenceDiagramCache.stride, history.step)
      if counts[place]?.last != last {
        counts[place] = (
          last, piece.diagramRows.count { $0.place.step <= last && filter.matches($0) }
        )
      }
    }
    return piece
  }

  /// Returns whether a chunk is already known to contain no row that matches the filter.
  private func isEmpty(_ place: Int, _ history: History) -> Bool {
    guard filter.isActive, let known = counts[place] else { return false }
    return known.count == 0
      && known.last == min((place + 1) * SequenceDiagramCache.stride, history.step)
  }

  private mutating func gather(_ history: History, _ budget: inout Int) {
    let end = SequenceDiagramIndex(step: history.step, index: .max)
    let anchor = min(selected ?? end, end)
    let filter = filter
    let (here, last) = (
      SequenceDiagramCache.place(of: anchor.step), SequenceDiagramCache.place(of: history.step)
    )
    // Load one extra row on each side to detect whether more rows exist.
    var before: [SequenceDiagramRow] = []
    for place in stride(from: here, through: 0, by: -1) where !isEmpty(place, history) {
      guard before.count <= Self.reach, let piece = piece(place, history, &budget) else { break }
      let those = piece.diagramRows.filter { $0.place <= anchor && filter.matches($0) }
      before = Array(folded(those + before).suffix(Self.reach + 1))
    }
    var after: [SequenceDiagramRow] = []
    for place in here...last where anchor < end && !isEmpty(place, history) {
      guard after.count <= Self.reach, let piece = piece(place, history, &budget) else { break }
      let those = piece.diagramRows.filter {
        $0.place > anchor && $0.place <= end && filter.matches($0)
      }
      after = Array(folded(after + those).prefix(Self.reach + 1))
    }
    goesOn = (before.count > Self.reach, after.count > Self.reach)
    // Collapse again after joining, because the selected row may be inside a run of STATUS
    // messages.
    shown = folded(Array(before.suffix(Self.reach) + after.prefix(Self.reach)))
    // If the selected row is no longer listed, use the nearest earlier row.
    index = shown.lastIndex { $0.place <= anchor } ?? 0
  }

  private func folded(_ diagramRows: [SequenceDiagramRow]) -> [SequenceDiagramRow] {
    folds ? diagramRows.withStatusFolded : diagramRows
  }

  /// Loads the later chunks in which the listed messages arrive or are lost, which may be long
  /// after they were sent.
  private mutating func lookForEnds(
    _ history: History, _ inFlight: [Int: Envelope], _ budget: inout Int
  ) {
    let end = SequenceDiagramCache.place(of: history.step)
    // Spend the budget on the rows nearest the selection first.
    for diagramRow in shown.indices.sorted(by: { abs($0 - index) < abs($1 - index) }).map({
      shown[$0]
    }) {
      let start = SequenceDiagramCache.place(of: diagramRow.place.step)
      let own = cache.pieces[start]
      for copy in diagramRow.copies where inFlight[copy.id] == nil {
        // Most messages arrive or are lost within the chunk in which they were sent.
        if own?.decides(copy.id, upTo: history.step) ?? false { continue }
        var outcome = DeliveryOutcome()
        for place in start...min(end, start + SequenceDiagramCache.most / 2) {
          guard let piece = piece(place, history, &budget) else { break }
          piece.follow(copy, of: diagramRow, upTo: history.step, &outcome)
          if outcome.state.isFinal { break }
        }
      }
    }
  }

  private mutating func count(_ history: History, _ budget: inout Int) {
    var sum = 0
    for place in 0...SequenceDiagramCache.place(of: history.step) {
      let last = min((place + 1) * SequenceDiagramCache.stride, history.step)
      if counts[place]?.last != last { _ = piece(place, history, &budget) }
      sum += counts[place]?.count ?? 0
    }
    count = sum
  }

  /// The number of matching rows as text, such as `14 rows` or `14 rows so far`.
  var countText: String? {
    count.map { count in
      pluralised(count, "row") + (isLookingUp ? " so far" : "")
    }
  }
}
