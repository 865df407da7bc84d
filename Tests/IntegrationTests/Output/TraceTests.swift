import FileFormats
import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// Tests the contents of JSON traces, including the votes needed to verify prepare and commit
/// quorums.
@Suite struct `JSON traces` {
  typealias Line = [String: Any]

  /// Returns the lines of a demo's JSON trace.
  private func traceLines(of demo: String) throws -> [String] {
    Self.traceLines(of: try DemoCache.finishedPlayer(demo).history)
  }

  /// Returns the lines of a history's JSON trace.
  ///
  /// If the history has several branches, the trace covers only the current one.
  private static func traceLines(of history: History) -> [String] {
    var replay = Replay(history)
    var jsonLines = [Trace.header(history.world.configuration, program: "test")]
    while let traceEvent = replay.next() { jsonLines.append(Trace.line(traceEvent)) }
    return jsonLines
  }

  /// Returns a history's parsed trace, split into its header and its event lines.
  static func trace(of history: History) throws -> (header: Line, lines: [Line]) {
    try parse(traceLines(of: history))
  }

  private func trace(of demo: String) throws -> (header: Line, lines: [Line]) {
    try Self.parse(traceLines(of: demo))
  }

  private static func parse(_ jsonLines: [String]) throws -> (header: Line, lines: [Line]) {
    var lines = try jsonLines.map { text in
      try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? Line, "\(text)")
    }
    return (lines.removeFirst(), lines)
  }

  /// Returns the PBFT demos that start with all rules enabled.
  ///
  /// The other demos might use different quorum sizes. VR and Multi-Paxos are tested separately.
  private static func demosOfPBFT() throws -> [String] {
    try RepositoryFiles.demos().filter { demo in
      let text = try RepositoryFiles.text(of: demo)
      return try !text.contains(" without=")
        && DemoCache.scenario(demo).configuration.settings.protocol == .pbft
    }
  }

  @Test(arguments: try Sweep.sample(demosOfPBFT()))
  func `every "prepared" or "committed" event in a trace is preceded by a quorum of votes`(
    demo: String
  ) throws {
    let (header, lines) = try trace(of: demo)
    let f = try #require(header["f"] as? Int)
    let n = try #require(header["n"] as? Int)
    var votersByCertificate: [String: Set<String>] = [:]
    var checkedPhaseCount = 0
    var primaryByView: [Int: String] = [:]
    for line in lines where line["type"] as? String == "NEW-VIEW" {
      if let view = line["view"] as? Int { primaryByView[view] = line["author"] as? String }
    }
    for line in lines {
      // Treat a withheld vote as sent: the faulty replica that withholds it still counts it towards
      // its own quorum.
      let isWithheld = line["why"] as? String == "withheld"
      let kind = isWithheld ? "send" : line["kind"] as? String
      let replicaFieldName = kind == "receive" ? "to" : kind == "judged" ? "at" : "from"
      if kind == "send" || kind == "receive" || kind == "judged",
        let type = line["type"] as? String, type == "PREPARE" || type == "COMMIT",
        let voteCollector = line[replicaFieldName] as? String,
        let author = line["author"] as? String,
        line["signedBy"] as? String == author, line["verdict"] as? String != "refused",
        kind != "send" || voteCollector == author
      {
        votersByCertificate[Self.certificateKey(type, voteCollector, line), default: []].insert(
          author)
      }
      guard kind == "phase", let replica = line["replica"] as? String,
        let phase = line["phase"] as? String, let view = line["view"] as? Int
      else { continue }
      let primary = primaryByView[view] ?? "R\(view % n)"
      if phase == "prepared" {
        let prepares = votersByCertificate[Self.certificateKey("PREPARE", replica, line)] ?? []
        #expect(prepares.subtracting([primary]).count >= 2 * f, "\(demo): \(line)")
        checkedPhaseCount += 1
      } else if phase == "committed" {
        let commits = votersByCertificate[Self.certificateKey("COMMIT", replica, line)] ?? []
        #expect(commits.count >= 2 * f + 1, "\(demo): \(line)")
        checkedPhaseCount += 1
      }
    }
    #expect(checkedPhaseCount >= 6)
  }

  private static func certificateKey(_ type: String, _ voteCollector: String, _ line: Line)
    -> String
  {
    "\(type) \(voteCollector) \(line["view"] ?? "") \(line["sequence"] ?? "") \(line["digest"] ?? "")"
  }

  @Test(arguments: try Sweep.sample(RepositoryFiles.demos(), offset: 2))
  func `the trace is in time order, and every message is sent before it is received`(demo: String)
    throws
  {
    let (header, lines) = try trace(of: demo)
    var inFlight: Set<Int> = []
    var step = 0
    var time = 0
    for line in lines {
      let (nextStep, nextTime) = (line["step"] as? Int ?? -1, line["t"] as? Int ?? -1)
      #expect(nextStep >= step && nextTime >= time, "\(line)")
      (step, time) = (nextStep, nextTime)
      guard let id = line["id"] as? Int else { continue }
      switch line["kind"] as? String {
      case "send", "duplicate": #expect(inFlight.insert(id).inserted, "#\(id) was sent before")
      case "receive": #expect(inFlight.remove(id) != nil, "#\(id) was never sent")
      case "drop": if line["why"] as? String != "withheld" { inFlight.remove(id) }
      default: break
      }
    }
    // Check that the run is not trivially short. The minimum is lower for VR and Multi-Paxos, which
    // send fewer messages than PBFT.
    #expect(step > (header["protocol"] == nil ? 50 : 40))
  }

  @Test func `the trace header has all required fields`() throws {
    let (header, _) = try trace(of: "demos/1-normal-case.pbft")
    for field in [
      "format", "version", "program", "seed", "n", "f", "K", "L", "W", "viewChangeTimeout",
      "clientTimeout", "latency", "rulesOff",
    ] {
      #expect(header[field] != nil, "\(field) is missing")
    }
    #expect(header["seed"] as? String == "1")
  }

  @Test(arguments: try Sweep.sample(RepositoryFiles.demos(), offset: 1))
  func `the executable writes the same trace as the library`(demo: String) throws {
    let scratch = try ScratchDirectory()
    let file = try scratch.file("", "trace.jsonl")
    #expect(try Program.run("run \(demo) --trace \(file)").status == 0)
    let writtenLines = try scratch.text(of: "trace.jsonl").split(separator: "\n").dropFirst()
    #expect(try writtenLines.map(String.init) == Array(traceLines(of: demo).dropFirst()))
  }

  @Test func `the trace includes the full certificates of a view change`() throws {
    let (_, lines) = try trace(of: "demos/2-primary-crash.pbft")
    let newView = try #require(
      lines.first { $0["kind"] as? String == "send" && $0["type"] as? String == "NEW-VIEW" })
    let viewChanges = try #require(newView["V"] as? [Line])
    #expect(viewChanges.count == 3)
    for viewChange in viewChanges {
      #expect(viewChange["signedBy"] as? String == viewChange["author"] as? String)
      for proof in try #require(viewChange["P"] as? [Line]) {
        let prepares = try #require(proof["prepares"] as? [Line])
        #expect(Set(prepares.compactMap { $0["signedBy"] as? String }).count == 2)
      }
    }
    #expect((newView["O"] as? [Line])?.count == 3)
  }
}
