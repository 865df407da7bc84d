internal import PBFT
internal import Simulation

/// The steps whose messages a ``MessageDiagramLog`` keeps: the recent ones, and those of a long wait.
struct RetainedSteps {
  private static let maxStepsOfAnswer: Int = 8_192
  /// Of a very long wait, this many blocks are kept from its start.
  private static let blocksOfWait: Int = 3

  let first: Int
  /// The middle of a very long wait, which is left out so that a jump into it need not replay all of it.
  let gap: Range<Int>?

  /// `keptStep` is the step at which a request was sent that must be kept even if it has its result.
  init(of history: History, keeping keptStep: Int?) {
    let world = history.world
    // The history is divided into equal blocks, and the current and previous blocks are kept. Larger
    // clusters need larger blocks, because with n replicas a request takes about 2n² steps in PBFT
    // and 3n in the other protocols.
    let count = world.settings.machineCount
    let blockLength = world.supports(.certificates) ? max(16 * count * count, 512) : 64 * count
    let anchor = Self.startOfAnswer(in: history) ?? history.step
    let firstRecent = max(anchor / blockLength - 1, 0) * blockLength + 1
    let sendStep = [keptStep, world.oldestOpenRequest?.sendStep].compactMap(\.self).reduce(
      firstRecent, min)
    first = (sendStep - 1) / blockLength * blockLength + 1
    let gapStart = first + Self.blocksOfWait * blockLength
    gap = gapStart < firstRecent ? gapStart..<firstRecent : nil
  }

  /// The answer to a question is kept whole, unless it is very long or has no end.
  private static func startOfAnswer(in history: History) -> Int? {
    guard history.world.loadInterval == nil, let start = history.latestQuestion?.start else {
      return nil
    }
    return history.step - start <= maxStepsOfAnswer ? start : nil
  }
}
