import Cells
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Checks every tab for missing descriptions, truncated rule names and hexadecimal digests, in runs
/// with faults and view changes.
@Suite struct `The wording of every tab in every protocol` {
  private static let sizes: [Size] = [Size(columns: 80, rows: 24), Size(columns: 120, rows: 36)]

  /// Returns commands that inject a fault, send a second request and change the primary.
  ///
  /// The seed chooses the fault and the timing.
  private static func faultScenarioCommands(_ settings: Settings, _ seed: UInt64) -> [String] {
    let forgeryFault: String = settings.usesMACs ? "invent-prepared" : "invent-proofs"
    let faults: [String] =
      settings.protocol == .pbft
      ? ["equivocate R2", "misbehave R3 \(forgeryFault)", "misbehave R3 wrong-digest"]
      : ["lose R0>R1 50%", "delay R0>R2 300ms", "cut R1>R0"]
    let shortRunCommand: String = "run \(150 + seed * 37 % 100)ms"
    return [
      faults[Int(seed % 3)], shortRunCommand, "request bob append x b", "fire R1 view-change",
      shortRunCommand,
      "crash R0", "fire R2 view-change", shortRunCommand, "restart R0", "run 1s",
      // R1 times out twice, so it moves to a higher view than the other replicas and rejects their
      // messages.
      "fire R1 view-change", "fire R1 view-change", "fire R2 view-change", shortRunCommand,
    ]
  }

  /// Returns the raw digests, clipped rule names and empty descriptions found in a screen's text.
  private static func wordingProblems(on screen: String, in world: World) -> [String] {
    let digests: [Digest] =
      Array(world.requestLabels) + [world.digest(of: .bogus)].compactMap { $0 }
    let words: Set<Substring> = Set(screen.split { !$0.isLetter && !$0.isNumber && $0 != "~" })
    var problems: [String] = digests.map { $0.description.prefix(4) }.filter { words.contains($0) }
      .map { "raw digest \($0)" }
    for match in screen.matches(of: #/([a-z]+-[a-z-]*)…/#) {
      let clippedWord: Substring = match.output.1
      // Skip "pre-prepared" and "view-change", which also occur in ordinary sentences that may be
      // truncated.
      guard !["pre-prepared", "view-change"].contains(where: { $0.hasPrefix(clippedWord) }),
        Rule.allCases.contains(where: { $0.name.hasPrefix(clippedWord) && $0.name != clippedWord })
      else { continue }
      problems.append("clipped rule name \(clippedWord)")
    }
    if screen.contains("()") { problems.append("empty description") }
    return problems
  }

  /// Returns the legend symbols and in-flight message kinds that have no description.
  private static func itemsWithoutDescription(_ scene: Scene) -> [String] {
    let undescribedSymbols: [String] = LegendDrawing(scene: scene).legend.flatMap(\.lines).filter {
      $0.meaning.isEmpty || $0.meaning.hasSuffix(": ")
    }.map(\.mark.text)
    let undescribedMessageKinds: [Message.Kind] = scene.world.inFlight.map(\.message.kind).filter {
      !scene.formatter.purpose(of: $0).contains(" ")
    }
    return undescribedSymbols + undescribedMessageKinds.map(\.rawValue)
  }

  @Test(
    arguments: ["protocol=pbft", "auth=macs tentative=on", "protocol=vr", "protocol=paxos"],
    Seeds.sweep(1...3))
  func `no tab shows an empty description, a truncated rule name or a hexadecimal digest`(
    _ settings: String, _ seed: UInt64
  ) throws {
    var driver: ScreenDriver = try ScreenDriver("\(settings) seed=\(seed)")
    for line in Self.faultScenarioCommands(driver.model.world.settings, seed) {
      driver.command(line)
      try #require(driver.model.tabTakesKeys, "\(line): \(driver.text)")
      guard line.hasPrefix("run") else { continue }
      for name in Self.itemsWithoutDescription(driver.scene) {
        fail("\(name) has no description", seed)
      }
      for tab in Tab.allCases {
        for size in Self.sizes {
          var model: Model = driver.model
          model.show(tab, at: size)
          let screen: String = draw(model, size).text
          for problem in Self.wordingProblems(on: screen, in: model.world) {
            fail("\(problem) with \(settings) on\n\(screen)", seed)
          }
        }
      }
    }
  }

  @Test
  func `the wording check detects a raw digest, a truncated rule name and an empty description`()
    throws
  {
    let world: World = try ScreenDriver("", "run 1s").model.world
    let digestPrefix: Substring = world.requestLabels[0].description.prefix(4)
    #expect(
      Self.wordingProblems(on: "COMMIT \(digestPrefix) () within-watermar…", in: world) == [
        "raw digest \(digestPrefix)", "clipped rule name within-watermar", "empty description",
      ])
  }
}
