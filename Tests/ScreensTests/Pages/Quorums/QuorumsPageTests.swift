import Cells
import Evidence
import Explanations
import PBFT
import Screens
import Simulation
import Testing

/// Who has voted for what at whom, on the screen.
@Suite struct QuorumsPageTests {
  /// Worlds in which there is something to see.
  enum Sight: String, CaseIterable {
    case fresh, equivocation, lost, refused, left, entered

    func stage() throws -> Stage {
      var stage = try Stage()
      switch self {
      case .fresh: stage.press(.step, times: 6)
      case .equivocation:
        stage = try Stage(lesson: Demo.equivocation.lesson)
        stage.press(.character(" "), times: 3)
      case .lost:
        stage.command("cut R0>R1")
        stage.command("run 150ms")
        stage.command("drop PREPARE R2>R3")
        stage.command("cut R1>*")
        stage.command("run 300ms")
      case .refused:
        stage.command("run 90ms")
        stage.command("misbehave R3 by-hand")
        stage.command("forge R3>R2 PREPARE v0 n1 bogus")
        stage.command("forge R3>R1 as R2 PREPARE v0 n1 alice/1")
        stage.command("run 300ms")
      case .left, .entered:
        stage.command("run 400ms")
        stage.command("crash R0")
        stage.command("request bob append x b")
        stage.command("run until R1 changing 1")
        if self == .entered { stage.command("run until bob/1 accepted") }
      }
      stage.press(.character("Q"), .character("2"))
      return stage
    }
  }

  @Test(arguments: Sight.allCases)
  func `every lamp and tally on the screen is that of the table`(_ sight: Sight) throws {
    for (columns, rows) in [(160, 45), (160, 60), (300, 100)] {
      try expectLamps(try sight.stage(), columns, rows)
    }
  }

