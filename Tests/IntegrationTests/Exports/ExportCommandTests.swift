import Foundation
import Testing

@Suite struct `The export command` {
  let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func run(_ arguments: String, input: String = "") throws -> (
    status: Int32, output: String
  ) {
    try Program.shell("cd '\(scratch.path)' && printf '\(input)' | '\(Program.path)' \(arguments)")
  }

  private var files: [String] {
    get throws { try FileManager.default.contentsOfDirectory(atPath: scratch.path).sorted() }
  }

  @Test func `a web page shows each stop's own message, not that of an earlier stop`() throws {
    let page = try Program.run("export 35-why-macs --format html").output
    let data = try ExportedRun.webPageContent(in: page).data
    let (tables, lines) = (data["tables"] as? [String: [Any]], data["lines"] as? [[[Any]]])
    for (stop, message) in [("1", "⟨PRE-PREPARE, v=0, n=1"), ("3", "⟨REQUEST, ")] {
      let title = try #require((tables?[stop]?[0] as? [Int])?.first)
      #expect(lines?[title].compactMap { $0[0] as? String }.joined().hasPrefix(message) == true)
    }
  }

  @Test(arguments: [
    ("a.SVG", "<svg "), ("a.html", "<!DOCTYPE html>"), ("a.mmd", "sequenceDiagram"),
    ("a.md", "```mermaid"),
    ("a.puml", "@startuml"), ("a.cast", "{\"version\":2,"),
  ])
  func `the file extension selects the export format`(
    name: String, expectedPrefix: String
  ) throws {
    #expect(try run("export 1 --to 40 -o \(name)") == (0, ""))
    let firstExport = try scratch.text(of: name)
    #expect(firstExport.hasPrefix(expectedPrefix))
    #expect(
      try run("export 1 --to 40 -o \(name)") == (0, "")
    )
    #expect(try scratch.text(of: name) == firstExport)
    #expect(try run("run \(name)").output.contains("this is an exported run"))
  }

  @Test(arguments: [
    ("1 -o a.png", "expected a name that ends in .svg, .html"), ("1", "expected --output"),
    ("-o a.svg", "expected a scenario"), ("nothing -o a.svg", "no such file or demo"),
    ("1 -o a.svg --to 96", "--to 96: expected a step from 0 to 95"),
    ("1 -o a.html --from=-1", "--from -1: expected a step from 0 to 95"),
    ("1 -o a.cast --from 9 --to 3", "--from 9 is after --to 3"),
    ("1 -o a.svg --to 0", "nothing has happened yet"),
    ("1 -o a.mmd --seq 0", "--seq 0: expected a sequence number from 1"),
    ("1 -o a.html --seq 9", "no message about seq 9 in steps 0 to 95"),
    ("1 -o a.cast --view 4", "no message in view 4"),
    ("1 -o a.svg --view x", "--view x: expected a view"),
    ("1 -o a.svg --branch b", "there is no branch \"b\"; expected main"),
    ("1 -o a.svg --size 80x24", "only a recording has a screen size"),
    ("1 -o a.cast --size 3x3", "--size 3x3: expected columns and rows"),
    ("29 -o a.puml", "PlantUML cuts it off at 4096; narrow it with"),
    ("1 -o missing/a.svg", "cannot be written"),
    ("1 --format svg -o a.pbft", "reserved for scenarios"),
    ("--course", "expected the folder"), ("1 --course -o site", "--course writes every lesson"),
  ])
  func `invalid export arguments give a one-line error and write no file`(
    arguments: String, message: String
  ) throws {
    let result = try run("export " + arguments)
    #expect(result.status == 2 && result.output.contains(message), "\(result.output)")
    #expect(result.output.count { $0 == "\n" } == 1)
    #expect(try files == [])
  }

  @Test(arguments: ["lesson.pbft", "lesson.svg", "lesson.txt"])
  func `an export does not overwrite a scenario file, even one named lesson.svg`(name: String)
    throws
  {
    let text = "# Exported by PBFTScope? No.\n\nworld n=4\nrequest alice get x\nrun 1s\n"
    _ = try scratch.file(text, name)
    for source in [name, "1"] {
      #expect(try run("export \(source) --format svg -o \(name)").status == 2)
    }
    #expect(
      try run("1 --plain --no-journal", input: "\\nexport \(name) --format svg\\n").output.contains(
        "choose another name"))
    #expect(try scratch.text(of: name) == text && files == [name])
  }

  @Test
  func `a scenario with a failing assertion is still exported, with a warning`()
    throws
  {
    _ = try scratch.file(
      "request alice get x\nexpect executed 1\nstop \"a\"\nrun 1s\nback 20\ncrash R1\nname other\nrun 1s\n",
      "a.pbft")
    let htmlExport = try run("export a.pbft -o a.html")
    #expect(
      htmlExport.status == 0 && htmlExport.output.contains("line 2: expected executed 1")
        && htmlExport.output.contains("branch main is left out"))
    let diagram = try run("export a.pbft --format mermaid -o -").output
    #expect(
      diagram.contains("title a (branch main)") && diagram.contains("--branch other exports it")
        && !diagram.contains("R1 crashes"))
    #expect(try run("export a.pbft --format mermaid --branch other").output.contains("R1 crashes"))
    #expect(try files == ["a.html", "a.pbft"])
  }

  @Test func `exporting all lessons as a website does not overwrite the user's own index.html`()
    throws
  {
    _ = try scratch.file("<p>My page</p>", "index.html")
    let result = try run("export --course -o .")
    #expect(
      result.status == 2
        && result.output.contains("index.html: this file exists and is not an export"))
    #expect(try files == ["index.html"] && scratch.text(of: "index.html") == "<p>My page</p>")
  }

  @Test func `exporting a live session gives the same result as exporting its saved file`()
    throws
  {
    _ = try scratch.file("mine", "mine.html")
    let lines = [
      "export early.svg", "", "", "crash R1", "run 1s", "note \"R1 is down\"", "export run.html",
      "export run.mmd seq 1", "export run.mmd --seq=1 --to 20", "export mine.html",
      "export run.png", "save run.pbft",
    ]
    let output = try run("4 --plain --no-journal", input: lines.joined(separator: "\\n")).output
    for words in [
      "nothing has happened yet", "exported: run.html, 2 parts", "exported: run.mmd, ",
      "mine.html: this file exists and is not an export", "run.png: expected a name that ends in",
    ] { #expect(output.contains(words), "\(words) in \(output)") }
    #expect(try files == ["mine.html", "run.html", "run.mmd", "run.pbft"])
    #expect(try scratch.text(of: "run.html").contains("R1 is down"))
    #expect(try run("export run.pbft --format html").output == scratch.text(of: "run.html"))
    #expect(
      try run("export run.pbft --format mermaid --seq 1 --to 20").output
        == scratch.text(of: "run.mmd"))
  }
}
