import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The text of a run can be read` {
  private struct Shown {
    let text: String
    let firstStep: Int
    var microseconds = 0
  }

  /// Plays for some seconds of wall time, and returns each text with the time that it has stayed.
  private func watch(_ driver: inout ScreenDriver, seconds: Int) -> [Shown] {
    var shown: [Shown] = []
    var remaining = seconds * 1_000_000
    while remaining > 0, driver.model.isRunning, let interval = driver.model.tickInterval {
      let commentary = driver.model.commentary
      let text = (commentary.headlineTexts.prefix(1) + commentary.waitReasonTexts.prefix(1)).joined(
        separator: " ")
      // An echo covers the second line.
      let visible = commentary.echoInHeadline ?? text
      if shown.last?.text != visible {
        shown.append(Shown(text: visible, firstStep: driver.model.history.step))
      }
      shown[shown.count - 1].microseconds += interval.microseconds
      remaining -= interval.microseconds
      _ = driver.model.update(.tick)
    }
    return shown
  }

  private func texts(after keys: String..., seconds: Int = 25) throws -> [String] {
    var driver = try ScreenDriver("")
    return keys.map { key in
      driver.pressKeys(key)
      return watch(&driver, seconds: key == "a" ? 3 : seconds).map(\.text)
    }.last ?? []
  }

  @Test(
    arguments: ["space", "c space", "a", "a c", "a d", "a e", "a 3 c", "a d 1 c"], [false, true])
  func `each stays for 1.5 s, unless a timeout or a new view replaces it`(
    keys: String, isAnimated: Bool
  ) throws {
    var driver = try ScreenDriver("")
    driver.model.preferences.showsAnimations = isAnimated
    driver.pressKeys(keys)
    let shown = watch(&driver, seconds: isAnimated ? 12 : 30)
    #expect(shown.count > 1)
    for (text, next) in zip(shown, shown.dropFirst()) where text.microseconds < 1_500_000 {
      let steps = (text.firstStep + 1)...max(next.firstStep, text.firstStep + 1)
      let isUrgent = driver.model.history.traceEvents(in: steps).joined().contains {
        if case .observed(_, .view) = $0.kind { true } else { false }
      }
      #expect(isUrgent, "\(text)")
    }
  }

  @Test func `healthy traffic has a steady second line`() throws {
    let texts = try texts(after: "a", "right space", seconds: 20)
    #expect(texts.count < 6)
    #expect(
      texts.allSatisfy {
        $0.hasSuffix("The clients send a request every 300 ms, and none is overdue.")
      }, "\(texts)")
  }

  @Test func `a delay below the timeout promises no resend`() throws {
    let texts = try texts(after: "a", "d")
    #expect(
      texts.contains {
        $0.hasPrefix("Requests take longer, but less than the timeout, so the view stays.")
      })
    #expect(!texts.contains { $0.contains("will") || $0.contains("resends to all") }, "\(texts)")
    // The fault is news only once.
    #expect(
      !texts.dropFirst().contains { $0.hasPrefix("Messages from R0 are delayed") }, "\(texts)")
  }

  @Test func `an equivocation says why the backups time out, and which request keeps the number`()
    throws
  {
    let text = try texts(after: "a", "e").joined(separator: "\n")
    #expect(
      text.contains(
        #/for view 1\. R0 gave . and . the same number, and neither was executed in time/#),
      "\(text)")
    #expect(
      text.contains(#/new primary\. . was prepared, and keeps the number; . loses it/#), "\(text)")
  }

  @Test func `a new view has a second line that stays true while its votes arrive`() throws {
    let text = try texts(after: "a", "c").joined(separator: "\n")
    #expect(text.contains(#/as the new primary\. \w+ waits for a result\.\n/#), "\(text)")
  }

  @Test func `the number of replicas that have timed out never falls`() throws {
    var driver = try ScreenDriver("n=7")
    driver.pressKeys("a")
    _ = watch(&driver, seconds: 2)
    driver.pressKeys("e 1 c")
    let texts = watch(&driver, seconds: 60).map(\.text)
    let first = try #require(
      texts.firstIndex { $0.hasPrefix("5 replicas time out, and ask for view 1") }, "\(texts)")
    let later = texts[first...].filter { $0.contains("ask for view 1") }
    #expect(later.allSatisfy { $0.hasPrefix("5 replicas") }, "\(texts)")
    #expect(texts.contains { $0.contains("for view 2") }, "\(texts)")
  }

  @Test func `a former primary learns that it is a backup`() throws {
    let texts = try texts(after: "a", "c", "c")
    #expect(
      texts.contains { $0.hasPrefix("R0 learns of view 1, and is now a backup.") }, "\(texts)")
    #expect(!texts.contains { $0.contains("starts view 1") }, "\(texts)")
  }
}