  private func expectLamps(_ stage: Stage, _ columns: Int, _ rows: Int) throws {
    let table = stage.table
    let picture = stage.picture(columns, rows)
    let view = try #require(QuorumView(picture), "\(picture.text)")
    var seen = 0
    for kind in [VoteKind.prePrepare, .prepare, .commit] {
      for row in table.block(kind).rows {
        for lamp in row.lamps.enumerated() {
          let told = view.cell(kind.message, row.sender, lamp.offset)
          let place =
            "\(kind.message.rawValue) of \(row.sender) at R\(lamp.offset): \(lamp.element.state)"
          #expect(
            told?.hasPrefix(Self.glyph(lamp.element)) == true, "\(place): \(told ?? "-")")
          if let digest = lamp.element.digest, let told {
            let name = Speaker(digests: stage.model.world.letters).name(of: digest)
            #expect(told.contains(" \(name)"), "\(place): \(told)")
          }
          seen += 1
        }
      }
      for (index, column) in table.columns.enumerated() where kind != .prePrepare {
        let tally = kind == .prepare ? column.prepares : column.commits
        let slot = stage.model.world.replicas[index].log[table.sequence]
        let held =
          kind == .prepare
          ? slot?.matchingPrepares(in: stage.model.world.settings) ?? 0
          : slot?.matchingCommits() ?? 0
        #expect(tally.have == held)
        let told = view.tally(kind.message, index)
        #expect(
          told?.hasPrefix("\(min(held, tally.need)) of \(tally.need)") == true,
          "\(kind): \(told ?? "-")")
      }
    }
    #expect(seen >= 4 * 8)
  }

  private static func glyph(_ lamp: Lamp) -> String {
    switch lamp.state {
    case .counts: lamp.isSpare ? "≡" : "✓"
    case .otherDigest, .early, .later, .withoutRequests: "○"
    case .copy(.onItsWay): "►"
    case .copy(.held): "■"
    case .copy(.lost(let loss)): loss == .withheld ? "◇" : "⊘"
    case .copy(.judged(let finding)): finding.verdict == .refused ? "✗" : "≡"
    case .copy(.unsent), .copy(.own), .copy(.gone), .copy(.unknown): "?"
    case .absent: "·"
    case .discarded, .unexpected: ""
    }
  }

  @Test(arguments: [Sight.equivocation, .refused, .left])
  func `the pictures`(_ sight: Sight) throws {
    var stage = try sight.stage()
    for (columns, rows) in [(64, 20), (80, 24), (100, 28)] {
      try expectGolden(
        stage.picture(columns, rows), "quorums-\(sight.rawValue)-\(columns)x\(rows)")
    }
    stage.press(.character("i"))
    let ascii = stage.picture(80, 24)
    #expect(ascii.isASCII)
    try expectGolden(ascii, "quorums-\(sight.rawValue)-80x24-ascii")
  }

  @Test(arguments: [7, 13])
  func `seven and thirteen replicas, the focused one always seen`(_ count: Int) throws {
    var stage = try Stage(replicas: count)
    stage.command("run 120ms")
    stage.press(.character("Q"))
    for number in 0..<min(count, 10) {
      stage.press(.character(Character(String(number))))
      for (columns, rows) in PictureTests.sizes + [(60, 18)] {
        let text = stage.picture(columns, rows).text
        #expect(text.contains("[R\(number)]"), "R\(number) of \(count) at \(columns)x\(rows)")
        #expect(text.contains(" now   R\(number) needs "))
        let needed: Int = stage.model.world.settings.needs.prepares
        #expect(
          text.contains(try Regex("PREPARE 2f(=\(needed) | +[0-9]+(/| of )\(needed) )")), "\(text)")
      }
    }
    try expectGolden(stage.picture(80, 24), "quorums-\(count)-80x24")
    if count > 10 { stage.press(.tab, times: 2) }
    try expectGolden(stage.picture(64, 20), "quorums-\(count)-64x20")
  }

  @Test(arguments: [4, 7, 13]) func `right at every size`(_ count: Int) throws {
    var stage = try Stage(replicas: count)
    stage.press(.character("Q"))
    var stages = [stage]
    stage.command("run 150ms")
    stage.press(.character("/"), times: 7)
    stages.append(stage)
    stage.command("run 1s")
    for letter in "bcdef" {
      stage.command("request alice append x \(letter)")
      stage.command("run 1s")
    }
    stages.append(stage)
    stage.press(.up, times: 6)
    stages.append(stage)
    // At fewer sizes where there are more lamps.
    let (right, down) = count > 7 ? (19, 9) : (11, 5)
    for columns in stride(from: 0, through: 130, by: right) {
      for rows in stride(from: 0, through: 50, by: down) {
        for stage in stages {
          #expect(stage.picture(columns, rows).size == Size(columns: columns, rows: rows))
        }
      }
    }
    _ = stage.picture(300, 100)
  }

  // MARK: What is lacked

  @Test func `what is missing is told with its reason`() throws {
    var stage = try Sight.equivocation.stage()
    stage.press(.character("3"))
    #expect(stage.lacks("R3 needs 1 more PREPARE for B. Missing: R1 R2 (voted for A)"))
    stage = try Sight.lost.stage()
    stage.press(.character("1"))
    #expect(stage.lacks("R1 needs the view 0 PRE-PREPARE from R0 (lost, link cut)"))
    stage.press(.character("3"))
    #expect(stage.lacks("R2 (lost, dropped)"))
    #expect(stage.lacks("R1 (no PRE-PREPARE yet)"))
    stage = try Stage()
    stage.command("run 80ms")
    stage.press(.character("Q"), .character("1"))
    while stage.model.world.replicas[1].phase(of: SequenceNumber(1)) == .empty {
      stage.press(.right)
    }
    let copy = try #require(
      stage.model.world.inFlight.first {
        $0.to == .replica(ReplicaID(1)) && $0.message.kind == .prepare
      }, "\(stage.text)")
    #expect(stage.lacks("in flight, #\(copy.id) due at") || stage.lacks("'s #\(copy.id) due at"))
    stage.command("crash R2")
    stage.command("run 300ms")
    #expect(stage.lacks("R2 (crashed)") || stage.lacks("R1 has executed seq 1"))
  }

  @Test func `below h the proof of the checkpoint is what is left`() throws {
    var stage = try Stage()
    for letter in "bcdef" {
      stage.command("run 1s")
      stage.command("request alice append x \(letter)")
    }
    stage.command("run 2s")
    stage.press(.character("Q"), .character("1"), .up, .up, .up)
    #expect(stage.model.shownNumber == SequenceNumber(5))
    #expect(stage.shows("seq 5   discarded by every replica") && stage.shows("CHECKPOINT 5 2f+1"))
    #expect(stage.shows("3 of 3 stable"))
    #expect(stage.lacks("R1 has discarded its messages for seq 5, because checkpoint 5 is stable"))
    stage.press(.enter)
    #expect(stage.model.notice?.isRefusal == true && stage.model.overlay == nil)
    try expectGolden(stage.picture(80, 24), "quorums-discarded-80x24")
  }

  // MARK: What it costs

  @Test func `the messages of a request are a plain count of what was sent`() throws {
    var stage = try Stage()
    stage.command("run 1s")
    stage.press(.character("Q"))
    let sent = stage.happenings.count {
      if case .send(_, let message, _, _, _) = $0.kind {
        message.kind != .checkpoint
      } else {
        false
      }
    }
    #expect(sent == 29)
    #expect(stage.shows("cost  alice/1 used 29 messages (1+3+9+12+4 by phase)"))
    stage.press(.stepBack, times: 40)
    #expect(stage.shows("cost  in the normal case, a request costs 29 messages"))
    stage.press(.end, .character("k"))
    #expect(stage.picture(120, 60).text.contains("Messages per request"))
    #expect(
      stage.picture(120, 60).text.contains(
        "alice/1        29 (1 REQUEST, 3 PRE-PREPARE, 9 PREPARE, 12 COMMIT, 4 REPLY)"))
  }

  // MARK: Changes

  @Test func `what the last step has changed is marked`() throws {
    var stage = try Stage()
    stage.command("run 60ms")
    stage.press(.character("Q"))
    var marked = 0
    for _ in 0..<20 {
      stage.press(.right)
      let last = stage.model.history.recent.last ?? []
      let isVote = last.contains {
        if case .receive(_, let message, _, .replica, _) = $0.kind {
          message.kind == .prepare || message.kind == .commit
        } else {
          false
        }
      }
      guard isVote else { continue }
      let picture = stage.picture(160, 45)
      #expect(!picture.marks(in: Region(x: 0, y: 2, columns: 160, rows: 20)).isEmpty)
      marked += 1
    }
    #expect(marked > 3)
  }
}

extension Stage {
  /// All that has happened on this line.
  var happenings: [Happening] {
    Array(model.history.happenings(in: 1...max(model.history.step, 1)).joined())
      .filter { $0.step <= model.history.step }
  }

  /// The table of the chosen number, from all that has happened.
  var table: QuorumTable {
    QuorumTable(model.shownNumber, in: model.world, strays: happenings)
  }

  /// Whether the page says this of what the focused replica lacks, at a size where it is said whole.
  func lacks(_ words: String) -> Bool {
    let rows = picture(200, 60).text.split(separator: "\n").map(String.init)
    let line = rows.first { $0.hasPrefix(" now   ") } ?? ""
    return line.contains(words)
  }
}
