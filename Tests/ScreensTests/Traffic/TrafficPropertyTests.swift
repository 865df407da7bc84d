import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct TrafficPropertyTests {
  @Test(arguments: Seeds.sweep(1...120, atLeast: 11))
  func `every frame is about one request, and follows its wait`(seed: UInt64) throws {
    let plan = TrafficPlan(seed: seed)
    var driver = try ScreenDriver(plan.settings)
    var judge = FrameJudge()
    // Every cluster of the plans is needed at any scale, so a small scale skips frames instead.
    // With seed 12, a text outlasts the wait that it describes, for only a few frames.
    let judgedFrames = Set(seed == 12 ? Array(0..<5) : Sweep.sample(0..<5, offset: Int(seed)))
    var frame = 0
    driver.type("a")
    for (pause, line) in plan.commands + [(5_000, "load off")] {
      let end = driver.model.world.now + .milliseconds(pause)
      var wallMicroseconds = 0
      while driver.model.world.now < end {
        let interval = try #require(driver.model.tickInterval, "\(plan)")
        wallMicroseconds += interval.microseconds
        _ = driver.model.update(.tick)
        judge.follow(driver.model.history, after: interval)
        frame += 1
        let problems = judgedFrames.contains(frame % 5) ? judge.problems(in: driver) : []
        try #require(problems.isEmpty, "\(plan)\n\(driver.text)")
        try #require(wallMicroseconds < 2_000_000 || driver.model.notice?.kind != .echo)
      }
      driver.command(line)
    }
  }

  @Test(arguments: Seeds.sweep(1...200, atLeast: 11))
  func `an outcome stays true for 30 s, and draws the request that it explains`(seed: UInt64) throws
  {
    let plan = TrafficPlan(seed: seed)
    var driver = try ScreenDriver(plan.settings, "load 300ms")
    for (pause, line) in plan.commands {
      driver.command("run \(pause)ms")
      driver.command(line)
    }
    driver.type("O")
    let shown = try #require(driver.model.shownOutcome)
    let caption = shown.sentences.joined(separator: " ")
    let later = shown.evidence.flatMap(\.lines).joined().firstMatch(of: #/A later request .*? s/#)
    let falseClaims = try HorizonJudge(after: driver.model.world).falseClaims(
      in: caption + (later?.0 ?? ""))
    #expect(falseClaims.isEmpty, "\(plan)\n\(caption)")
    let request = try #require(shown.outcome.subject?.name)
    let problems = FrameJudge.problems(ofPictureIn: driver.scene, about: request) {
      driver.words(of: "\($0)").split(separator: " ").map(String.init)
    }
    #expect(problems.isEmpty, "\(plan)\n\(driver.text)")
    let named = caption.matches(of: #/(alice|bob|carol) (?:asks|resends after|waits)/#).map(\.1)
    #expect(named.allSatisfy { $0 == "\(request.client)" }, "\(plan)\n\(caption)")
  }

  /// These are the captions of release 0.7, at the moments at which it gave them.
  @Test(arguments: [
    (
      "run 1s; cut CHECKPOINT *>*; run until bob/2 accepted",
      "Both current requests finish, each within 0.37 s, with no view change. The fault affects no message in this run.",
      ["no message", ", with no ", "later requests fare alike"]
    ),
    (
      "delay R0>R2 1500ms; run until R2 executed 1",
      "alice gets a result after 0.40 s, with no view change. Messages from R0 to R2 are delayed by 1.5 s, but R0, R1 and R3 are a quorum of 3. R2 catches up by 1.92 s.",
      ["catches up by"]
    ),
  ])
  func `the judge rejects a caption that ends too early`(
    script: String, caption: String, claims: [String]
  ) throws {
    let driver = try ScreenDriver(playing: "world scheme=ideal; load 300ms; " + script)
    #expect(try HorizonJudge(after: driver.model.world).falseClaims(in: caption) == claims)
  }
}
