import Foundation
import Language
import Testing

@Suite struct `The titles of diagrams on a web page` {
  @Test
  func `a diagram's title states its topic, such as "Change to view 1" or "Request of alice"`()
    throws
  {
    let run: ExportedRun = try ExportedRun(
      scenario: "request alice append x a\ncrash R0\nrun until view 1 at any correct\nrun 1s\n")
    let titles: [String] = try run.text(.html).components(separatedBy: " data-early-title=\"")
      .dropFirst().map { String($0.prefix { $0 != "\"" }) }
    #expect(titles.prefix(2) == ["Change to view 1", "Request of alice"])
  }
}
