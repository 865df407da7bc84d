import Language
import PromptLanguage
import Simulation
import Testing

@Suite struct `Other wordings in a scenario file` {
  private func commands(inFile line: String) throws -> String {
    try Scenario(reading: line + "\n").statements.map(\.text).joined(separator: "; ")
  }

  @Test(arguments: [
    ("cut NEW-VIEW", "cut NEW-VIEW *>*"), ("hold every NEW-VIEW", "hold every NEW-VIEW *>*"),
    ("delay R3 500ms", "delay R3>* 500ms"), ("cut NEW\u{2011}VIEW", "cut NEW-VIEW *>*"),
    ("crash R1; crash R2", "crash R1; crash R2"), ("crash R1 and R2", "crash R1; crash R2"),
    ("put x \"a;b\"; wait 1s # one; two", "request alice put x \"a;b\"; run 1s"),
    ("partition R0 R1; R2 R3", "partition R0 R1 | R2 R3"),
    ("First, lose PRE-PREPARE R0>R1.", "lose PRE-PREPARE R0>R1 100%"),
  ])
  func `a line means the same in a file as at the prompt`(line: String, canonical: String) throws {
    #expect(try canonicalCommands(line, in: clusterHistory().world) == canonical)
    #expect(try commands(inFile: line) == canonical)
  }

  @Test func `a wording that a file accepts has that meaning in every state`() throws {
    let worlds = try [
      [], ["crash R0", "run 8s"], ["silence R1", "silence R2", "crash R3"],
      ["crash R1", "crash R2"],
    ].map { try clusterHistory("scheme=ed25519", after: $0).world }
    var acceptedCount = 0
    for line in `Other wordings of a command`.wordings.flatMap(\.1) {
      guard let meaning = try? commands(inFile: line), !meaning.isEmpty,
        (try? Scenario(parsing: line)) == nil
      else { continue }
      acceptedCount += 1
      for world in worlds {
        let atPrompt = try canonicalCommands(line, in: world)
        #expect(try commands(inFile: atPrompt) == meaning, "\(line)")
      }
    }
    #expect(acceptedCount > 100)
  }

  @Test func `a solution and the commands after new settings can be in other words`() throws {
    #expect(try commands(inFile: "solution kill R1; heal") == "solution crash R1; solution heal")
    #expect(try commands(inFile: "world n=7; kill R6") == "crash R6")
  }

  @Test(arguments: ["solution ", "kill R1; "])
  func `a very long line in other words is an error`(piece: String) {
    #expect(throws: LanguageError.self) {
      try Scenario(reading: String(repeating: piece, count: 20_000) + "heal\n")
    }
  }

  @Test func `a file is saved in canonical form`() throws {
    let scenario = try Scenario(reading: "set n=7\nkill R6 and R5\n2. wait 2 seconds\n")
    #expect(scenario.lines.map(\.number) == [2, 2, 3] && scenario.text.contains(" n=7 "))
    #expect(scenario.text.hasSuffix("\ncrash R6\ncrash R5\nrun 2s\n"))
    #expect(try Scenario(parsing: scenario.text).statements == scenario.statements)
  }

  @Test(arguments: [
    "run 1000001s", "delay R0>R1 99999999999999999999ms", "run 1000000.5s",
    "world latency=1ms..20000m",
  ])
  func `the error for too long a time names the limit`(line: String) throws {
    #expect(
      try rejection(of: line, in: clusterHistory().world).message.contains("at most 1000000s"))
    let error = #expect(throws: LanguageError.self) { try Scenario(reading: line) }
    #expect(error?.message.contains("at most 1000000s") == true)
  }
}
