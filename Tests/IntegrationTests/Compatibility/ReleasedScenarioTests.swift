import PBFT
import Testing

@Suite struct `Scenarios written for an earlier release` {
  private let folder = "Tests/Released/4009fe6/scenarios"

  private func run(_ text: String, _ command: String = "run") throws -> (
    status: Int32, output: String
  ) {
    let scratch = try ScratchDirectory()
    return try withExtendedLifetime(scratch) { try Program.run("\(command) \(scratch.file(text))") }
  }

  @Test(arguments: ["one-vote", "late-new-view", "old-request", "made-up", "twice"])
  func `an old scenario fails only where it expects an ignored message to be refused`(name: String)
    throws
  {
    let results = try ["", "--with-rules"].map {
      try Program.run("run \(folder)/\(name).pbft \($0)")
    }
    let failures = results.map(\.output).joined().split(separator: "\n")
      .filter { $0.contains("` failed") }
    #expect(results.map(\.status).max() == 1)
    #expect(!failures.isEmpty && failures.allSatisfy { $0.contains(" refused ") }, "\(failures)")
  }

  @Test func `an old scenario passes without the newer protocol rule that breaks it`() throws {
    let text = try RepositoryFiles.text(of: "\(folder)/resend.pbft")
    #expect(try run(text).status == 1)
    #expect(try run(text.replacing("without=resend", with: "without=resend,reconnect")).status == 0)
  }

  @Test func `a scenario that relies on old timer behaviour passes with compat=0.1`() throws {
    let text = "fire R1 resend\nexpect not R1 sent STATUS\n"
    #expect(try run(text).status == 1)
    #expect(try run("world compat=0.1\n" + text).status == 0)
    #expect(try run("world compat=4009fe6 spare=1\n" + text).output.contains("add compat=off"))
  }

