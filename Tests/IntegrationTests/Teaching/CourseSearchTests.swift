import Cells
import Foundation
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Finding a lesson by its question` {
  /// Shared, because each file parses its text only once.
  private static let lessons = Result {
    try RepositoryFiles.demos().map { path in
      DemoFile(
        name: String(path.dropFirst(6).dropLast(5)), path: path, kind: .lesson,
        read: { try? RepositoryFiles.text(of: path) })
    }
  }

  @Test func `at least 26 of 30 learners' questions find a right lesson among the first three`()
    throws
  {
    let lessons = try Self.lessons.get()
    let search = CourseSearch(lessons)
    let rows = try RepositoryFiles.text(of: "Tests/Readers/learner-questions.tsv").split(
      separator: "\n"
    )
    .filter { !$0.hasPrefix("#") }.map { $0.split(separator: "\t") }
    let misses = rows.filter { row in
      let found = search.matches(String(row[0])).prefix(3).map {
        lessons[$0].name.prefix(while: \.isNumber)
      }
      return Set(found).isDisjoint(with: row[1].split(separator: ","))
    }
    #expect(rows.count == 30 && misses.count <= 4, "\(misses)")
  }

  @Test func `each topic's question and each protocol term of the glossary finds a lesson`() throws
  {
    let lessons = try Self.lessons.get()
    let search = CourseSearch(lessons)
    for topic in CourseTopic.allCases {
      #expect(
        search.matches(topic.question).prefix(3).contains { lessons[$0].topics.contains(topic) },
        "\(topic)")
    }
    let table = try RepositoryFiles.text(of: "Sources/Manual/Glossary.md")
      .components(separatedBy: "## ")[1]
    let terms = table.split(separator: "\n").dropFirst(3).map {
      String($0.split(separator: "|")[0])
    }
    #expect(terms.count > 30)
    #expect(terms.filter { search.matches($0).isEmpty } == [])
    let chineseNames = table.split(separator: "\n").dropFirst(3).flatMap {
      $0.split(separator: "|")[1].split(separator: ",")
    }
    #expect(
      chineseNames.count >= terms.count && chineseNames.allSatisfy { !$0.allSatisfy(\.isASCII) })
    #expect(chineseNames.filter { search.matches("什么是\($0.dropFirst())").isEmpty } == [])
  }

  @Test func `the keys that the glossary gives against popular summaries show what it says`() throws
  {
    func world(after keys: [Key]) throws -> World {
      var history = History(Configuration(scheme: .ideal))
      try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
      var model = Model(history: history)
      for key in keys { _ = model.update(.key(key)) }
      return model.world
    }
    let withoutBackup = try world(after: [.character("3"), .character("c"), .character("O")])
    #expect(
      withoutBackup.isCrashed(ReplicaID(3)) && withoutBackup.clients[0].lastAcceptedReply != nil)

    let restarted = try world(
      after: [.character("c"), .character("O"), .escape, .character("r"), .character("O")])
    let formerPrimary = restarted.pbftReplica(ReplicaID(0))
    #expect(!restarted.isCrashed(ReplicaID(0)) && formerPrimary?.view == View(1))
    #expect(restarted.currentPrimary == ReplicaID(1))
  }

  @Test(arguments: [
    ("waterm", "9-checkpoints"), ("MAC", "35-why-macs"), ("3f+1", "6-why-3f-1"),
    ("Why 3f + 1?", "6-why-3f-1"), ("HotStuff", "42-certificates-and-locks"),
    ("lesson 15", "15-back-off"), ("what if", "5-what-if"), ("5-what-if", "5-what-if"),
    ("水线", "9-checkpoints"), ("检查点", "9-checkpoints"), ("什么是视图变更", "2-primary-crash"),
  ])
  func `the Start tab and the demos command put the same lesson first`(query: String, name: String)
    throws
  {
    #expect(try Program.run("demos '\(query)'").output.hasPrefix(name + " "))
    var model = Model(history: History(Configuration()))
    model.scenarioLibrary.demos = try Self.lessons.get()
    for character in "S" + query { _ = model.update(.key(.character(character))) }
    #expect(model.update(.key(.enter)) == .open("demos/\(name).pbft"))
  }

  @Test func `a search without results says so and exits with 1`() throws {
    let result = try Program.run("demos xylophone")
    #expect(result.status == 1 && result.output.contains("no demo matches \"xylophone\""))
  }

  @Test func `the keys that the first start offers open the introduction`() throws {
    var model = Model(history: History(Configuration()))
    model.scenarioLibrary.demos = try Self.lessons.get()
    model.toggleTour()
    #expect(draw(model, Size(columns: 80, rows: 24)).text.contains("type :open 0 "))
    for key in ":open 0" { _ = model.update(.key(.character(key))) }
    #expect(model.update(.key(.enter)) == .open("0"))
    #expect(try Program.run("outline 0").output.hasPrefix("# PBFT in five minutes"))
  }
}
