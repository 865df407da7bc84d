internal import Evidence
internal import Language
internal import Simulation

/// Loads and holds the rows around the selection in the Ladder tab's sequence diagram.
///
/// The history is divided into chunks of consecutive steps, and the rows are loaded a few chunks at
/// a time.
struct LadderRowLoader: Sendable {
  var filter = LadderFilter()
  /// The selected row; nil selects whichever row is newest.
  var selectedPosition: SequenceDiagramIndex?
  /// The rows around the selected row, oldest first.
  private(set) var loadedRows: [SequenceDiagramRow] = []
  /// The index of the selected row in `loadedRows`.
  private(set) var selectedIndex = 0
  /// Whether more rows are known to exist before and after the loaded ones.
  private(set) var hasMoreRows = (before: false, after: false)
  /// The number of matching rows counted so far; nil without a filter.
  private(set) var matchCount: Int?
  /// Whether `update` must be called again, because its last call could not load all the history
  /// that it needed.
  private(set) var isScanningHistory = false
  private(set) var cache = SequenceDiagramCache()
  /// For each chunk of history steps, the last step examined and the number of rows that match the
  /// filter.
  private var matchCountsByChunk: [Int: (last: Int, count: Int)] = [:]
  /// The filter that `matchCountsByChunk` was computed for.
  private var filterOfCachedCounts = LadderFilter()
  private var collapsesStatusMessages = false

  var selectedRow: SequenceDiagramRow? {
    selectedPosition != nil && loadedRows.indices.contains(selectedIndex)
      ? loadedRows[selectedIndex] : nil
  }

  /// The maximum number of rows to load on each side of the selection, chosen to be more than a
  /// screen normally shows.
  static let maxRowsPerDirection = 120
  /// The maximum number of chunks (blocks of history steps) that one update loads.
  ///
  /// The aim is to respond within 1/60 of a second, even to a key press that also moves through the
  /// history.
  static let maxChunkLoadsPerUpdate = 3

  /// Loads the rows around the selection, up to the history's current step.
  ///
  /// If `foldsStatus` is true and no filter is active, consecutive STATUS messages share one row.
  mutating func update(_ history: History, inFlight: [Int: Envelope], foldsStatus: Bool) {
    collapsesStatusMessages = foldsStatus && !filter.isActive
    let lastCommonStep = cache.synchronise(with: history)
    // After a switch to another history branch, the rows after the last shared step may differ.
    // Clear the selection if it is among them.
    if let position = selectedPosition, position.step > lastCommonStep { selectedPosition = nil }
    if filterOfCachedCounts != filter { matchCountsByChunk = [:] }
    for chunkIndex in matchCountsByChunk.keys.sorted()
    where (matchCountsByChunk[chunkIndex]?.last ?? 0) > lastCommonStep {
      matchCountsByChunk[chunkIndex] = nil
    }
    filterOfCachedCounts = filter
    isScanningHistory = false
    (loadedRows, selectedIndex, hasMoreRows, matchCount) = (
      [], 0, (false, false), filter.isActive ? 0 : nil
    )
    guard history.step > 0 else { return }
    var remainingChunkLoads = Self.maxChunkLoadsPerUpdate
    loadRows(history, &remainingChunkLoads)
    loadDeliveryOutcomes(history, inFlight, &remainingChunkLoads)
    if filter.isActive { countMatchingRows(history, &remainingChunkLoads) }
    cache.evict(
      farFrom: SequenceDiagramCache.chunkIndex(of: selectedPosition?.step ?? history.step))
  }

  /// Returns the diagram rows for one chunk of history steps.
  ///
  /// Computing a chunk that is not cached decrements `remainingChunkLoads`. If no loads remain, the
  /// result for such a chunk is nil.
  private mutating func chunk(
    _ chunkIndex: Int, _ history: History, _ remainingChunkLoads: inout Int
  ) -> SequenceDiagramChunk? {
    if !cache.hasChunk(chunkIndex, of: history) {
      guard remainingChunkLoads > 0 else {
        isScanningHistory = true
        return nil
      }
      remainingChunkLoads -= 1
      cache.computeChunk(chunkIndex, of: history)
    }
    guard let chunk = cache.chunks[chunkIndex] else { return nil }
    if filter.isActive {
      let lastStep = min((chunkIndex + 1) * SequenceDiagramCache.stepsPerChunk, history.step)
      if matchCountsByChunk[chunkIndex]?.last != lastStep {
        matchCountsByChunk[chunkIndex] = (
          lastStep, chunk.diagramRows.count { $0.position.step <= lastStep && filter.matches($0) }
        )
      }
    }
    return chunk
  }

  /// Returns whether a block of history steps is already known to have no row that matches the
  /// filter.
  private func hasNoMatches(_ chunkIndex: Int, _ history: History) -> Bool {
    guard filter.isActive, let cachedMatchCount = matchCountsByChunk[chunkIndex] else {
      return false
    }
    return cachedMatchCount.count == 0
      && cachedMatchCount.last
        == min((chunkIndex + 1) * SequenceDiagramCache.stepsPerChunk, history.step)
  }

