import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A sentence from random entries, fields and moments` {
  @Test(arguments: Seeds.sweep(1...40))
  func `has every part in the fields, or Enter asks`(seed: UInt64) throws {
    var random = SplitMix64(seed)
    let settings = ["", "", "n=7", "protocol=vr"][Int(seed % 4)]
    let context = try ScreenDriver(settings).model.questionContext
    var reader = MenuReader(about: .init(replica: ReplicaID(0)), in: context)
    var sureCount = 0
    for _ in 0..<15 {
      let sentence = RandomSentence(from: reader, using: &random)
      guard let choice = reader.choices(for: sentence.text).first, choice.isSure,
        choice.item.refusal == nil
      else { continue }
      sureCount += 1
      if let loss = sentence.loss(in: choice.item) { fail("\(sentence.text): \(loss)", seed) }
    }
    // A reader that always asked would have the property too.
    if sureCount < 3 { fail("only \(sureCount) sentences were applied at once", seed) }
  }

  @Test func `the check notices an entry that drops a part`() throws {
    var random = SplitMix64(1)
    let context = try ScreenDriver("").model.questionContext
    let reader = MenuReader(about: .init(replica: ReplicaID(0)), in: context)
    let sentences = (0..<10).map { _ in RandomSentence(from: reader, using: &random) }
    #expect(sentences.count { $0.loss(in: reader.items[0]) != nil } >= 8)
  }
}
