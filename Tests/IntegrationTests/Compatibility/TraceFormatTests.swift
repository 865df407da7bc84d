import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `The trace format` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func traceText(_ scenario: String, _ options: String = "") throws -> String {
    let result = try Program.run(
      "run \(scratch.file(scenario)) --trace \(scratch.path)/out \(options)")
    try #require(result.status == 0, "\(result.output)")
    return try scratch.text(of: "out")
  }

  private func parsedTraceLines(_ scenario: String) throws -> [[String: Any]] {
    try traceText(scenario).split(separator: "\n").map {
      try #require(JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any])
    }
  }

  @Test(arguments: [
    ("n=4", 3), ("n=5", 4), ("n=7", 5), ("protocol=vr n=5", 3), ("protocol=paxos", 2),
  ])
  func `the trace header contains the quorum size`(settings: String, quorum: Int) throws {
    let header = try parsedTraceLines("world \(settings)\nrun 1s\n")[0]
    #expect(header["quorum"] as? Int == quorum)
    #expect(header["q"] as? Int == (settings.contains("protocol") ? quorum : nil))
  }

  @Test(arguments: ["clock=300ms", ""])
  func `the trace has every field needed to recompute a batch digest`(settings: String) throws {
    let scenario = "world \(settings)\nrequest alice get x\nstep\n"
    let line = try #require(
      parsedTraceLines(scenario).first { $0["type"] as? String == "PRE-PREPARE" })
    var player = ScenarioPlayer(try Scenario(parsing: scenario))
    try player.play()
    let request = try #require(player.history.world.clients[0].outstandingRequest)
    #expect((line["clock"] == nil) == settings.isEmpty)
    #expect(
      Batch([request], clock: line["clock"] as? Int).digest.description == line["digest"] as? String
    )
  }

  @Test
  func `the trace omits the fields for MACs and optimisations unless those features are enabled`()
    throws
  {
    let commands = """
      cut COMMIT *>* v0
      request alice put x 1
      run 1s
      crash R0
      request bob get x
      run until bob/1 accepted
      restart R0
      run 5s

      """
    let lines = try parsedTraceLines(
      "world auth=macs tentative=on reads=fast digest-replies=on\n" + commands)
    func firstLineWithField(_ field: String, _ value: String) throws -> [String: Any] {
      try #require(lines.first { $0[field] as? String == value }, "\(value)")
    }
    #expect(
      lines[0]["keyRefresh"] as? Int == 10_000_000 && lines[0]["replies"] as? String == "quorum")
    #expect(
      try firstLineWithField("type", "PRE-PREPARE")["macs"] as? [String: Int] == [
        "R1": 0, "R2": 0, "R3": 0,
      ])
    #expect(try firstLineWithField("type", "REPLY")["macs"] as? [String: Int] == ["alice": 0])
    #expect(try firstLineWithField("type", "NEW-KEY")["macs"] == nil)
    let digestReplyLine = try #require(lines.first { $0["isDigest"] as? Bool == true })
    #expect(
      digestReplyLine["result"] as? String == Reply.digest(of: "nil")
        && digestReplyLine["tentative"] != nil)
    let batchDigest = try firstLineWithField("kind", "rollback")["digest"] as? String
    let viewChangeClaims = try firstLineWithField("type", "VIEW-CHANGE")["claims"] as? [String: Any]
    #expect(
      batchDigest != nil
        && (viewChangeClaims?["Q"] as? [[String: Any]])?.first?["digest"] as? String == batchDigest)
    #expect(try firstLineWithField("type", "DECIDED")["digest"] as? String == batchDigest)
    let ack = try firstLineWithField("type", "VIEW-CHANGE-ACK")
    #expect(
      try firstLineWithField("digest", ack["digest"] as? String ?? "")["author"] as? String == ack[
        "subject"]
        as? String)
    #expect(try firstLineWithField("kind", "read")["result"] as? String == "1")

    let optionalFields: Set = [
      "auth", "macs", "requestMacs", "claims", "tentative", "isDigest", "digestReplies",
    ]
    #expect(optionalFields.isSubset(of: lines.flatMap(\.keys)))
    #expect(optionalFields.isDisjoint(with: try parsedTraceLines(commands).flatMap(\.keys)))
  }

  @Test func `the trace lists the receivers for which a message carries an invalid MAC`() throws {
    let lines = try parsedTraceLines(
      "world auth=macs\nmisbehave R3 bad-mac to R0,R2\nrequest alice put x 1\nrun 1s\n")
    let prepares = lines.filter { $0["type"] as? String == "PREPARE" }
    #expect(Set(prepares.compactMap { $0["author"] as? String }) == ["R1", "R2", "R3"])
    for line in prepares {
      let receiversWithBadMACs: [String]? = line["author"] as? String == "R3" ? ["R0", "R2"] : nil
      #expect(line["badMacs"] as? [String] == receiversWithBadMACs, "\(line)")
    }
  }

  @Test(arguments: ["one-vote", "stable-checkpoint", "latest-normal-view", "highest-ballot-value"])
  func `the trace records the view in which an invariant violation was detected`(rule: String)
    throws
  {
    var viewByReplica: [String: String] = [:]
    var violationViews: [String] = []
    var currentReplica = ""
    for line in try parsedTraceLines(RepositoryFiles.text(of: "demos/rules/\(rule).pbft")) {
      let view = line["view"].map { "\($0)" } ?? ""
      currentReplica = line["replica"] as? String ?? currentReplica
      if line["kind"] as? String == "view" { viewByReplica[currentReplica] = view }
      guard ["agreement", "stable-held"].contains(line["invariant"] as? String) else { continue }
      #expect(view == viewByReplica[currentReplica, default: "0"])
      violationViews.append(view)
    }
    #expect(violationViews.contains { $0 != "0" })
  }

  private let failoverCommands =
    "request alice put x 1\nrun 1s\ncrash R0\nrequest bob get x\nrun 9s\nrestart R0\nrun 3s\n"

  @Test(arguments: ["pbft", "vr", "paxos"])
  func `a protocol produces the same trace whether it runs alone or alongside other protocols`(
    name: String
  ) throws {
    let multiProtocolTrace = try traceText(
      "beside pbft vr paxos\n" + failoverCommands, "--trace-protocol \(name)")
    #expect(try multiProtocolTrace == traceText("world protocol=\(name)\n" + failoverCommands))
  }

  @Test func `tracing a multi-protocol scenario prints a hint about the --trace-protocol option`()
    throws
  {
    let arguments =
      "run \(try scratch.file("beside vr paxos\n" + failoverCommands)) --trace /dev/null"
    #expect(
      try Program.run(arguments).output.contains(
        "tracing vr; --trace-protocol selects one of vr, paxos"))
    let wrongProtocolResult = try Program.run(arguments + " --trace-protocol pbft")
    #expect(
      wrongProtocolResult.status == 2 && wrongProtocolResult.output.contains("runs only vr, paxos"))
  }

  @Test func `the diff command accepts a trace from an earlier release, which has fewer fields`()
    throws
  {
    let pathWithoutExtension = "Tests/Released/07f9d94/short"
    #expect(
      try Program.run("diff \(pathWithoutExtension).jsonl \(pathWithoutExtension).pbft").output
        == "same: 2 steps\n")
  }

  /// If a change to the simulator alters the traced events, update these checksums and increase
  /// `engineRevision`.
  @Test(arguments: [
    ("world protocol=vr", "3939950711 34383"), ("world protocol=paxos", "88808417 33817"),
    ("world spare=2\nrequest admin members 0: +R4 -R3\nrun 3s", "3651937890 334111"),
    ("world spare=2 compat=0.4\nrequest admin members 0: +R4 -R3\nrun 3s", "2592712820 334039"),
    (
      "world spare=2 compat=93a83adb\nrequest admin members 0: +R4 -R3\nrun 3s", "3699977611 334637"
    ),
  ])
  func `the traces of reference scenarios have the expected checksums`(
    setupLines: String, checksum: String
  ) throws {
    _ = try traceText(setupLines + "\n" + failoverCommands)
    #expect(try Program.shell("(tail -n +2 \(scratch.path)/out | cksum)").output == checksum + "\n")
  }
}
