import Foundation
import Testing

/// Tests `pbftscope diff`, which finds where two runs diverge.
@Suite struct `The comparison of two runs` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private let scenario = """
    world seed=1 K=2 L=8
    request alice append x a
    run until executed 1 within 10s
    """

  private func trace(of scenario: String, _ name: String) throws -> String {
    let path = "\(scratch.path)/\(name)"
    #expect(try Program.run("run \(scenario) --trace \(path)").status == 0)
    return path
  }

  @Test(arguments: ["demos/1-normal-case.pbft", "demos/2-primary-crash.pbft"])
  func `diff finds no difference between a scenario and its own trace`(demo: String) throws {
    let trace = try trace(of: demo, "a.jsonl")
    var outputs: Set<String> = []
    for (pathA, pathB) in [(demo, demo), (demo, trace), (trace, demo), (trace, trace)] {
      let result = try Program.run("diff \(pathA) \(pathB)")
      #expect(result.status == 0, "\(result.output)")
      #expect(result.output.hasPrefix("same: "), "\(result.output)")
      outputs.insert(result.output)
    }
    #expect(outputs.count == 1, "\(outputs)")
  }

  /// The lengths lie around a snapshot of the history, from which the comparison starts.
  @Test(arguments: [1_022, 1_023, 1_024, 1_030, 2_500])
  func `diff finds a difference after a long common start, with the same context as for traces`(
    steps: Int
  ) throws {
    let paths = try [1, 2].map {
      try scratch.file(
        "world scheme=ideal\nload 50ms\nstep \(steps)\ncrash R\($0)\nstep 5\n", "\($0).pbft")
    }
    let output = try Program.run("diff \(paths[0]) \(paths[1])").output
    let contextSteps = output.matches(of: #/\n +(\d+) /#).map(\.output.1)
    let traceOutput = try Program.run("diff \(paths[0]) \(trace(of: paths[1], "b.jsonl"))").output
    #expect(
      output.hasPrefix("first difference at step \(steps + 2) (A line 4, B line 4)"), "\(output)")
    #expect(contextSteps.count == 3)
    #expect(contextSteps == traceOutput.matches(of: #/\n +step (\d+),/#).map(\.output.1))
  }

  @Test func `diff shows the first difference between two scenarios and the events before it`()
    throws
  {
    let pathA = try scratch.file(scenario + "\ncrash R1\nstep\n", "one.pbft")
    let pathB = try scratch.file(scenario + "\ncrash R2\nstep\n", "other.pbft")

    let result = try Program.run("diff \(pathA) \(pathB)")

    #expect(result.status == 1)
    let lines = result.output.split(separator: "\n")
    #expect(lines.count == 8, "\(result.output)")
    let firstLine = try #require(lines.first)
    #expect(
      firstLine.contains(#/^first difference at step \d+ \(A line 4, B line 4\):$/#), "\(firstLine)"
    )
    #expect(lines[1].hasPrefix("A: ") && lines[1].hasSuffix("crash R1"), "\(lines[1])")
    #expect(lines[2].hasPrefix("B: ") && lines[2].hasSuffix("crash R2"), "\(lines[2])")
    #expect(lines[3] == "different: line crash R1 in A, crash R2 in B")
    #expect(lines[4] == "just before, in both:")
  }

  @Test func `diff shows the first difference between two traces with its line numbers`() throws {
    let path = try trace(of: try scratch.file(scenario, "one.pbft"), "one.jsonl")
    var lines = try scratch.text(of: "one.jsonl").split(separator: "\n").map(String.init)
    let index = try #require(
      lines.indices.dropFirst(20).first { lines[$0].contains("\"arrives\":") })
    lines[index] = lines[index].replacing(#/"arrives":\d+/#, with: "\"arrives\":1")
    let pathB = try scratch.file(lines.joined(separator: "\n") + "\n", "other.jsonl")

    let result = try Program.run("diff \(path) \(pathB)")

    #expect(result.status == 1)
    #expect(
      result.output.contains("(A line \(index + 1), B line \(index + 1)):"), "\(result.output)")
    #expect(result.output.contains(#/\ndifferent: arrives \d+ in A, 1 in B\n/#), "\(result.output)")
  }

  @Test func `diff ignores whitespace and field order in a trace`() throws {
    let path = try trace(of: try scratch.file(scenario, "one.pbft"), "one.jsonl")
    let reformatted = try scratch.text(of: "one.jsonl")
      .replacing(#/\{"step":(\d+),"t":(\d+),/#) {
        "{ \"t\": \($0.output.2), \"step\" : \($0.output.1) , "
      }
    let pathB = try scratch.file(reformatted, "other.jsonl")
    #expect(reformatted != (try scratch.text(of: "one.jsonl")))
    let result = try Program.run("diff \(path) \(pathB)")
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `diff reports that one run is longer than the other`() throws {
    let pathA = try scratch.file(scenario, "one.pbft")
    let fileWithExtraCommand = try scratch.file(scenario + "\ncrash R0\n", "more.pbft")
    let fileWithLongerDuration = try scratch.file(scenario + "\nrun 1us\n", "later.pbft")

    let longerRunDiff = try Program.run("diff \(pathA) \(fileWithExtraCommand)")
    #expect(longerRunDiff.status == 1)
    #expect(
      longerRunDiff.output.contains(#/^A ends at step \d+; B continues: \d+ .*crash R0\n/#),
      "\(longerRunDiff.output)")
    let shorterRunDiff = try Program.run("diff \(fileWithExtraCommand) \(pathA)")
    #expect(shorterRunDiff.status == 1)
    #expect(
      shorterRunDiff.output.contains(#/^B ends at step \d+; A continues: /#),
      "\(shorterRunDiff.output)")
    let durationDiff = try Program.run("diff \(fileWithLongerDuration) \(pathA)")
    #expect(durationDiff.status == 1)
    #expect(
      durationDiff.output.contains(
        #/^B ends at step \d+; A continues: time passes, to step \d+\n/#),
      "\(durationDiff.output)")
  }

  @Test func `diff reports differences in cluster settings before differences in events`() throws {
    let pathA = try scratch.file(scenario, "one.pbft")
    let pathB = try scratch.file(scenario.replacing("seed=1 K=2", with: "seed=2 K=1"), "other.pbft")
    let result = try Program.run("diff \(pathA) \(pathB)")
    #expect(result.status == 1)
    #expect(
      result.output.hasPrefix(
        "the cluster settings differ: seed 1 in A, 2 in B; K 2 in A, 1 in B\n"),
      "\(result.output)")
    #expect(result.output.contains("\nfirst difference at step 1"), "\(result.output)")

    let fileWithIdleTimeout = try scratch.file("world seed=1 idle=1s\nstep\n", "idle.pbft")
    let fileWithoutIdleTimeout = try scratch.file("world seed=1\nrun 1us\n", "same.pbft")
    let idleTimeoutDiff = try Program.run("diff \(fileWithoutIdleTimeout) \(fileWithIdleTimeout)")
    #expect(idleTimeoutDiff.status != 0, "\(idleTimeoutDiff.output)")
    #expect(
      idleTimeoutDiff.output.hasPrefix(
        "the cluster settings differ: idle none in A, 1000000 in B\n"))
  }

  @Test func `diff prints a one-line error and exits with code 2 if it cannot compare its inputs`()
    throws
  {
    let scenarioPath = try scratch.file(scenario, "page.pbft")
    let validTraceFile = try trace(of: scenarioPath, "whole.jsonl")
    let text = try scratch.text(of: "whole.jsonl")
    let truncatedTraceFile = try scratch.file(String(text.dropLast(40)), "torn.jsonl")
    let unrelatedJSONFile = try scratch.file("{\"a\":1}\n", "foreign.jsonl")
    let newerVersionFile = try scratch.file(
      text.replacing("\"version\":1", with: "\"version\":2"), "future.jsonl")
    let fileWithTypo = try scratch.file("crsh R0\n", "wrong.pbft")
    let emptyFile = try scratch.file("", "empty")
    for (path, expectedError) in [
      (truncatedTraceFile, "line \(text.split(separator: "\n").count): this is not a trace line"),
      (unrelatedJSONFile, "line 1: this is not a trace;"),
      (newerVersionFile, "line 1: the trace has version 2"),
      (fileWithTypo, "did you mean \"crash\"?"), (emptyFile, "the scenario has no commands"),
      ("/nowhere", "there is no such file"), ("demos", "this is a folder"),
    ] {
      for arguments in ["\(validTraceFile) \(path)", "\(path) \(validTraceFile)"] {
        let result = try Program.run("diff \(arguments)")
        #expect(result.status == 2, "\(arguments): \(result.output)")
        #expect(result.output.contains(expectedError), "\(arguments): \(result.output)")
        #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
      }
    }
  }

  @Test func `diff reads a trace from a pipe`() throws {
    let pathA = try trace(of: try scratch.file(scenario, "one.pbft"), "one.jsonl")
    let result = try Program.shell(
      "(cat \(pathA) | '\(Program.path)' diff /dev/stdin \(pathA))")
    #expect(result.status == 0, "\(result.output)")
  }
}
