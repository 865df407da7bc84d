import Foundation
import Language
import Testing

@Suite struct `The diagram on a lesson's web page` {
  private static let requests = "request alice append x a\nrequest bob append x b\n"

  /// Returns the bold labels that a diagram, counted from 1, shows at the lesson's stops.
  private func labelsByStop(_ scenario: String, diagram number: Int = 1) throws -> [[String]] {
    let html = try ExportedRun(scenario: scenario).text(.html)
    let diagram = try #require(
      html.components(separatedBy: "<svg class=\"diagram\"").dropFirst(number).first)
    let label = /(?:<g data-steps="(\d+)">)?<text [^>]*font-weight="bold"[^>]*>([^<]+)</
    let labels = diagram.components(separatedBy: "</svg>")[0].matches(of: label)
    let stops = try ExportedRun.webPageContent(in: html).frames.filter { $0[3] is Int }
    return stops.compactMap { $0[1] as? Int }.map { step in
      labels.filter { ($0.1.flatMap { Int($0) } ?? 0) <= step }.map { String($0.2) }
    }
  }

  @Test func `names a phase once it has begun, and a request once it is proposed`() throws {
    let stops = try labelsByStop(
      """
      request alice append x a
      say "Sent."
      stop
      run until R1 pre-prepared 1
      say "Proposed."
      stop
      """)
    let replicas = ["R0", "R1", "R2", "R3"]
    #expect(
      stops == [
        ["request", "alice"] + replicas,
        ["request", "pre-prepare", "prepare", "alice", "A"] + replicas,
      ])
  }

  @Test func `gives each client of a conflict its own letter`() throws {
    let stops = try labelsByStop(
      "equivocate R0 alice/1>R1 bob/1>R2,R3\n" + Self.requests
        + "run 100ms\nsay \"A conflict.\"\nstop")
    let labels = try #require(stops.last).joined(separator: " ")
    #expect(labels.contains("alice A bob B R0"))
  }

  @Test func `gives a client no letter for a request that was forged in its name`() throws {
    let stops = try labelsByStop(
      """
      misbehave R0 invent-request
      request alice append x a
      run 300ms
      say "Forged."
      stop
      """)
    let labels = try #require(stops.last).joined(separator: " ")
    #expect(labels.contains("pre-prepare alice R0"))
  }

  @Test func `gives a client no letter when two of its requests are proposed`() throws {
    let stops = try labelsByStop(
      """
      request alice append x a
      run 1s
      request alice append x b
      forge R0>R1 PRE-PREPARE v0 n2 alice/1
      run 300ms
      say "Both."
      stop
      """, diagram: 2)
    let labels = try #require(stops.last).joined(separator: " ")
    #expect(labels.contains("commit alice R0"))
  }
}
