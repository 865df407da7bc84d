import Foundation
import Testing

/// Files of this program that are opened by a command that does not read them.
@Suite struct `A file in the wrong place` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private let page = "demos/1-normal-case.pbft"

  /// What each command says of a file: what it is, and what reads it.
  private func check(_ path: String, _ words: [String], but reader: String? = nil) throws {
    let commands = [
      path, "run \(path)", "shot \(path)", "diff \(path) \(page)", "diff \(page) \(path)",
      "resume \(path)", "\(path) --without join", "--plain \(path)",
    ]
    for command in commands where reader.map({ !command.hasPrefix($0) }) ?? true {
      let result = try Program.run(command)
      #expect(result.status == 2, "\(command): \(result.output)")
      for word in words { #expect(result.output.contains(word), "\(command): \(result.output)") }
      #expect(result.output.split(separator: "\n").count == 1, "\(command): \(result.output)")
    }
    for command in ["load", "open"] {
      let result = try Program.shell(
        "( echo '\(command) \"\(path)\"' | '\(Program.path)' --plain --no-journal )")
      for word in words { #expect(result.output.contains(word), "\(command): \(result.output)") }
    }
  }

  @Test func `a trace`() throws {
    let path = "\(scratch.path)/x"
    #expect(try Program.run("run \(page) --trace \(path)").status == 0)
    try check(path, ["this is a trace", "`pbftscope diff \(path) OTHER`"], but: "diff")
  }

  @Test(arguments: [
    "", "--size 60x18 --ascii", "--page ladder --size 200x60", "--keys +",
    "--size 44x16 --keys '1 c 2 c'",
  ])
  func `a picture`(options: String) throws {
    for (format, words) in [
      ("svg", ["this is an SVG screenshot", "open it in a browser"]),
      ("txt", ["this is a text screenshot", "`cat "]),
    ] {
      let path = "\(scratch.path)/\(format)"
      #expect(try Program.run("shot \(page) \(options) --format \(format) -o \(path)").status == 0)
      try check(path, words)
    }
  }

  @Test func `a page that is no session`() throws {
    let result = try Program.run("resume \(page)")
    #expect(result.status == 2)
    #expect(result.output.contains("holds no session to resume"), "\(result.output)")
    #expect(result.output.contains("open it with `pbftscope \(page)`"), "\(result.output)")
  }
}
