import Foundation
import Testing

@Suite struct `Request labels in the plain-text trace` {
  @Test(arguments: ["pbft", "vr", "paxos"])
  func `the text trace labels a request with a letter such as A, never with its digest`(
    _ protocolName: String
  ) throws {
    let scratch: ScratchDirectory = try ScratchDirectory()
    let scenario = try scratch.file(
      "world protocol=\(protocolName)\nrequest alice append x a\nrun 1s\n")
    let output: String = try Program.run("run \(scenario) --plain").output
    #expect(output.contains("v0 n1 A"), "\(output)")
    #expect(!output.contains("c40f"), "\(output)")
  }
}
