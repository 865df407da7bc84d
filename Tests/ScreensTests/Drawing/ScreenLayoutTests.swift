import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// For any tab, size and simulation state, drawing must not trap, panes must not overlap, and
/// required text must be visible.
@Suite struct `Screen layout for every tab, size and simulation state` {
  @Test(arguments: [4, 6, 13, 16])
  func
    `every tab has a valid layout at random sizes in random simulations`(
      _ replicaCount: Int
    ) throws
  {
    for round in 0..<Sweep.count(4) {
      var randomSource = SeededRandom(seed: UInt64(replicaCount * 100 + round))
      var driver = try RandomScreens.makeDriver(replicas: replicaCount, &randomSource)
      for (tabIndex, tab) in Tab.allCases.enumerated() {
        for window in Sweep.sample(RandomScreens.windowOpeningKeys, offset: replicaCount + tabIndex)
        {
          driver.model = RandomScreens.randomisedModel(driver.model, tab, window, &randomSource)
          for _ in 0..<2 {
            let size = Size(
              columns: 1 + randomSource.integer(below: 120),
              rows: randomSource.integer(below: 3) == 0
                ? 1 + randomSource.integer(below: 17) : 18 + randomSource.integer(below: 33))
            expectValidLayout(
              driver.model, size, "n=\(replicaCount) round \(round) \(tab) \(window)")
          }
        }
      }
    }
  }

  /// Covers states before, during and after a reconfiguration, with a random replica selected.
  @Test(arguments: [(4, 1), (4, 4), (5, 2), (12, 4)])
  func `every tab has a valid layout during reconfiguration`(_ replicaCount: Int, _ spareCount: Int)
    throws
  {
    for round in 0..<Sweep.count(3) {
      var randomSource = SeededRandom(seed: UInt64(replicaCount * 100 + spareCount * 10 + round))
      var driver = try RandomScreens.makeDriver(
        replicas: replicaCount, spare: spareCount, &randomSource)
      for (tabIndex, tab) in Tab.allCases.enumerated() {
        for window in Sweep.sample(RandomScreens.windowOpeningKeys, offset: replicaCount + tabIndex)
        {
          let replicaIndex = randomSource.integer(below: min(replicaCount + spareCount, 10))
          driver.press(.character(Character("\(replicaIndex)")))
          driver.model = RandomScreens.randomisedModel(driver.model, tab, window, &randomSource)
          let size = Size(
            columns: 20 + randomSource.integer(below: 120),
            rows: 10 + randomSource.integer(below: 40))
          expectValidLayout(
            driver.model, size,
            "n=\(replicaCount) spare=\(spareCount) round \(round) \(tab) \(window)")
        }
      }
    }
  }

  @Test(arguments: Tab.allCases)
  func `tabs draw without overlap at sizes from 1x1 to 120x50`(_ tab: Tab) throws {
    // Six simulations with different faults are used in turn.
    let models = try (0..<6).map { round in
      var randomSource = SeededRandom(seed: UInt64(700 + round))
      let driver = try RandomScreens.makeDriver(replicas: [4, 7, 13][round % 3], &randomSource)
      return RandomScreens.randomisedModel(driver.model, tab, [], &randomSource)
    }
    let tabIndex = Tab.allCases.firstIndex(of: tab) ?? 0
    for columns in Sweep.sample(1...120, offset: tabIndex) {
      // At full scale, each tab gets a fifth of the sizes, and together they cover every size.
      for rows in 1...50 where (columns + 2 * rows + tabIndex) % 5 == 0 {
        let modelIndex = (columns + rows) % models.count
        let (model, size) = (models[modelIndex], Size(columns: columns, rows: rows))
        let caseDescription = "seed \(700 + modelIndex) \(tab) \(columns)x\(rows)"
        // The full layout check runs for only a quarter of the sizes.
        if (columns / 5 + rows) % 4 == 0 {
          expectValidLayout(model, size, caseDescription)
        } else {
          #expect(draw(model, size).size == size, "\(caseDescription)")
          if size.columns >= minimumScreenSize.columns, size.rows >= minimumScreenSize.rows {
            expectDisjoint(parts(of: model, size), size, caseDescription)
          }
        }
      }
    }
  }

