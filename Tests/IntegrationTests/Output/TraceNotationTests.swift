import Foundation
import Testing

@Suite struct `Comparing trace files that another JSON tool has reformatted` {
  private let scratch: ScratchDirectory
  private let trace: String

  init() throws {
    scratch = try ScratchDirectory()
    let scenario = try scratch.file("request alice get x\nstep 3\n")
    try #require(try Program.run("run \(scenario) --trace \(scratch.path)/a.jsonl").status == 0)
    trace = try scratch.text(of: "a.jsonl")
  }

  private func diff(_ otherTrace: String) throws -> (status: Int32, output: String) {
    try Data(otherTrace.utf8).write(to: URL(fileURLWithPath: "\(scratch.path)/b.jsonl"))
    return try Program.run("diff \(scratch.path)/a.jsonl \(scratch.path)/b.jsonl")
  }

  private var traceWithSortedKeys: String {
    get throws {
      try trace.split(separator: "\n").map { line in
        let value = try JSONSerialization.jsonObject(with: Data(line.utf8))
        let data = try JSONSerialization.data(withJSONObject: value, options: .sortedKeys)
        return String(decoding: data, as: UTF8.self) + "\n"
      }.joined()
    }
  }

  @Test func `diff ignores key order, spaces, escapes and number notation in a trace`()
    throws
  {
    let unchangedTraceDiff = try diff(trace)
    #expect(unchangedTraceDiff.status == 0 && unchangedTraceDiff.output.hasPrefix("same: "))
    for variant in [
      try traceWithSortedKeys, trace.replacing("\":", with: "\": "),
      trace.replacing("ice", with: #"\u0069ce"#),
      trace.replacing(#/:([1-9]\d*),/#) { ":\($0.output.1)0.0e-1," },
    ] {
      #expect(variant != trace)
      #expect(try diff(variant) == unchangedTraceDiff)
    }
  }

  @Test func `diff ignores a byte order mark in a trace`() throws {
    let result = try diff("\u{feff}" + trace)
    #expect(result.status == 0 && result.output.hasPrefix("same: "), "\(result.output)")
  }

  @Test func `diff reports a changed value in a reformatted trace`() throws {
    let nestedValueDiff = try diff(
      traceWithSortedKeys.replacing(#""interval":5"#, with: #""interval":7"#))
    #expect(nestedValueDiff.status == 1)
    #expect(
      nestedValueDiff.output.contains(#/different: values .*"interval":5.* in A, .*"interval":7/#),
      "\(nestedValueDiff.output)")
    let changedTypeDiff = try diff(trace.replacing(#""seed":"1""#, with: #""seed":1"#))
    #expect(
      changedTypeDiff.status == 1 && changedTypeDiff.output.contains(#"seed "1" in A, 1 in B"#),
      "\(changedTypeDiff.output)")
  }

  @Test func `a trace with invalid or too deeply nested JSON is rejected with file and line`()
    throws
  {
    let header = trace.prefix { $0 != "\n" } + "\n"
    let openingBrackets = String(repeating: "[", count: 10_000)
    for (text, message) in [
      (
        header + #"{"step":1,"a":\#(openingBrackets)}"#,
        "line 2: this is not a trace line: the nesting exceeds"
      ),
      (
        #"{"a":\#(openingBrackets)}"#,
        "line 1: this is not a trace; the nesting exceeds the limit of 64"
      ),
      (header + #"{"step":1,"a":tru}"#, "line 2: this is not a trace line: expected a value"),
      (header + #"{"step":1.5}"#, "line 2: this is not a trace line; expected an object with"),
    ] {
      let result = try diff(text + "\n")
      #expect(
        result.status == 2 && result.output.contains("b.jsonl: \(message)"), "\(result.output)")
    }
  }
}
