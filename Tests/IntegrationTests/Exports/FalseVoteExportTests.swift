import Foundation
import Language
import PBFT
import RunExport
import Screens
import Simulation
import Testing

@Suite struct `False votes in exports` {
  private static let red = [ExportFormat.svg: ##"stroke="#b71c1c""##, .html: #"class="fault"#]

  /// Returns the delivered votes whose arrows are red, such as `PREPARE R2>R3`.
  private func redVotes(after fault: String, in format: ExportFormat) throws -> [String] {
    let run = try ExportedRun(scenario: "\(fault)\nrequest alice append x a\nrun 500ms")
    let red = try #require(Self.red[format])
    let groups = try run.text(format).components(separatedBy: "<g ").filter { $0.hasPrefix(red) }
    let redIDs = groups.flatMap(ExportedRun.drawnMessageIDs(in:))
    let history = run.model.history
    return history.traceEvents(in: 1...history.end).joined().compactMap { event in
      guard case .receive(let id, let message, let from, let to, _) = event.kind else { return nil }
      let isVote = [.prepare, .commit].contains(message.kind)
      return isVote && redIDs.contains(id) ? "\(message.kind.rawValue) \(from)>\(to)" : nil
    }
  }

  @Test(arguments: [ExportFormat.svg, .html])
  func `only a backup's false votes are red`(format: ExportFormat) throws {
    let votes = try redVotes(after: "equivocate R2 votes", in: format)
    #expect(votes == ["PREPARE R2>R3", "COMMIT R2>R3"])
  }

  @Test func `votes for a primary's second proposal are not red`() throws {
    #expect(try redVotes(after: "equivocate R0 votes", in: .svg) == [])
  }
}
