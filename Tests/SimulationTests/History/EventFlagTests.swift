import PBFT
import Simulation
import Testing

@Suite struct `The event flags of a branch` {
  /// Returns a two-branch history of a cluster under steady load.
  ///
  /// The branches split after step 20, where R2 crashes on the second branch.
  private static func makeForkedHistory() throws -> History {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.load(every: .milliseconds(100)))
    try history.perform(.run(.seconds(1)))
    history.seek(20)
    try history.perform(.crash(r2))
    try history.perform(.run(.seconds(2)))
    return history
  }

  @Test
  func `the event flags for a range of steps are the union of each step's flags`()
    throws
  {
    let history = try Self.makeForkedHistory()
    for branch in history.branches.indices {
      let branchPath = history.path(of: branch)
      var historyOnBranch = history
      historyOnBranch.go(to: branch)
      let end = historyOnBranch.end
      for (first, last) in [(0, end), (1, 1), (15, 25), (60, 130), (63, 64), (end, end)] {
        let range = first...min(max(last, first), end)
        let expected = range.reduce(into: StepMarks()) {
          $0.formUnion(historyOnBranch.eventFlags(of: $1))
        }
        #expect(
          history.eventFlags(in: range, along: branchPath) == expected,
          "\(range) of branch \(branch)")
      }
    }
    #expect(history.forks(along: history.path(of: 0)) == [20])
    #expect(history.forks(along: history.path(of: 1)) == [20])
  }
}
