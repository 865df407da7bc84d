import Foundation
import Screens
import Testing

/// Checks that the benchmarks measure the right work.
///
/// Speed itself is not tested.
@Suite struct `The benchmarks` {
  @Test func `the start-up benchmark measures the time until the first key has acted`() throws {
    let result = try Program.run("bench --only start-up")
    #expect(result.status == 0)
    let resultMatch = try #require(
      result.output.firstMatch(of: #/"figure":"start-up","value":([0-9.]+),"unit":"ms"/#))
    let milliseconds = try #require(Double(resultMatch.output.1))
    #expect(milliseconds > 1 && milliseconds < 10_000)
    #expect(try #require(benchmarkResults(result.output).first?.firstFrame) < milliseconds)
    // The benchmark launches a child process, whose output must not appear in the report.
    #expect(try benchmarkResults(result.output).map(\.figure) == ["start-up", "start-up-demos"])
  }

  @Test func `the outcome benchmark recognises the first frame and the outcome`() throws {
    let output = try Program.run("bench --only outcome-crashed-primary").output
    #expect(try benchmarkResults(output).map(\.figure) == ["outcome-crashed-primary"], "\(output)")
  }

  @Test func `the benchmarks of the state-space search measure a delivery and its key`() throws {
    let result = try Program.run("bench --only search-")
    #expect(result.status == 0)
    let searchMeasurements = try benchmarkResults(result.output)
    #expect(searchMeasurements.map(\.figure) == ["search-deliver", "search-situation"])
    // The second figure is a difference of two times, which a busy machine can make negative.
    #expect(try #require(searchMeasurements.first).value > 0)
  }

  @Test func `each drawing benchmark renders the requested number of frames at the requested size`()
    throws
  {
    let result = try Program.run("bench --only frame-200x60 --steps 2000 --frames 10")
    #expect(result.status == 0)
    let frameMeasurements = try benchmarkResults(result.output)
    #expect(
      frameMeasurements.count == 2 * Tab.allCases.count
        && Set(frameMeasurements.map(\.figure)).count == frameMeasurements.count)
    for frame in frameMeasurements {
      #expect(frame.cells == 10 * 200 * 60)
      #expect(frame.value > 0 && frame.value <= frame.worst ?? 0)
    }
  }

  @Test func `a drawing benchmark rejects a frame count of zero`() throws {
    let result = try Program.run("bench --only frame --frames 0")
    #expect(result.status != 0 && result.output.contains("--frames must be at least 1"))
  }

  @Test
  func `the engine benchmarks execute every request and deliver the expected number of messages`()
    throws
  {
    let runs = try benchmarkResults(Program.run("bench --only engine-ideal --requests 200").output)
    #expect(runs.count == 2)
    // Each of the 200 requests takes 29 messages, and each of the two checkpoints takes 12.
    #expect(runs.allSatisfy { $0.executed == 200 && $0.deliveries == 5_824 })
  }

  @Test func `each benchmark is named on stderr, and an unknown name is an error`() throws {
    let named = try Program.shell(
      "('\(Program.path)' bench --only engine-ideal --requests 10 > /dev/null)")
    #expect(
      named.output
        == "pbftscope: running engine-ideal\npbftscope: running engine-ideal-invariants\n")
    let unknown = try Program.run("bench --only nosuch")
    #expect(unknown.status == 2 && unknown.output.contains("--only nosuch: no benchmark"))
    #expect(unknown.output.contains("engine, export"))
  }

  /// One line of the benchmarks' JSON output.
  private struct BenchmarkResult: Decodable {
    /// The name of the measurement, such as `start-up`.
    let figure: String
    let value: Double
    /// The slowest time measured.
    let worst: Double?
    let firstFrame: Double?
    /// The numbers of screen cells drawn, requests executed and messages delivered.
    let cells, executed, deliveries: Int?
  }

  private func benchmarkResults(_ output: String) throws -> [BenchmarkResult] {
    try output.split(separator: "\n").filter { !$0.hasPrefix("pbftscope: running ") }.map {
      try JSONDecoder().decode(BenchmarkResult.self, from: Data($0.utf8))
    }
  }
}
