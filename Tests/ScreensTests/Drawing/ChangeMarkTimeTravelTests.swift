import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite
struct `The marks of a moment are those of the step that led to it, whichever way one has come` {
  /// What is drawn at a moment: more at some moments than at others, to be done in time.
  private static func pictures(_ driver: ScreenDriver) -> [CellBuffer] {
    var pictures = [driver.picture(80, 24)]
    guard driver.model.history.step % 11 == 0 else { return pictures }
    pictures += [driver.picture(60, 18), driver.picture(120, 36)]
    var other = driver
    for key: Key in [.character("k"), .character("y"), .escape, .character("R")] {
      other.press(key)
      pictures.append(other.picture(80, 24))
    }
    return pictures
  }

  @Test(arguments: Demo.allCases)
  func `forward, back and from afar, every cell looks the same`(_ demo: Demo) throws {
    var driver = try demo.played()
    let end = driver.model.history.end
    driver.press(.home)
    var forward = [Self.pictures(driver)]
    while driver.model.history.step < end {
      driver.press(.step)
      forward.append(Self.pictures(driver))
    }
    #expect(forward.count > 50)
    #expect(forward.dropFirst().contains { !$0[0].panes(4).flatMap($0[0].newLogLines).isEmpty })
    for step in stride(from: end - 1, through: 0, by: -1) {
      driver.press(.stepBack)
      try #require(driver.model.history.step == step)
      #expect(Self.pictures(driver) == forward[step], "step \(step)")
    }
    // From landmark to landmark one arrives from afar.
    for (start, keys): (Key, [Key]) in [
      (.end, [.character("["), .character("{")]), (.home, [.character("]"), .character("}")]),
    ] {
      driver.press(start)
      for key in keys + keys + keys + keys {
        driver.press(key)
        let step = driver.model.history.step
        // A refusal would stand over what is waited for; beyond the end nothing is known.
        guard driver.model.notice == nil, driver.model.history.end == end else { break }
        #expect(Self.pictures(driver) == forward[step], "step \(step) by \(key)")
      }
    }
  }

  @Test
  func `a lesson that is played the first time is marked as when one comes back to it`() throws {
    for demo in Demo.allCases {
      // With signatures that are computed, which a replay does not do again.
      let lesson = try demo.lesson
      var model = Model(history: History(lesson.scenario.configuration), lesson: lesson)
      var seen: [(step: Int, marks: [String])] = []
      for _ in 0..<30 {
        _ = model.update(.key(.character(" ")))
        seen.append((model.history.step, Self.paneMarks(model)))
      }
      for (step, marks) in seen {
        _ = model.update(.key(.home))
        while model.history.step < step { _ = model.update(.key(.step)) }
        #expect(Self.paneMarks(model) == marks, "\(demo) step \(step)")
      }
    }
  }

  @Test(arguments: 1...8)
  func `whatever way one takes, the marks are those of a straight one`(_ seed: UInt64) throws {
    var random = SplitMix64(seed)
    var driver = try GoldenState.request.driver()
    let keys: [Key] = [
      .step, .step, .step, .stepBack, .stepBack, .character("]"), .character("["), .character("}"),
      .character("{"), .character("o"), .home, .end, .character("c"), .character("n"),
    ]
    var (branches, marked) = (0, 0)
    for _ in 0..<60 {
      let key = keys[Int.random(in: keys.indices, using: &random)]
      driver.press(key)
      // A model that is made at this moment finds out by itself what was before.
      let straight = Self.paneMarks(Model(history: driver.model.history))
      #expect(Self.paneMarks(driver.model) == straight, "seed \(seed), \(key)")
      branches = max(branches, driver.model.history.branches.count)
      marked += straight.isEmpty ? 0 : 1
    }
    #expect(branches > 1 && marked > 10, "seed \(seed): \(branches) branches, \(marked) marked")
  }

  @Test(arguments: Demo.allCases)
  func `a pane of a replica that nothing happened to has no mark`(_ demo: Demo) throws {
    var driver = try demo.played()
    driver.press(.home)
    var (quiet, marked) = (0, 0)
    while driver.model.history.step < driver.model.history.end {
      driver.press(.step)
      let picture = driver.picture(80, 24)
      let traceEvents = driver.model.history.recent.last ?? []
      for (pane, id) in zip(picture.panes(4), driver.model.cluster.replicas) {
        let marks = picture.newLogLines(in: pane)
        if traceEvents.contains(where: { $0.touches(id) }) {
          marked += marks.isEmpty ? 0 : 1
        } else {
          quiet += 1
          #expect(marks.isEmpty, "\(id) at step \(driver.model.history.step): \(marks)")
        }
      }
    }
    #expect(quiet > 100 && marked > 50, "\(quiet) quiet, \(marked) marked")
  }

  /// What is marked in the panes, whatever has the focus.
  private static func paneMarks(_ model: Model) -> [String] {
    var model = model
    _ = model.update(.key(.character("C")))
    let picture = draw(model, Size(columns: 100, rows: 28))
    return picture.panes(4).flatMap { picture.newLogLines(in: $0) }
  }
}

extension TraceEvent {
  /// Whether it may show at a replica: it happened there, or it is a person's doing.
  fileprivate func touches(_ id: ReplicaID) -> Bool {
    switch kind.ofEither {
    case .command, .fault: true
    case .send(_, _, .replica(id), _, _), .receive(_, _, _, .replica(id), _): true
    case .observed(.replica(id), _), .crash(id), .restart(id), .write(id, _): true
    case .timerSet(.replica(id), _, _), .timerFired(.replica(id), _): true
    case .timerStopped(.replica(id), _): true
    default: false
    }
  }
}
