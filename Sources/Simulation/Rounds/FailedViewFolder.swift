internal import PBFT

/// Keeps the rounds of the first view that fails, and folds those of the next ones into one.
///
/// A view has failed if the next view change begins before any request is executed.
struct FailedViewFolder {
  /// Views can fail for ever, so a folded round ends once it is this long.
  private static let longestFold: Duration = .seconds(60)

  private(set) var rounds: [Round] = []
  /// The latest view that was requested since the last progress.
  private var view: View?
  /// The rounds of a view that follows a failed one, and may yet succeed.
  private var attempt: [Round] = []
  private var folded: Round?

  var holdsRounds: Bool { !attempt.isEmpty }

  mutating func add(_ round: Round) {
    let isProgress: Bool = round.events.contains {
      [.executed, .result, .command, .transfer].contains($0.kind)
    }
    if isProgress {
      release()
      view = nil
    }
    guard round.kind == .viewChange, let next = round.opening.view, view.map({ $0 < next }) ?? true
    else { return holdsRounds ? attempt.append(round) : rounds.append(round) }
    defer { view = next }
    guard view != nil else { return rounds.append(round) }
    if let first = attempt.first {
      var fold: Round =
        folded.take()
        ?? Round(kind: .failedViews, opening: first.opening, events: [])
      fold.events += attempt.flatMap(\.events)
      let isLong: Bool = round.opening.source.time > fold.opening.source.time + Self.longestFold
      if isLong { rounds.append(fold) } else { folded = fold }
    }
    attempt = [round]
  }

  /// Passes on the rounds that were held back.
  mutating func release() {
    rounds += [folded.take()].compactMap(\.self) + attempt
    attempt = []
  }
}
