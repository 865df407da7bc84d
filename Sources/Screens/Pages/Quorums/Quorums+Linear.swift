internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What the linear mode tells of the votes for a number.
extension QuorumsEntry {
  static let words: [PageWord] = [
    PageWord(
      "quorums", as: "quorums 2", ofPBFT: true, "show each replica's votes for one sequence number"
    ) { model, words in
      guard let n = words.firstNumber, (1...PageWord.most).contains(n) else { return nil }
      if !model.world.supports(.certificates) {
        var model = model
        model.quorums.sequence = SequenceNumber(n)
        return model.tallies.flatMap(\.spoken)
      }
      return model.quorumLines(SequenceNumber(n))
    }
  ]
}

extension Model {
  /// How things stand with one sequence number: what the page Quorums shows of it.
  fileprivate func quorumLines(_ n: SequenceNumber) -> [String] {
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
    return Scene(model).spokenQuorums
  }
}
