internal import Simulation

/// The branches and notes that a session had at one time, by which a later state is compared with it.
struct SessionWork: Equatable {
  private struct BranchWork: Equatable {
    let end: Int
    let notes: [Note]
  }

  private let branchesByID: [Int: BranchWork]

  init(_ history: History) {
    branchesByID = Dictionary(
      uniqueKeysWithValues: history.branches.map {
        ($0.id, BranchWork(end: $0.end, notes: $0.notes))
      })
  }

  /// Returns whether the history still has all these branches and notes; a branch can only grow.
  func isPart(of history: History) -> Bool {
    let later: SessionWork = SessionWork(history)
    return branchesByID.allSatisfy { id, branch in
      later.branchesByID[id].map { Set($0.notes).isSuperset(of: branch.notes) } ?? false
    }
  }
}
