import Foundation
import Language
import PBFT
import RunExport
import Screens
import Simulation
import Testing

@Suite struct `Late and unused messages in exports` {
  private struct Arrow {
    let kind: Message.Kind
    let from, to: Principal
    let startX, endX: Double
    let isFaint: Bool
  }

  private static let slowLink = "delay R0>R3 500ms\nrequest alice append x a\nrun 3s"

  /// Returns the arrows of a figure or a web page, with the messages that the trace has for them.
  private func arrows(_ run: ExportedRun, _ format: ExportFormat) throws -> [Arrow] {
    let text = try run.text(format, format == .svg ? "--request alice/1" : "")
    let history = run.model.history
    return try history.traceEvents(in: 1...history.end).joined().compactMap { event in
      guard case .receive(let id, let message, let from, let to, _) = event.kind else { return nil }
      let pattern = #"data-message="\#(id)"([^>]*)><line x1="([\d.]+)" y1="[\d.]+" x2="([\d.]+)""#
      guard let match = text.matches(of: try Regex(pattern)).last else { return nil }
      let groups = match.output.map { String($0.substring ?? "") }
      return Arrow(
        kind: message.kind, from: from, to: to, startX: try #require(Double(groups[2])),
        endX: try #require(Double(groups[3])), isFaint: groups[1].contains("opacity"))
    }
  }

  @Test(arguments: [ExportFormat.svg, .html])
  func `a late PRE-PREPARE ends after the replies, and before its recipient's votes`(
    format: ExportFormat
  ) throws {
    let arrows = try arrows(ExportedRun(scenario: Self.slowLink), format)
    let slow = Principal.replica(ReplicaID(3))
    let late = try #require(arrows.first { $0.kind == .prePrepare && $0.to == slow })
    let replies = arrows.filter { $0.kind == .reply && $0.from != slow }
    let votes = arrows.filter { $0.kind == .prepare && $0.from == slow }
    #expect(replies.count == 3 && replies.allSatisfy { $0.endX < late.endX })
    #expect(votes.count == 3 && votes.allSatisfy { $0.startX > late.endX })
  }

  @Test func `a recording shows the late message`() throws {
    let recording = try ExportedRun(scenario: Self.slowLink).text(.cast, "--size 80x24")
    #expect(recording.contains("late: PRE-PREPARE from R0 to R3"))
  }

  @Test(arguments: [ExportFormat.svg, .html])
  func `only the VIEW-CHANGEs that the new primary does not use are faint`(format: ExportFormat)
    throws
  {
    let run = try ExportedRun(scenario: "crash R0\nrequest alice append x a\nrun 5s")
    let arrows = try arrows(run, format)
    #expect(arrows.count { $0.kind == .viewChange } == 6)
    for arrow in arrows {
      #expect(arrow.isFaint == (arrow.kind == .viewChange && arrow.to != .replica(ReplicaID(1))))
    }
  }
}
