import Foundation
import SeedSupport
import Testing

/// Passes PBFTScope's own output files to commands that expect another kind of file.
@Suite struct `Opening a file with the wrong command` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private let scenarioPath = "demos/1-normal-case.pbft"

  /// Checks that the commands listed below, except `validCommand`, reject the file with an error
  /// that contains `words`.
  private func expectRejected(_ path: String, _ words: [String], except validCommand: String? = nil)
    throws
  {
    let commands = [
      path, "run \(path)", "shot \(path)", "diff \(path) \(scenarioPath)",
      "diff \(scenarioPath) \(path)",
      "resume \(path)", "\(path) --without join", "--plain \(path)",
    ]
    for command in commands where validCommand.map({ !command.hasPrefix($0) }) ?? true {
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

  @Test func `opening a trace file as a scenario gives an error that suggests the diff command`()
    throws
  {
    let path = "\(scratch.path)/x"
    #expect(try Program.run("run \(scenarioPath) --trace \(path)").status == 0)
    try expectRejected(path, ["this is a trace", "`pbftscope diff \(path) OTHER`"], except: "diff")
  }

  @Test(
    arguments: Sweep.sample([
      "", "--size 60x18 --ascii", "--tab ladder --size 200x60", "--keys +",
      "--size 44x16 --keys '1 c 2 c'",
    ]))
  func `opening a screenshot file by mistake gives an error that says how to view it`(
    options: String
  )
    throws
  {
    for (format, words) in [
      ("svg", ["this is an SVG screenshot", "open it in a browser"]),
      ("txt", ["this is a text screenshot", "`cat "]),
    ] {
      let path = "\(scratch.path)/\(format)"
      #expect(
        try Program.run("shot \(scenarioPath) \(options) --format \(format) -o \(path)").status == 0
      )
      try expectRejected(path, words)
    }
  }

  @Test func `the "resume" command rejects a scenario file and says how to open it instead`() throws
  {
    let result = try Program.run("resume \(scenarioPath)")
    #expect(result.status == 2)
    #expect(result.output.contains("holds no session to resume"), "\(result.output)")
    #expect(result.output.contains("open it with `pbftscope \(scenarioPath)`"), "\(result.output)")
  }
}
