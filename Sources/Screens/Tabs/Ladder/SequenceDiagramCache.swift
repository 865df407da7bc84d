internal import Evidence
internal import Simulation

/// A cache of the sequence diagram, divided into chunks of consecutive simulation steps.
///
/// Computing a chunk is as slow as jumping to another step, so chunks are computed on demand. Up to
/// `capacity` chunks stay cached while the user moves along the same branch of the history.
struct SequenceDiagramCache: Sendable {
  /// The number of steps per chunk, chosen so that each chunk begins at a history snapshot.
  static let stepsPerChunk = History.snapshotInterval
  /// The maximum number of cached chunks; evicted ones are recomputed when needed.
  static let capacity = 256

  /// The cached parts of the diagram, keyed by index.
  ///
  /// Each covers up to `stepsPerChunk` steps.
  private(set) var chunks: [Int: SequenceDiagramChunk] = [:]
  /// Tracks the history branch that the cached chunks belong to.
  private var cursor = HistoryCursor()

  /// Returns the index of the chunk that contains a step.
  static func chunkIndex(of step: Int) -> Int { max(step - 1, 0) / stepsPerChunk }

  /// Discards the chunks that do not belong to the current branch, and returns the last step that
  /// is still valid.
  mutating func synchronise(with history: History) -> Int {
    let lastCommonStep = cursor.markAllStepsProcessed(in: history)
    for chunkIndex in chunks.keys.sorted()
    where (chunks[chunkIndex]?.lastStep ?? 0) > lastCommonStep {
      chunks[chunkIndex] = nil
    }
    return lastCommonStep
  }

  /// Returns whether a chunk has been computed to its end, or at least to the current step.
  func hasChunk(_ chunkIndex: Int, of history: History) -> Bool {
    (chunks[chunkIndex]?.lastStep ?? 0) >= min((chunkIndex + 1) * Self.stepsPerChunk, history.step)
  }

  /// Computes and caches a chunk, leaving out any steps after the history's current step.
  mutating func computeChunk(_ chunkIndex: Int, of history: History) {
    let lastStep = min((chunkIndex + 1) * Self.stepsPerChunk, history.step)
    var chunk =
      chunks.removeValue(forKey: chunkIndex)
      ?? SequenceDiagramChunk(from: chunkIndex * Self.stepsPerChunk + 1)
    if chunk.lastStep < lastStep {
      history.visit((chunk.lastStep + 1)...lastStep) { chunk.append($0) }
    }
    chunks[chunkIndex] = chunk
  }

  /// Evicts the chunks that are farthest from the given one, if there are too many.
  mutating func evict(farFrom chunkIndex: Int) {
    guard chunks.count > Self.capacity else { return }
    let farthestFirst = chunks.keys.sorted {
      (abs($0 - chunkIndex), $0) > (abs($1 - chunkIndex), $1)
    }
    for chunkIndex in farthestFirst.prefix(chunks.count - Self.capacity * 3 / 4) {
      chunks[chunkIndex] = nil
    }
  }

  /// Returns the consecutive cached chunks that cover `step...last`, stopping at the first missing
  /// or incomplete one.
  func chunks(from step: Int, upTo last: Int) -> [SequenceDiagramChunk] {
    guard step <= last else { return [] }
    var result: [SequenceDiagramChunk] = []
    for chunkIndex in Self.chunkIndex(of: step)...Self.chunkIndex(of: last) {
      guard let chunk = chunks[chunkIndex],
        chunk.lastStep >= min((chunkIndex + 1) * Self.stepsPerChunk, last)
      else {
        break
      }
      result.append(chunk)
    }
    return result
  }
}

extension [SequenceDiagramChunk] {
  /// Returns what has happened to one recipient's copy of a message by `step`, such as its arrival
  /// or loss.
  func outcome(
    of copy: SequenceDiagramRow.RecipientCopy, _ diagramRow: SequenceDiagramRow, upTo step: Int,
    inFlight: [Int: Envelope]
  ) -> DeliveryOutcome {
    var outcome = DeliveryOutcome()
    let envelope = inFlight[copy.id]
    for chunk in self where chunk.lastStep >= diagramRow.position.step && chunk.firstStep <= step {
      chunk.applyEvents(for: copy, of: diagramRow, upTo: step, to: &outcome)
      if outcome.state.isFinal { break }
      if envelope != nil, chunk.lastStep >= step { break }
    }
    if let envelope {
      outcome.state.status = DeliveryStatus(due: envelope.due)
    } else if !outcome.category.isFinal {
      outcome.state.status = .unknown
    }
    // Only a message that has arrived can be marked as delivered out of order.
    if !outcome.category.hasArrived { outcome.isOvertaken = false }
    return outcome
  }
}
