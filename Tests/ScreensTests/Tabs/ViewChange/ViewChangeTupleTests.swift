import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The messages of a view change in the paper's notation` {
  private typealias Situation = ViewChangeSituation

  private func tuple(_ driver: ScreenDriver, lineCount: Int) -> [String] {
    let lines = driver.lines(of: "page").map { $0.split(separator: " ").joined(separator: " ") }
    // The digests of states and messages are of no interest here.
    return lines.drop { !$0.hasPrefix("⟨") }.prefix(lineCount).map {
      $0.replacing(#/\b[0-9a-f]{4}\b/#, with: "xxxx")
    }
  }

  @Test func `the selected message has one set to a line`() throws {
    var driver = try ScreenDriver(pressing: Situation.crashedPrimary)
    #expect(
      tuple(driver, lineCount: 3) == [
        "⟨VIEW-CHANGE, v+1=1, n=0, C, P, i=R2⟩", "C = {}, because the initial state needs no proof",
        "P = certificate for A at seq 1 in view 0",
      ])
    driver.pressKeys("g g")
    #expect(
      tuple(driver, lineCount: 3) == [
        "⟨NEW-VIEW, v+1=1, V, O⟩", "V = the VIEW-CHANGEs of R1, R2, R3",
        "O = ⟨PRE-PREPARE, 1, n, d⟩ for A at seq 1",
      ])
  }

  @Test func `signers and proofs are on the Message tab, and no window repeats them`() throws {
    var driver = try ScreenDriver(pressing: Situation.laggard, "2")
    #expect(tuple(driver, lineCount: 2).last == "C = the CHECKPOINTs of R0, R1, R2")
    driver.pressKeys("enter enter")
    driver.resize(160, 45)
    #expect(driver.model.tab == .message && driver.model.tabTakesKeys)
    let words = driver.words(of: "page")
    #expect(words.contains(#/C checkpoints R. R. R., for state digest/#), "\(words)")
    #expect(words.contains("F in view 0: PRE-PREPARE from R0"), "\(words)")
  }

  @Test func `the Message tab names the forged signatures in a certificate`() throws {
    var driver = try ScreenDriver(
      "", "advance R2 executed 1", "misbehave R3 invent-proofs", "end-view")
    driver.pressKeys("3 enter enter")
    driver.resize(129, 60)
    #expect(driver.words(of: "page").contains("but R3 made the signatures of R0, R1 and R2"))
  }

  @Test func `with MACs, the tuples are those of the 2002 paper`() throws {
    var driver = try ScreenDriver("auth=macs", pressing: Situation.crashedPrimary)
    #expect(
      tuple(driver, lineCount: 4) == [
        "⟨VIEW-CHANGE, v+1=1, h=0, C, P, Q, i=R2⟩", "C = {⟨0, xxxx⟩} checkpoints, as ⟨n, d⟩",
        "P = {⟨1, D(A), 0⟩} prepared, as ⟨n, d, v⟩",
        "Q = {⟨1, D(A), 0⟩} pre-prepared, as ⟨n, d, v⟩",
      ])
    driver.pressKeys("g g")
    var inspecting = driver
    inspecting.pressKeys("0 M")
    #expect(
      tuple(inspecting, lineCount: 1)[0].hasPrefix("⟨VIEW-CHANGE-ACK, v+1=1, i=R3, j=R2, d=xxxx⟩"))
    driver.pressKeys("g g")
    #expect(
      tuple(driver, lineCount: 3) == [
        "⟨NEW-VIEW, v+1=1, V, X⟩",
        "V = {⟨R1, xxxx⟩, ⟨R2, xxxx⟩, ⟨R3, xxxx⟩} VIEW-CHANGEs, as ⟨i, d⟩",
        "X = {checkpoint ⟨0, xxxx⟩, ⟨1, D(A)⟩} chosen, as ⟨n, d⟩",
      ])
  }

  @Test func `with MACs, X is never called O`() throws {
    var driver = try ScreenDriver("auth=macs", pressing: Situation.crashedPrimary, "g g g g g")
    driver.resize(160, 60)
    var texts = [driver.words(of: "page"), driver.viewChangeDetails]
    driver.type("M")
    texts.append(driver.words(of: "page"))
    for text in texts { #expect(text.contains(#/\bX\b/#) && !text.contains(#/\bO\b/#), "\(text)") }
  }
}