  private static let extremeSizes = [(200, 60), (300, 100), (60, 18), (60, 100), (300, 18)].map {
    Size(columns: $0, rows: $1)
  }

  @Test(arguments: zip(extremeSizes, extremeSizes.indices))
  func `every tab has a valid layout at extreme screen sizes`(size: Size, offset: Int) throws {
    for replicaCount in Sweep.sample([4, 10, 13], offset: offset) {
      var randomSource = SeededRandom(seed: UInt64(replicaCount))
      let driver = try RandomScreens.makeDriver(replicas: replicaCount, &randomSource)
      for tab in Tab.allCases {
        let model = RandomScreens.randomisedModel(driver.model, tab, [], &randomSource)
        expectValidLayout(model, size, "n=\(replicaCount) \(tab)")
      }
    }
  }
}

/// A deterministic random number generator.
struct SeededRandom {
  private var source: SplitMix64

  init(seed: UInt64) { source = SplitMix64(seed) }

  mutating func integer(below bound: Int) -> Int { Int(source.next() % UInt64(bound)) }

  mutating func pick<Value>(_ values: [Value]) -> Value { values[integer(below: values.count)] }
}

/// Builds test drivers whose simulations have run random commands, such as faults, crashes and
/// client requests.
enum RandomScreens {
  /// The key sequences that open overlay windows; the empty one opens none.
  static let windowOpeningKeys: [[Key]] = [
    [], [.character("?")], [.character(":"), .character("a")], [.character("k")],
    [.character("b"), .pageDown], [.character("y")], [.character("p")], [.character("v")],
  ]

  static func makeDriver(replicas: Int, spare: Int = 0, _ randomSource: inout SeededRandom) throws
    -> ScreenDriver
  {
    var driver = try ScreenDriver(replicas: replicas, spare: spare)
    if spare > 0 {
      driver.command(
        "request admin members 0: +R\(replicas) -R\(randomSource.integer(below: replicas))")
      driver.command("run \(300 * (1 + randomSource.integer(below: 5)))ms")
    }
    let f = (replicas - 1) / 3
    for _ in 0..<(3 + randomSource.integer(below: 5)) {
      let replica = "R\(randomSource.integer(below: replicas))"
      let otherReplica = "R\(randomSource.integer(below: replicas))"
      driver.command(
        randomSource.pick([
          "crash \(replica)", "restart \(replica)", "equivocate \(replica)", "silence \(replica)",
          "misbehave \(replica) wrong-digest", "hold \(replica)>\(otherReplica)",
          "cut \(replica)>*",
          "request bob append some-longer-key and-a-value", "request alice append x \(f)",
          "run until \(otherReplica) changing 1", "run 900ms", "load 200ms", "rule one-vote off",
          "note \"somebody has much to say about this moment, more than fits on one row\"",
        ]))
      driver.press(.step, times: randomSource.integer(below: 25))
      if randomSource.integer(below: 3) == 0 { driver.press(.character("w")) }
    }
    if randomSource.integer(below: 2) == 0 { driver.press(.stepBack, times: 4) }
    return driver
  }

  /// Returns the model with the given tab and window open, and with random focus and display
  /// settings.
  static func randomisedModel(
    _ model: Model, _ tab: Tab, _ window: [Key], _ randomSource: inout SeededRandom
  ) -> Model {
    var model = model
    func press(_ key: Key) { _ = model.update(.key(key)) }
    press(.escape)
    press(.escape)
    press(.character(tab.shortcutKey))
    for _ in 0..<randomSource.integer(below: 4) { press(.tab) }
    if randomSource.integer(below: 3) == 0 { press(.down) }
    if model.display.isBigMode != (randomSource.integer(below: 4) == 0) {
      press(.character(model.display.isBigMode ? "-" : "+"))
    }
    if model.display.isZoomed != (randomSource.integer(below: 4) == 0), model.activeFilter == nil {
      press(.character("z"))
    }
    if randomSource.integer(below: 2) == 0 { model.notice = nil }
    for key in window { press(key) }
    return model
  }
}