  @Test(arguments: [
    ("macs-acknowledgement-kept", "expect view = 1 at all correct"),
    ("macs-far-view-change-acknowledged-later", "expect not R3 sent VIEW-CHANGE-ACK"),
    ("macs-quick-catch-up", "expect view = 0 at all correct"),
    ("macs-slow-links", "run until alice/1 accepted within 1500s"),
    ("macs-wrong-new-view", "expect R2 changing 2 or R2 view 2"),
    ("held-request-not-fetched", "expect not R1 sent FETCH"),
    ("joiner-doubles", "expect not R3 sent VIEW-CHANGE v3"),
    ("joiner-doubles-in-the-new-view", "expect not R3 sent VIEW-CHANGE v3"),
    ("transfer-asks-another-replica", "expect R6 executed 2"),
    ("transfer-past-silent-sources", "expect alice/1 accepted and view = 0 at all correct"),
    ("macs-new-key-voids-new-view", "expect R2 refused key-current and R2 view 1"),
  ])
  func `a scenario that needs a feature added after release 0.3 fails in 0.3 compatibility mode`(
    name: String, failingLine: String
  ) throws {
    let text = try RepositoryFiles.text(of: "Tests/IntegrationTests/ScenarioFiles/\(name).pbft")
    let result = try run(text.replacing("\nworld ", with: "\nworld compat=93a83adb "))
    let firstFailure = result.output.split(separator: "\n").first ?? ""
    #expect(
      result.status == 1 && firstFailure.contains("`\(failingLine)` failed"), "\(result.output)")
    #expect(try run(text.replacing("\nworld ", with: "\nworld compat=0.4 ")).status == 0)
  }

  @Test func `each release is emulated with fewer of the earlier behaviours than the one before`() {
    let counts = Release.allCases.reversed().sorted().map { release in
      var settings = Settings()
      settings.emulatedRelease = release
      return EarlierBehaviour.allCases.count(where: settings.emulates)
    }
    #expect(counts == [36, 33, 26, 18, 2, 0, 0, 0, 0])
  }

  @Test(arguments: [
    ("0.1", "4009fe6"), ("0.2", "07f9d94"), ("0.3", "93a83adb"), ("0.4", "3de9497f"),
    ("0.5", "c716de72"), ("0.6", "e3b8bcd9"), ("0.7", "9f4c38ae"), ("0.8", "04df91ab"),
    ("0.9", "9c0318d3"),
  ])
  func `the compatibility setting accepts either a version number or a Git commit`(
    version: String, commit: String
  )
    throws
  {
    let scratch = try ScratchDirectory()
    let traces = try [version, commit].map { name in
      let text = "world compat=\(name)\nrequest alice get x\nrun 1s\n"
      _ = try run(text, "run --trace \(scratch.path)/\(name)")
      return try scratch.text(of: name)
    }
    #expect(traces[0] == traces[1])
    #expect(traces[0].contains("\"compat\":\"\(commit)\""))
  }

  @Test(arguments: [
    ("compat=0.10", "0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9 or off"),
    ("compat=0.11", "0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9 or off"),
    ("protocol=vr compat=0.1", "0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9 or off"),
  ])
  func `the compatibility setting rejects an unsupported release and lists the valid ones`(
    settings: String, expected: String
  ) throws {
    let result = try run("world \(settings)\n")
    #expect(
      result.status == 2 && result.output.contains("expected \(expected)"), "\(result.output)")
  }

  // In this scenario, R1 receives the same PRE-PREPARE twice. Each `expect` line names an outcome
  // and a protocol rule, such as `one-pre-prepare`. The outcomes are:
  // - `nothing new`: the message was redundant.
  // - `refused`: the message was rejected.
  // - `not yet`: the rule's condition is still unmet.
  @Test(arguments: [
    ("expect R1 nothing new one-pre-prepare", true),
    ("expect R2 nothing new one-pre-prepare", false),
    ("expect nothing new one-pre-prepare at any correct", true),
    ("expect R1 refused one-pre-prepare", false), ("expect R2 refused one-pre-prepare", false),
    ("expect refused one-pre-prepare", false), ("expect not R1 refused one-pre-prepare", true),
    ("expect R1 not yet committed", true), ("expect not yet committed", true),
    ("expect R1 not yet join", false), ("expect not not yet join", true),
    ("expect R1 refused committed", false),
  ])
  func `a scenario can assert that a replica rejected a message or found it redundant`(
    line: String, shouldPass: Bool
  ) throws {
    let result = try run(duplicatePrePrepareScenario + "run 1s\n\(line)\n")
    #expect(result.status == (shouldPass ? 0 : 1), "\(result.output)")
  }

  @Test(arguments: ["run until", "run 1s\nexpect"])
  func `a scenario that expects a duplicate message to be rejected fails with a suggested fix`(
    command: String
  ) throws {
    let result = try run(duplicatePrePrepareScenario + "\(command) R1 refused one-pre-prepare\n")
    #expect(result.status == 1 && result.output.contains("write `R1 nothing new one-pre-prepare`"))
  }

  @Test(arguments: [
    "07f9d94", "93a83adb", "3de9497f", "c716de72", "e3b8bcd9", "9f4c38ae", "04df91ab", "9c0318d3",
  ])
  func `every rule name of earlier releases is still valid`(release: String) throws {
    let names = try RepositoryFiles.text(of: "Tests/Released/\(release)/rules.txt").split(
      separator: "\n")
    #expect(names.count > 100 && names.filter { Rule(name: String($0)) == nil } == [])
    #expect(Set(Rule.allCases.map(\.name)).count == Rule.allCases.count)
  }

  private let duplicatePrePrepareScenario =
    "request alice get x\nstep\nduplicate PRE-PREPARE R0>R1\n"

  @Test func `an old session opens even if its saved breakpoint can never trigger`() throws {
    let result = try run(
      """
      world n=4 K=5 L=10 W=5 batch=1 T=2s client-timeout=1s seed=1 clients=2 latency=50ms..100ms scheme=ed25519
      session 2 "0.1" engine 2
      checksum ~af8d3c3d4a18d878
      request alice append x a
      step 24
      check 25 ~d0843a4390f2a0c3 Ox8UyqV6HepUmcMSIGbtO84ql
      break R1 tentative 1
      checksum ~fa6efc8307de864c

      """)
    #expect(result.status == 0 && !result.output.contains("edited"), "\(result.output)")
  }
}
