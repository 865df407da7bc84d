import Cells
import Foundation
import Language
import PBFT
import RunExport
import Screens
import Simulation
import Testing

@testable import Questions

@Suite struct `Exports of a lecture` {
  private func lecture(_ keys: String) throws -> ExportedRun {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(NewSession.firstRequest)
    var run = ExportedRun(history)
    for key in keys { _ = run.model.update(.key(.character(key))) }
    return run
  }

  @Test func `the page has each question, taken back or without an outcome`() throws {
    let run = try lecture("cOUeOUdZ")
    let phrases = ["The primary R0 has crashed", "cannot both prepare", "a result after 0.87 s"]
    for (options, expected) in [("", phrases), ("--branch main", [phrases[0]]), ("--to 4", [])] {
      let page = try run.text(.html, options)
      #expect(phrases.filter { page.contains($0) } == expected, "\(options)")
    }
  }

  @Test func `a figure shows the whole way of a request`() throws {
    let run = try lecture("cO")
    let figure = try run.text(.svg, "--request alice/1")
    #expect(
      figure.contains(#/(?s)>request<.*>1 s<.*>resend<.*>2 s<.*>view-change<.*>reply<.*>crash</#))
    let error = #expect(throws: ExportError.self) { try run.text(.svg, "--request alice/2") }
    #expect(error?.description.hasSuffix("expected one such as alice/1") == true)
    #expect(throws: ExportError.self) { try run.text(.mermaid, "--request alice/1") }
  }
}
