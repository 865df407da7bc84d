private import Foundation

/// The common scale of all sweeps, which are tests that repeat a check for many seeds or inputs.
///
/// A test states its full count. `make test` runs a tenth of it, and `make test-long` all of it.
public enum Sweep {
  /// The share of the full counts that runs, which `PBFT_SCALE` may set to more than 100.
  public static let percent: Int = {
    guard let text = ProcessInfo.processInfo.environment["PBFT_SCALE"] else { return 10 }
    guard let percent = Int(text), (10...1_000_000).contains(percent) else {
      print("pbftscope: PBFT_SCALE is '\(text)'; give a percentage from 10 to 1000000, such as 100")
      exit(2)
    }
    return percent
  }()

  /// Whether the counts are above the full ones, in which case some tests print their totals.
  public static let isExtended: Bool = percent > 100

  /// Scales a number of repetitions, rounding up.
  ///
  /// `minimumCount` is the number that the test needs to reach each of its cases.
  public static func count(_ fullCount: Int, atLeast minimumCount: Int = 1) -> Int {
    max((fullCount * percent + 99) / 100, minimumCount)
  }

  /// Scales a number that a total over the sweep must exceed.
  ///
  /// The result may be 0, so compare with `>`: a sweep that checks nothing must still fail. It does
  /// not grow above the full counts, because some totals have an upper limit.
  public static func threshold(_ fullThreshold: Int) -> Int {
    fullThreshold * min(percent, 100) / 100
  }

  /// Returns the scaled share of some inputs, evenly spread and in their order.
  ///
  /// Each `offset` chooses other inputs. In nested loops, pass the outer index, so that ten
  /// consecutive offsets together cover all inputs.
  public static func sample<Input>(_ inputs: some Sequence<Input>, offset: Int = 0) -> [Input] {
    let all: [Input] = Array(inputs)
    let sampleCount: Int = min(count(all.count), all.count)
    let indices: [Int] = (0..<sampleCount).map {
      ($0 * all.count / sampleCount + offset) % all.count
    }
    return indices.sorted().map { all[$0] }
  }
}
