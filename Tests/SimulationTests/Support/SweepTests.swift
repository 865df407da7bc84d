import SeedSupport
import Testing

@Suite struct `The scale of sweeps` {
  @Test(arguments: [1, 2, 9, 10, 11, 25, 137])
  func `ten samples cover all inputs, and none repeats an input`(count: Int) {
    let samples = (0..<10).map { Sweep.sample(0..<count, offset: $0) }
    #expect(Set(samples.joined()) == Set(0..<count))
    for sample in samples {
      #expect(sample == Set(sample).sorted() && sample.count == min(Sweep.count(count), count))
    }
  }

  @Test(.enabled(if: Seeds.fromEnvironment == nil))
  func `a sweep has its share of the seeds, its minimum and its kept seeds`() {
    let share = UInt64(Sweep.percent)
    #expect(Seeds.sweep(101...200, keeping: [101, 7]) == Array(101...100 + share) + [7])
    #expect(Seeds.sweep(1...2, atLeast: 2).starts(with: [1, 2]))
  }
}
