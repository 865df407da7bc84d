import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing
import TmuxSupport

@testable import Screens
@testable import pbftscope

@Suite struct `Displays of a client with several outstanding requests` {
  /// The first of alice's three requests is held back.
  private func program(_ settings: String = "") throws -> HeadlessProgram {
    var program = try HeadlessProgram(world: "outstanding=3 latency=60ms " + settings)
    program.type(":hold #1\n:request alice append x b\n:request alice append x c\n")
    return program
  }

  @Test func `the Cluster tab counts them`() throws {
    var program = try program()
    #expect(program.screen.text.contains("alice awaits 3"))
    program.type("/")
    #expect(program.screen.text.contains("+2 sent"))
  }

  @Test func `each has its wait and its cost`() throws {
    var program = try program()
    let text = program.enter("run 500ms", "why")
    for number in 1...3 {
      #expect(
        text.contains(
          "alice/\(number) is waiting:\n  R0, the primary of view 0, does not have alice/1"))
      #expect(program.enter("cost").contains("alice/\(number):"))
    }
  }

  @Test func `later requests can have their results first`() throws {
    var program = try program("order=any")
    program.type(":run 500ms\n")
    var quorums = program
    quorums.type(":show quorums 1\n")
    #expect(draw(quorums.model, Size(columns: 120, rows: 36)).text.contains("REPLY alice/2 2/2"))
    let alice = program.model.world.clients[0]
    #expect((1...4).map { alice.hasResult(for: Timestamp($0)) } == [false, true, true, false])
    #expect(!program.enter("why").contains("alice/2"))
    #expect(program.enter("state R1").contains(#/Last replies\nalice/2 +b\nalice/3 +bc\n/#))
  }

  @Test func `replies to a later request are named and counted`() throws {
    var program = try program("order=any")
    let text = program.enter(
      "misbehave R3 by-hand", "forge R3>alice REPLY v0 alice/2 zzz", "run 250ms")
    #expect(text.contains("alice receives REPLY to alice/2 from R3"))
    #expect(program.enter("why").contains("alice/2 is waiting:\n  alice has 1 of 2"))
    #expect(program.enter("step").contains("zzz"))
  }
}
