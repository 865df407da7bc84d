internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What the linear mode tells of the votes for a number.
extension QuorumsTab {
  static let queries: [TabQuery] = [
    TabQuery(
      "quorums", as: "quorums 2", ofPBFT: true, "show each replica's votes for one sequence number"
    ) { model, words in content(for: model.world).lines(model, words) }
  ]
}

extension [String] {
  /// The first word as a sequence number.
  var firstSequence: SequenceNumber? {
    firstNumber.flatMap { (1...TabQuery.most).contains($0) ? SequenceNumber($0) : nil }
  }
}

extension Model {
  /// The leader's count of the votes for a sequence number.
  func tallyLines(_ n: SequenceNumber) -> [String] {
    var model: Model = self
    model.quorums.sequence = n
    return model.tallies.flatMap(\.plainLines)
  }

  /// How things stand with one sequence number: what the page Quorums shows of it.
  func quorumLines(_ n: SequenceNumber) -> [String] {
    let known = QuorumTable.numbers(in: world)
    guard known[0] <= n, n <= known[known.count - 1] else {
      return [
        "\(n.label) is not in any log; choose a sequence number from \(known[0].number) to "
          + "\(known[known.count - 1].number)"
      ]
    }
    var model = plain
    model.quorums.sequence = n
    model.quorums.strays.follow(history)
    model.quorums.spending.follow(history)
    return Scene(model).plainQuorumLines
  }
}
