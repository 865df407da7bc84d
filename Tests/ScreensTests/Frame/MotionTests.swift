import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Motion with meaning` {
  private func running() throws -> Stage {
    var stage = try Moment.request.stage()
    stage.press(.home, .character("L"), .right)
    stage.press(.step, times: 3)
    stage.press(.character("."))
    return stage
  }

  /// The columns of what travels on each row of the ladder.
  private func travellers(_ stage: Stage) -> [Int: [Int]] {
    var still = stage
    still.model.hasMotion = false
    let (moving, resting) = (stage.picture(160, 45), still.picture(160, 45))
    var places: [Int: [Int]] = [:]
    for y in 0..<45 {
      for x in 0..<160 where y > 0 && moving[x, y] != resting[x, y] {
        #expect(moving[x, y].glyph == "•")
        places[y, default: []].append(x)
      }
    }
    return places
  }

  /// Where the messages on their way have to be by now.
  private func expected(_ stage: Stage) throws -> [Int: Set<Int>] {
    let scene = Scene(stage.model.shown(at: Size(columns: 160, rows: 45)))
    let now = try #require(stage.model.shownInstant)
    let body = Layout(Size(columns: 160, rows: 45)).body
    let places = LadderPlaces(scene.strip(body).rest, hasHeading: false)
    let sheet = scene.ladderSheet(places.rows.rows)
    let lanes = scene.ladderLanes(places.rows, sheet.rungs)
    var expected: [Int: Set<Int>] = [:]
    for (row, rung) in sheet.rungs.enumerated() {
      for copy in rung.copies {
        guard let envelope = scene.inFlight.first(where: { $0.id == copy.id }),
          let due = envelope.due, let from = lanes.lane(of: envelope.from),
          let to = lanes.lane(of: envelope.to)
        else { continue }
        let share =
          Double(now.microseconds - envelope.sent.microseconds)
          / Double(due.microseconds - envelope.sent.microseconds)
        let x =
          lanes.x(from) + Int((Double(lanes.x(to) - lanes.x(from)) * share).rounded(.towardZero))
        #expect((0...1).contains(share))
        if x != lanes.x(from), x != lanes.x(to) {
          expected[places.rows.y + row, default: []].insert(x)
        }
      }
    }
    return expected
  }

  @Test
  func `messages travel from their sender's lane to the recipient's, and nothing else changes`()
    throws
  {
    var stage = try running()
    var seen: Set<[Int: [Int]]> = []
    for _ in 0..<40 {
      if stage.model.shownInstant != nil {
        let travellers = travellers(stage)
        #expect(travellers.mapValues { Set($0) } == (try expected(stage)))
        seen.insert(travellers)
      }

      _ = stage.model.update(.tick)
    }
    // Frame after frame something has moved.
    #expect(seen.count > 25)
  }

  @Test func `where a message is shown is how much of its way is behind it`() throws {
    var stage = try running()
    var last: [Int: Int] = [:]
    for _ in 0..<40 {
      let now = stage.model.shownInstant ?? stage.model.world.now
      #expect(now >= stage.model.world.now)
      if let next = stage.model.motion?.end { #expect(now <= next) }
      for envelope in stage.model.world.inFlight {
        let gone = now.microseconds - envelope.sent.microseconds
        #expect(gone >= last[envelope.id] ?? 0)
        last[envelope.id] = gone
      }
      _ = stage.model.update(.tick)
      guard stage.model.run != nil else { break }
    }
    #expect(last.count > 5)
  }

  @Test(arguments: Speed.allCases)
  func `the pace is the same with and without motion`(_ speed: Speed) throws {
    let times = try [true, false].map { hasMotion in
      var stage = try Stage("")
      (stage.model.speed, stage.model.hasMotion) = (speed, hasMotion)
      stage.type("Nc ")
      return stage.seconds { $0.model.history.step >= 62 }
    }
    #expect(times[0] > 0 && abs(times[0] - times[1]) < 0.01)
  }

  @Test func `a pause keeps every message where it is, and asks for no tick`() throws {
    var stage = try Stage("", "step 1")
    stage.model.hasMotion = true
    stage.type("N ")
    let start = stage.lines(of: "page")
    for _ in 0..<10 {
      #expect(stage.model.tickInterval == .milliseconds(33))
      _ = stage.model.update(.tick)
    }
    let moving = stage.lines(of: "page")
    stage.type(" ")
    #expect(moving != start && stage.lines(of: "page") == moving && stage.model.tickInterval == nil)
  }

  @Test func `a step moves messages briefly, and the next key acts at once`() throws {
    var (stage, still) = (try Stage("", "step 1"), try Stage("", "step 1"))
    stage.model.hasMotion = true
    for key in [Key.character("N"), .right, .right, .right, .left] {
      stage.press(key)
      still.press(key)
      #expect(
        stage.model.history.step == still.model.history.step && still.model.tickInterval == nil)
    }
    #expect(stage.text != still.text)
    #expect(stage.seconds { _ in false } < 0.25)
    #expect(stage.text == still.text)
  }

  @Test func `timer bars drain while a run passes an idle wait`() throws {
    var stage = try Stage("", "crash R0", "run 1200ms")
    stage.model.hasMotion = true
    stage.type(" ")
    var lengths: [Int] = []
    let seconds = stage.seconds {
      lengths.append($0.words(of: "R1").count { $0 == "■" })
      return $0.model.world.now > Instant(microseconds: 3_000_000)
    }
    #expect(seconds < 1.5 && lengths == lengths.sorted(by: >) && Set(lengths).count >= 6)
  }

  @Test func `a run makes the same history as single steps`() throws {
    var (running, stepped) = (try Stage("", "crash R0"), try Stage("", "crash R0"))
    running.model.hasMotion = true
    running.type(" ")
    _ = running.seconds { $0.model.history.step >= 20 }
    stepped.press(.step, times: running.model.history.step - 2)
    running.type("n ")
    stepped.type("n")
    _ = running.seconds { $0.model.history.step >= 90 }
    stepped.press(.step, times: running.model.history.step - stepped.model.history.step)
    #expect(running.model.history.step >= 90 && running.model.world == stepped.model.world)
  }
}
