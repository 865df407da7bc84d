import Testing
import TmuxSupport

@Suite struct `Arguments in the notation of the manual and the paper` {
  private func shot(_ keys: String) throws -> (status: Int32, output: String) {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["start.pbft": "request alice append x a\n"])
    return try scratch.run("shot start.pbft --size 80x24 --keys '\(keys)'")
  }

  @Test(arguments: [
    (#"\ 2 g g % g ↓ g"#, #"\ 2 g g % g down g"#), ("→ → ← ⏎", "right right left enter"),
    ("Shift-→ S-→ Shift-←", "Z Z Y"), ("Tab Tab Shift-Tab", "tab"), ("Ctrl-→", "\\"),
  ])
  func `shot accepts the manual's names for keys`(keys: String, others: String) throws {
    let result = try shot(keys)
    #expect(result.status == 0)
    #expect(result.output == (try shot(others).output))
  }

  @Test(arguments: ["⇓", "Shift-Q", "dwn"])
  func `shot refuses an unknown key`(name: String) throws {
    let result = try shot("c " + name)
    #expect(result.status == 2 && result.output.contains("there is no key \"\(name)\""))
  }

  @Test func `shot types any symbol into a note`() throws {
    #expect(try shot("\" ⇓").output.contains("note \"⇓"))
  }

  @Test func `the paper's k is explained`() throws {
    #expect(
      try Program.run("--world 'K=100 k=200'").output.contains("the paper's k, the log size, is L"))
  }
}
