import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite
struct `The marks of a moment are those of the step that led to it, whichever way one has come` {
  /// What is drawn at a moment: more at some moments than at others, to be done in time.
  private static func pictures(_ stage: Stage) -> [CellBuffer] {
    var pictures = [stage.picture(80, 24)]
    guard stage.model.history.step % 11 == 0 else { return pictures }
    pictures += [stage.picture(60, 18), stage.picture(120, 36)]
    var other = stage
    for key: Key in [.character("k"), .character("y"), .escape, .character("R")] {
      other.press(key)
      pictures.append(other.picture(80, 24))
    }
    return pictures
  }

  @Test(arguments: Demo.allCases)
  func `forward, back and from afar, every cell looks the same`(_ demo: Demo) throws {
    var stage = try demo.played()
    let end = stage.model.history.end
    stage.press(.home)
    var forward = [Self.pictures(stage)]
    while stage.model.history.step < end {
      stage.press(.step)
      forward.append(Self.pictures(stage))
    }
    #expect(forward.count > 50)
    #expect(forward.dropFirst().contains { !$0[0].panes(4).flatMap($0[0].newLogLines).isEmpty })
    for step in stride(from: end - 1, through: 0, by: -1) {
      stage.press(.stepBack)
      try #require(stage.model.history.step == step)
      #expect(Self.pictures(stage) == forward[step], "step \(step)")
    }
    // From landmark to landmark one arrives from afar.
    for (start, keys): (Key, [Key]) in [
      (.end, [.character("["), .character("{")]), (.home, [.character("]"), .character("}")]),
    ] {
      stage.press(start)
      for key in keys + keys + keys + keys {
        stage.press(key)
        let step = stage.model.history.step
        // A refusal would stand over what is waited for; beyond the end nothing is known.
        guard stage.model.notice == nil, stage.model.history.end == end else { break }
        #expect(Self.pictures(stage) == forward[step], "step \(step) by \(key)")
      }
    }
  }

  @Test
  func `a lesson that is played the first time is marked as when one comes back to it`() throws {
    for demo in Demo.allCases {
      // With signatures that are computed, which a replay does not do again.
      let lesson = try demo.lesson
      var model = Model(history: History(lesson.script.configuration), lesson: lesson)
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
    var stage = try Moment.request.stage()
    let keys: [Key] = [
      .step, .step, .step, .stepBack, .stepBack, .character("]"), .character("["), .character("}"),
      .character("{"), .character("o"), .home, .end, .character("c"), .character("n"),
    ]
    var (branches, marked) = (0, 0)
    for _ in 0..<60 {
      let key = keys[Int.random(in: keys.indices, using: &random)]
      stage.press(key)
      // A model that is made at this moment finds out by itself what was before.
      let straight = Self.paneMarks(Model(history: stage.model.history))
      #expect(Self.paneMarks(stage.model) == straight, "seed \(seed), \(key)")
      branches = max(branches, stage.model.history.branches.count)
      marked += straight.isEmpty ? 0 : 1
    }
    #expect(branches > 1 && marked > 10, "seed \(seed): \(branches) branches, \(marked) marked")
  }

  @Test(arguments: Demo.allCases)
  func `a pane of a replica that nothing happened to has no mark`(_ demo: Demo) throws {
    var stage = try demo.played()
    stage.press(.home)
    var (quiet, marked) = (0, 0)
    while stage.model.history.step < stage.model.history.end {
      stage.press(.step)
      let picture = stage.picture(80, 24)
      let happenings = stage.model.history.recent.last ?? []
      for (pane, id) in zip(picture.panes(4), stage.model.cluster.replicas) {
        let marks = picture.newLogLines(in: pane)
        if happenings.contains(where: { $0.touches(id) }) {
          marked += marks.isEmpty ? 0 : 1
        } else {
          quiet += 1
          #expect(marks.isEmpty, "\(id) at step \(stage.model.history.step): \(marks)")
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

extension Happening {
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
