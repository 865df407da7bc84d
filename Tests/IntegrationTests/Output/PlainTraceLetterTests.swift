import Foundation
import Testing

@Suite struct `Requests in the plain trace` {
  @Test(arguments: ["pbft", "vr", "paxos"])
  func `the plain trace names a request by its letter, not its digest, from the start`(
    _ name: String
  ) throws {
    let scratch: ScratchDirectory = try ScratchDirectory()
    let scenario = try scratch.file("world protocol=\(name)\nrequest alice append x a\nrun 1s\n")
    let output: String = try Program.run("run \(scenario) --plain").output
    #expect(output.contains("v0 n1 A"), "\(output)")
    #expect(!output.contains("c40f"), "\(output)")
  }
}
