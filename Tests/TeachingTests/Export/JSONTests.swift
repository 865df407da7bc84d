import FileFormats
import SeedSupport
import Simulation
import Testing

@Suite struct `Reading and comparing JSON` {
  private func read(_ text: String) throws(JSONError) -> JSON {
    try JSON(parsing: Array(text.utf8))
  }

  @Test(arguments: [
    (#"{"a":[{"b":1,"c":2}],"d":null}"#, #" { "d" : null , "a" : [ {"c":2,"b":1} ] }"# + "\t\r"),
    (#""é/😀\n\u0008\u000c""#, #""\u00E9\/\ud83d\ude00\u000a\b\f""#),
    (#"{"a":1}"#, #"{"\u0061":1}"#),
    ("1000", "1e3"), ("1000", "1000.000"), ("1000", "0.01E+005"), ("0", "-0.0e7"),
    ("-1.5", "-15e-1"), ("0.05", "5e-2"), ("1e30", "1000000000000000000000000000000"),
    (#"{"a":2}"#, #"{"a":1,"a":2}"#), ("\"\t\"", #""\t""#),
  ])
  func `different JSON spellings of the same value compare equal`(first: String, second: String)
    throws
  {
    #expect(try read(first) == read(second))
  }

  @Test(arguments: [
    ("[1,2]", "[2,1]"), ("1", #""1""#), ("1", "-1"), ("1", "10"), ("0.5", "0.05"), ("1.5", "15"),
    ("9007199254740992", "9007199254740993"), ("1e400", "1e401"), ("true", "false"), ("[]", "{}"),
    (#"{"a":null}"#, "{}"), (#""a b""#, #""ab""#), (#""\u00e9""#, #""e\u0301""#),
    (#"{"\u00e9":1,"e\u0301":1}"#, #"{"e\u0301":1}"#),
  ])
  func `different JSON values compare unequal`(first: String, second: String) throws {
    #expect(try read(first) != read(second))
  }

  @Test(arguments: [
    ("", "expected a value at byte 1"), ("[1,]", "expected a value at byte 4"),
    ("nul", "expected a value at byte 1"), ("01", "unexpected text after the value at byte 2"),
    ("1.", "expected a digit at byte 3"), ("-", "expected a digit at byte 2"),
    ("1e+-1", "expected a digit at byte 4"), ("[1 2]", "expected a comma or ] at byte 4"),
    ("1e99999999999999999999", "the exponent is too large at byte 3"),
    ("{a:1}", "expected a key in double quotes at byte 2"),
    (#"{"a"}"#, "expected a colon at byte 5"),
    (#"{"a":1"#, "expected a comma or } at byte 7"), (#""a"#, "expected a closing quote at byte 3"),
    (#""\x""#, "unknown escape sequence at byte 3"), (#""\ud83d""#, "unpaired surrogate at byte 2"),
    (#""\u12""#, "expected a hexadecimal digit at byte 6"),
  ])
  func `a JSON error names the problem and its byte position`(text: String, message: String) {
    #expect { try read(text) } throws: { "\($0)" == message }
  }

  @Test func `the JSON parser limits nesting to 64 levels`() throws {
    let maxDepthJSON = String(repeating: "[", count: 64) + String(repeating: "]", count: 64)
    #expect(try read(maxDepthJSON).text == maxDepthJSON)
    for opening in ["[", #"{"a":"#] {
      let error = #expect(throws: JSONError.self) {
        try read(String(repeating: opening, count: 100_000))
      }
      #expect(error?.offset == 64 * opening.count && error?.problem.contains("64 levels") == true)
    }
  }

  @Test func `the JSON parser rejects a document that contains more values than the caller allows`()
    throws
  {
    let bytes = Array(#"[1,{"a":2}]"#.utf8)
    #expect(try JSON(parsing: bytes, valueLimit: 4) == JSON(parsing: bytes))
    #expect { try JSON(parsing: bytes, valueLimit: 3) } throws: {
      "\($0)" == "the number of values exceeds the limit of 3 at byte 9"
    }
  }

  @Test func `the JSON parser limits the number of keys in an object`() {
    let text = "{" + (0...1_000).map { "\"\($0)\":0" }.joined(separator: ",") + "}"
    #expect { try JSON(parsing: Array(text.utf8)) } throws: {
      "\($0)".hasPrefix("the number of keys in an object exceeds the limit of 1000")
    }
  }

  @Test func `randomly damaged JSON is either rejected or survives a round trip`() throws {
    let validJSON = Array(
      #"{"step":12,"a":[-1.50e+3,true,null,{"b":"\u00e9\ud83d\ude00\n你"}]}"#.utf8)
    var parsedCount = 0
    for seed in Seeds.sweep(1...1_000) {
      var (randomSource, bytes) = (RandomSource(seed), validJSON)
      for _ in 0...randomSource.integerBelow(3) {
        let index = randomSource.integerBelow(bytes.count)
        let byte =
          randomSource.chance(percent: 80)
          ? randomSource.randomElement(of: validJSON) : UInt8(randomSource.integerBelow(256))
        bytes.replaceSubrange(
          index..<index + randomSource.integerBelow(2),
          with: randomSource.chance(percent: 70) ? [byte] : [])
      }
      guard let value = try? JSON(parsing: bytes) else { continue }
      parsedCount += 1
      if try read(value.text) != value { fail("\(value.text) changes when it is read", seed) }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(parsedCount > Sweep.threshold(50) && parsedCount < Sweep.count(900))
  }
}
