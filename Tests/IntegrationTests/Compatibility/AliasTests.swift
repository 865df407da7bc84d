import Foundation
import Language
import Screens
import Testing

@Suite struct `Names from earlier releases` {
  @Test(arguments: ["beside", "compare", "b", "co"])
  func `the --tab option accepts "compare", its old name "beside", or an abbreviation of either`(
    name: String
  )
    throws
  {
    let screenshotResult = try Program.run("shot 30-leader-crash-compared --stop 1 --tab \(name)")
    #expect(
      screenshotResult.status == 0 && screenshotResult.output.contains("Multi-Paxos,"),
      "\(screenshotResult.output)")
    #expect(Tab(stableName: name) == .compare)
  }

  @Test func `the scenario keyword "compare" is a synonym of the older keyword "beside"`()
    throws
  {
    let oldSyntaxScenario = try Scenario(parsing: "beside pbft vr paxos\nworld f=1\nshow beside\n")
    let newSyntaxScenario = try Scenario(
      parsing: "compare pbft vr paxos\nworld f=1\nshow compare\n")
    #expect(
      newSyntaxScenario.otherProtocols.count == 2
        && newSyntaxScenario.text == oldSyntaxScenario.text)
    // Either keyword is saved as "beside".
    #expect(
      newSyntaxScenario.text.contains("beside pbft vr paxos")
        && newSyntaxScenario.text.contains("show beside"))
  }

  @Test(arguments: [
    "07f9d94", "93a83adb", "3de9497f", "c716de72", "e3b8bcd9", "9f4c38ae", "04df91ab", "9c0318d3",
  ])
  func `the settings file accepts the action names that earlier releases used in key bindings`(
    release: String
  ) throws {
    let oldActionNames = try RepositoryFiles.text(
      of: "Tests/Released/\(release)/key-actions.txt"
    )
    .split(separator: "\n").map(String.init)
    #expect(oldActionNames.count > 70)
    for name in oldActionNames {
      #expect(DisplayPreferences(parsing: "key F9 \(name)").parseErrors == [], "\(name)")
    }
  }
}
