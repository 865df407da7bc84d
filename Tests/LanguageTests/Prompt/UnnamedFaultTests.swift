import Language
import SeedSupport
import Simulation
import Testing

@Suite struct `A typed line injects only the faults that it names` {
  /// Every tested wording that starts with a letter, with its canonical commands.
  private static let wordings =
    `Other wordings of a command`.wordings.flatMap { command, lines in
      lines.filter { $0.first?.isLetter == true }.map { (line: $0, command: command) }
    } + [("crash R0", "crash R0"), ("heal", "heal")]

  private static let listMarkers = [
    "1. ", "2) ", "(3) ", "1: ", "1.", "1 - ", "- ", "* ", "> 1. ", "Step 2: ", "１．",
  ]

  @Test(arguments: zip(listMarkers, listMarkers.indices))
  func `a list marker does not change the meaning of any wording`(marker: String, offset: Int)
    throws
  {
    let world = try clusterHistory().world
    for (line, command) in Sweep.sample(Self.wordings, offset: offset) {
      #expect((try? canonicalCommands(marker + line, in: world)) == command, "\(line)")
    }
  }

  @Test func `a stray number before a fault never changes which replicas it affects`() throws {
    let world = try clusterHistory().world
    let faults = [
      "crash", "silence", "equivocate", "misbehave", "cut", "delay", "lose", "drop", "partition",
      "fire",
    ]
    for (line, command) in Self.wordings where faults.contains(where: command.hasPrefix) {
      #expect([nil, command].contains(try? canonicalCommands("3 " + line, in: world)), "\(line)")
    }
    #expect(try canonicalCommands("1 crash R0", in: world) == "crash R0")
  }

  @Test(arguments: [
    "crash R0 2", "crash R0 (1)", "crash 1 primary", "crash R1 (a backup)",
    "mute R0 3",
    "drop 2 commits", "drop 2 messages to R1", "cut 2 links", "partition 2 nodes",
    "delay 2 prepares by 1s",
    "drop a message from R0 to R1", "hold the message from R0", "delay message 3 1s",
    "block a commit", "drop messages 2 and 3", "delay the prepare from R2 by 1s",
  ])
  func `a count, a remark or a single message is not read as a wider fault`(line: String) throws {
    #expect(try !rejection(of: line, in: clusterHistory().world).suggestions.isEmpty)
  }

  @Test(arguments: [
    ("crash R1, R2 and the primary", "crash R1; crash R2; crash R0"), ("2 crash", "crash R2"),
    ("1 and 2 crash", "crash R1; crash R2"),
    ("crash R1, R2, and R3", "crash R1; crash R2; crash R3"),
    ("drop every message from R0", "cut R0>*"), ("drop R2 commits", "cut COMMIT R2>*"),
    ("set message delay 1s", "delay *>* 1s"), ("cut 0 1 link", "cut R0<>R1"), ("- 3", "back 3"),
    ("crash a backup, R1", "crash R1"), ("isolate R3 from R0", "cut R3<>R0"),
    ("delay the commit messages by 1s", "delay COMMIT *>* 1s"),
  ])
  func `a line that names its faults clearly is accepted`(line: String, commands: String) throws {
    #expect(try canonicalCommands(line, in: clusterHistory().world) == commands)
  }

  @Test func `an error after a list marker points at the typed word`() throws {
    #expect(try rejection(of: "12. crash R9", in: clusterHistory().world).column == 11)
  }
}
