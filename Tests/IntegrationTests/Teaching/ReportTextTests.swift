import Foundation
import Testing
import TmuxSupport

#if canImport(FoundationXML)
  import FoundationXML
#endif

@Suite struct `Escaping of user-supplied text in grade reports and lesson plans` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func report(
    _ format: String, of submission: String, named name: String = "answer.txt",
    exercise: String = "exercises/02-two-two-partition"
  ) throws -> String {
    let path = try scratch.file(submission, name)
    return try Program.run("grade \(exercise) '\(path)' --format \(format) 2>/dev/null").output
  }

  private func jsonObject(_ json: String) throws -> [String: Any] {
    try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
  }

  @Test func `a JUnit report stays well-formed XML if a zero-width joiner follows an ampersand`()
    throws
  {
    let xml = try report("junit", of: "run 1s\ncrash a&\u{200d}\n", named: "b\"\u{301}.txt")
    let document = try XMLDocument(data: Data(xml.utf8))
    let failure = try #require(try document.nodes(forXPath: "//failure").first?.stringValue)
    #expect(failure.unicodeScalars.contains("&"), "\(failure)")
    let name = try document.nodes(forXPath: "//testsuite/@name").first?.stringValue
    #expect(name?.contains("b\"\u{301}") == true)
  }

  @Test func `a crafted file name cannot turn failures into passes in a TAP test report`() throws {
    let tapReport = try report("tap", of: "run 30s\n", named: ##"a\# TODO.txt"##)
    #expect(tapReport.contains(##"a\\\# TODO"##), "\(tapReport)")
  }

  @Test(.enabled(if: HostSystem.hasCommand("prove"), "needs prove, the TAP parser of Perl"))
  func `a TAP parser sees the failures of a submission with a crafted file name`() throws {
    let tapReport = try report("tap", of: "run 30s\n", named: ##"a\# TODO.txt"##)
    let tapHarnessResult = try Program.shell(
      "prove -e cat '\(try scratch.file(tapReport, "all.tap"))'")
    #expect(
      tapHarnessResult.status == 1 && tapHarnessResult.output.contains("Result: FAIL"),
      "\(tapHarnessResult.output)")
  }

  @Test func `a Gradescope report shows HTML from a student's submission as plain text`() throws {
    let result = try jsonObject(report("gradescope", of: "\"<img src=x>\"\n"))
    let tests = try #require(result["tests"] as? [[String: Any]])
    #expect((result["output"] as? String)?.contains("<img src=x>") == true)
    #expect(([result] + tests).allSatisfy { $0["output_format"] as? String == "text" })
    #expect(!tests.isEmpty && tests.allSatisfy { $0["name_format"] as? String == "text" })
  }

  @Test func `line breaks and HTML in an exercise's text are escaped in the grade report`() throws {
    let exercise = try scratch.file("task \"t\"\ngoal 1 \"<b>\\nok 9\" R0 crashed\n")
    for format in ["text", "tap"] {
      let text = try report(format, of: "run 1s\n", exercise: exercise)
      #expect(text.contains("ok 9") && !text.contains("\nok 9"), "\(text)")
    }
    let result = try jsonObject(report("classroom50", of: "run 1s\n", exercise: exercise))
    let tests = try #require(result["tests"] as? [[String: Any]])
    #expect(tests.first?["test-name"] as? String == #"\<b\><br>ok 9"#)
  }

  @Test func `the outline command escapes HTML and Markdown in a lesson's title and text`() throws {
    let lesson = try scratch.file("title \"A <b>*x*\"\nrequest alice get x\nstop \"<b>*x*\"\n")
    #expect(
      try Program.run("outline \(lesson)").output == #"""
        # A \<b\>\*x\*


        ## Stop 1

        \<b\>\*x\*


        """#)
    #expect(try Program.run("outline \(lesson) --html").output.contains("<h1>A &lt;b&gt;*x*</h1>"))
  }
}