  private mutating func loadRows(_ history: History, _ remainingChunkLoads: inout Int) {
    let end = SequenceDiagramIndex(step: history.step, index: .max)
    let centrePosition = min(selectedPosition ?? end, end)
    let filter = filter
    let (centreChunk, lastChunk) = (
      SequenceDiagramCache.chunkIndex(of: centrePosition.step),
      SequenceDiagramCache.chunkIndex(of: history.step)
    )
    // Load one extra row on each side to detect whether more rows exist.
    var earlierRows: [SequenceDiagramRow] = []
    for chunkIndex in stride(from: centreChunk, through: 0, by: -1)
    where !hasNoMatches(chunkIndex, history) {
      guard earlierRows.count <= Self.maxRowsPerDirection,
        let chunk = chunk(chunkIndex, history, &remainingChunkLoads)
      else {
        break
      }
      let matchingRows = chunk.diagramRows.filter {
        $0.position <= centrePosition && filter.matches($0)
      }
      earlierRows = Array(
        collapsingStatusRows(matchingRows + earlierRows).suffix(Self.maxRowsPerDirection + 1))
    }
    var laterRows: [SequenceDiagramRow] = []
    for chunkIndex in centreChunk...lastChunk
    where centrePosition < end && !hasNoMatches(chunkIndex, history) {
      guard laterRows.count <= Self.maxRowsPerDirection,
        let chunk = chunk(chunkIndex, history, &remainingChunkLoads)
      else {
        break
      }
      let matchingRows = chunk.diagramRows.filter {
        $0.position > centrePosition && $0.position <= end && filter.matches($0)
      }
      laterRows = Array(
        collapsingStatusRows(laterRows + matchingRows).prefix(Self.maxRowsPerDirection + 1))
    }
    hasMoreRows = (
      earlierRows.count > Self.maxRowsPerDirection, laterRows.count > Self.maxRowsPerDirection
    )
    // Merge consecutive STATUS rows again, because a series of them may span the boundary between
    // the two lists.
    loadedRows = collapsingStatusRows(
      Array(
        earlierRows.suffix(Self.maxRowsPerDirection) + laterRows.prefix(Self.maxRowsPerDirection)))
    // If the selected row is no longer listed, use the nearest earlier row.
    selectedIndex = loadedRows.lastIndex { $0.position <= centrePosition } ?? 0
  }

  private func collapsingStatusRows(_ diagramRows: [SequenceDiagramRow]) -> [SequenceDiagramRow] {
    collapsesStatusMessages ? diagramRows.collapsingStatusExchanges : diagramRows
  }

  /// Loads more history to find out whether each message in `loadedRows` arrived or was lost.
  ///
  /// A message may arrive long after it was sent, so the search for its outcome gives up after
  /// about `SequenceDiagramCache.capacity / 2` chunks of history.
  private mutating func loadDeliveryOutcomes(
    _ history: History, _ inFlight: [Int: Envelope], _ remainingChunkLoads: inout Int
  ) {
    let lastChunkIndex = SequenceDiagramCache.chunkIndex(of: history.step)
    // Start with the rows nearest the selection, because `remainingChunkLoads` may run out.
    for diagramRow in loadedRows.indices.sorted(by: {
      abs($0 - selectedIndex) < abs($1 - selectedIndex)
    }).map({
      loadedRows[$0]
    }) {
      let rowChunkIndex = SequenceDiagramCache.chunkIndex(of: diagramRow.position.step)
      let chunkContainingRow = cache.chunks[rowChunkIndex]
      for copy in diagramRow.recipientCopies where inFlight[copy.id] == nil {
        // Usually the message arrived or was lost soon after it was sent, so no later history has
        // to be loaded.
        if chunkContainingRow?.hasFinalStatus(for: copy.id, upTo: history.step) ?? false {
          continue
        }
        var outcome = DeliveryOutcome()
        for chunkIndex
          in rowChunkIndex...min(
            lastChunkIndex, rowChunkIndex + SequenceDiagramCache.capacity / 2)
        {
          guard let chunk = chunk(chunkIndex, history, &remainingChunkLoads) else { break }
          chunk.applyEvents(for: copy, of: diagramRow, upTo: history.step, to: &outcome)
          if outcome.state.isFinal { break }
        }
      }
    }
  }

  private mutating func countMatchingRows(_ history: History, _ remainingChunkLoads: inout Int) {
    var matchingRowCount = 0
    for chunkIndex in 0...SequenceDiagramCache.chunkIndex(of: history.step) {
      let lastStep = min((chunkIndex + 1) * SequenceDiagramCache.stepsPerChunk, history.step)
      if matchCountsByChunk[chunkIndex]?.last != lastStep {
        _ = chunk(chunkIndex, history, &remainingChunkLoads)
      }
      matchingRowCount += matchCountsByChunk[chunkIndex]?.count ?? 0
    }
    matchCount = matchingRowCount
  }

  /// The number of matching rows as text, such as `14 rows` or `14 rows so far`.
  var countText: String? {
    matchCount.map { count in
      pluralised(count, "row") + (isScanningHistory ? " so far" : "")
    }
  }
}
