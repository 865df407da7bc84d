internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// How many messages a request has cost.
extension Scene {
  /// The messages of each request of the number, the longest text first.
  func spent(_ content: QuorumsContent) -> [String] {
    let table = content.table
    let requests = table.digests.flatMap { digest in
      table.batches.first { $0.digest == digest }?.requests ?? []
    }
    let names = requests.map { RequestName($0) }.uniqued()
    let ideal = Cost(ofOneRequestIn: world.settings(at: table.sequence).members.cluster)
    guard !names.isEmpty else {
      return [
        "in the normal case, a request costs \(ideal.total) messages: \(parts(ideal))",
        "in the normal case, a request costs \(ideal.total) messages",
      ]
    }
    let costs = names.map { ($0, model.quorums.spending.cost(of: $0, upTo: world.step)) }
    if let batch: Cost = costs.first?.1, batch.sharers > 1, batch.sharers == costs.count {
      let shared: Int = batch.prePrepares + batch.prepares + batch.commits
      let votes: String = "\(batch.sharers) requests shared \(shared) messages"
      return ["\(votes) (PRE-PREPARE, PREPARE and COMMIT)", votes]
    }
    let whole: String = costs.map { "\($0.0) used \(costLabel($0.1))" }.joined(separator: ", ")
    let summed: String = costs.map { "\($0.0) used \($0.1.total) messages (\(sum($0.1)))" }
      .joined(separator: ", ")
    let short: String = costs.map { "\($0.0) used \($0.1.total)" }.joined(separator: ", ")
    let normal: String = "normal case: \(ideal.total)"
    return [
      "\(whole); normal case: \(costLabel(ideal))", "\(whole); \(normal)",
      "\(summed); \(normal)", "\(short) messages; \(normal)", "\(short) messages",
    ]
  }

  /// `1+3+9+12+4 by phase`.
  private func sum(_ cost: Cost) -> String {
    "\(cost.requests)+\(cost.prePrepares)+\(cost.prepares)+\(cost.commits)+\(cost.replies) by phase"
  }

  /// `29 (1 REQUEST, 3 PRE-PREPARE, 9 PREPARE, 12 COMMIT, 4 REPLY)`.
  func costLabel(_ cost: Cost) -> String {
    "\(cost.total) (\(parts(cost)))"
      + (cost.sharers > 1 ? ", votes shared by \(cost.sharers) requests" : "")
  }

  private func parts(_ cost: Cost) -> String {
    let parts: [(count: Int, kind: Message.Kind)] = [
      (cost.requests, .request), (cost.prePrepares, .prePrepare), (cost.prepares, .prepare),
      (cost.commits, .commit), (cost.replies, .reply),
    ]
    return parts.map { "\($0.count) \($0.kind.rawValue)" }.joined(separator: ", ")
  }
}
