import Foundation
import Testing

@Suite struct `The demo list and help for new users` {
  @Test func `the demos command lists every demo once, grouped by topic`()
    throws
  {
    let lines = try Program.run("demos").output.split(separator: "\n")
    let names = lines.map { String($0.prefix { $0 != " " }) }
    let topics = lines.map { $0.components(separatedBy: "  [").last?.dropLast() ?? "" }
    #expect(
      names.prefix(7) == [
        "lectures/pbft-in-50-minutes",
        "0-introduction",
        "1-normal-case", "2-primary-crash", "3-delayed-link", "4-equivocation", "9-checkpoints",
      ])
    let files =
      try RepositoryFiles.demos() + RepositoryFiles.exercises()
      + RepositoryFiles.disabledRuleDemos() + RepositoryFiles.lectures()
    #expect(names.map { "demos/\($0).pbft" }.sorted() == files.sorted())
    #expect(!topics.contains("Scenarios without a topic"))
    // The demos of each topic are listed consecutively.
    #expect(zip(topics, topics.dropFirst()).count { $0 != $1 } == Set(topics).count - 1)
    let topicByName = Dictionary(uniqueKeysWithValues: zip(names, topics))
    for name in ["10-computing-set-o", "exercises/24-old-certificate", "rules/highest-view"] {
      #expect(topicByName[name] == "View changes")
    }
    #expect(
      topicByName["rules/majority"] == "Viewstamped Replication, Multi-Paxos and other protocols")
  }

  @Test
  func `the start screen lists the core lessons first, and pressing Tab jumps between topics`()
    throws
  {
    func screen(_ keys: String) throws -> String {
      try Program.run("shot 1-normal-case --stop 1 --size 80x30 --keys 'S \(keys)'").output
    }
    let initialScreen = try screen("")
    #expect(
      initialScreen.contains("Start here") && initialScreen.contains("►Lesson 1 "),
      "\(initialScreen)")
    #expect(try screen("down down down down").contains("►Lesson 9 "))
    #expect(try screen("tab").contains("►Exercise 1 "))
    #expect(try screen("E tab").contains("►Lesson 7 "))
    #expect(try screen("shift-tab shift-tab").contains("►n "))
    #expect(try screen("shift-tab shift-tab tab tab down") == initialScreen)
  }

  @Test func `the --help output lists the subcommands in groups and gives examples`() throws {
    let help = try Program.run("--help").output
    let headings = help.split(separator: "\n").filter { $0.hasSuffix("SUBCOMMANDS:") }
    #expect(headings.count == 4 && !headings.contains("SUBCOMMANDS:"))
    #expect(help.contains("EXAMPLES:\n  pbftscope "))
  }
}
