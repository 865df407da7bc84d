internal import Evidence
internal import Simulation

/// The sequence diagram of a whole branch, computed in chunks on demand.
///
/// A chunk is computed only if it is shown, or if it decides the outcome of a message that is
/// shown, because a chunk costs as much as a jump to one step. Chunks stay cached while time moves
/// along the branch.
struct SequenceDiagramCache: Sendable {
  /// The number of steps per chunk, chosen so that each chunk begins at a history snapshot.
  static let stride = History.stride
  /// The maximum number of cached chunks; evicted ones are recomputed when needed.
  static let most = 256

  /// The cached chunks, keyed by chunk index.
  private(set) var pieces: [Int: SequenceDiagramChunk] = [:]
  /// Tracks the history branch that the cached chunks belong to.
  private var trail = HistoryCursor()

  /// Returns the index of the chunk that contains a step.
  static func place(of step: Int) -> Int { max(step - 1, 0) / stride }

  /// Discards the chunks that do not belong to the current branch, and returns the last step that
  /// is still valid.
  mutating func follow(_ history: History) -> Int {
    let common = trail.turn(to: history)
    for place in pieces.keys.sorted() where (pieces[place]?.last ?? 0) > common {
      pieces[place] = nil
    }
    return common
  }

  /// Returns whether a chunk is cached up to its end or the current step, whichever comes first.
  func hasChunk(_ place: Int, of history: History) -> Bool {
    (pieces[place]?.last ?? 0) >= min((place + 1) * Self.stride, history.step)
  }

  /// Computes a chunk up to its end or the current step, whichever comes first.
  mutating func computeChunk(_ place: Int, of history: History) {
    let last = min((place + 1) * Self.stride, history.step)
    var piece =
      pieces.removeValue(forKey: place) ?? SequenceDiagramChunk(from: place * Self.stride + 1)
    if piece.last < last {
      history.visit((piece.last + 1)...last) { piece.append($0) }
    }
    pieces[place] = piece
  }

  /// Evicts the chunks that are farthest from the given one, if there are too many.
  mutating func evict(farFrom place: Int) {
    guard pieces.count > Self.most else { return }
    let far = pieces.keys.sorted { (abs($0 - place), $0) > (abs($1 - place), $1) }
    for place in far.prefix(pieces.count - Self.most * 3 / 4) { pieces[place] = nil }
  }

  /// Returns the consecutive cached chunks that cover `step...last`, stopping at the first missing
  /// one.
  func pieces(from step: Int, upTo last: Int) -> [SequenceDiagramChunk] {
    guard step <= last else { return [] }
    var known: [SequenceDiagramChunk] = []
    for place in Self.place(of: step)...Self.place(of: last) {
      guard let piece = pieces[place], piece.last >= min((place + 1) * Self.stride, last) else {
        break
      }
      known.append(piece)
    }
    return known
  }
}

extension [SequenceDiagramChunk] {
  /// Returns the delivery outcome, as of `step`, of one of a row's message copies.
  func outcome(
    of copy: SequenceDiagramRow.Copy, _ diagramRow: SequenceDiagramRow, upTo step: Int,
    inFlight: [Int: Envelope]
  ) -> DeliveryOutcome {
    var outcome = DeliveryOutcome()
    let envelope = inFlight[copy.id]
    for piece in self where piece.last >= diagramRow.place.step && piece.first <= step {
      piece.follow(copy, of: diagramRow, upTo: step, &outcome)
      if outcome.state.isFinal { break }
      // The copy is still in flight, so later chunks cannot hold its outcome.
      if envelope != nil, piece.last >= step { break }
    }
    if let envelope {
      outcome.state.status = DeliveryStatus(due: envelope.due)
    } else if !outcome.fate.isLast {
      outcome.state.status = .unknown
    }
    // Mark a copy as overtaken only once it has arrived.
    if !outcome.fate.hasArrived { outcome.isOvertaken = false }
    return outcome
  }
}
