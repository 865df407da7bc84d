import Foundation
import Testing
import TmuxSupport

@Suite(
  .enabled(if: HostSystem.isLinux, "needs setsid and the thread counts of Linux's ps"),
  .enabled(if: ProcessInfo.processInfo.activeProcessorCount > 1, "needs two processors"))
struct `Ending a search with SIGTERM` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  /// Starts a command, sends SIGTERM to all its processes once the search has started its second
  /// thread, and returns the exit status.
  private func terminate(_ command: String) throws -> Int32 {
    try Program.shell(
      """
      cd '\(scratch.path)'; PATH="$(dirname '\(Program.path)'):$PATH"
      setsid \(command) &
      until ps -s $! -o nlwp= | grep -qvx ' *1'; do kill -0 $! || exit 99; sleep 0.05; done
      kill -TERM -$!; wait $!
      """
    ).status
  }

  @Test(arguments: ["search -o found.pbft", "soak"])
  func `the result so far is written as JSON`(subcommand: String) throws {
    #expect(
      try terminate("pbftscope \(subcommand) --seconds 600 --jobs 2 --json > out.json") == 143)
    #expect(try scratch.jsonObject(in: "out.json")["interrupted"] as? Bool == true)
    #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path) == ["out.json"])
  }

  @Test func `the manual's Slurm script writes valid JSON despite a warning and SIGTERM`() throws {
    let script = try Program.shell(
      "sed -n '/^#SBATCH/,/^```/p' Sources/Manual/Command-line.md | sed '$d'"
    ).output
    let log = try #require(script.firstMatch(of: #/--output=(\S+)/#)).output.1.replacing(
      "%a", with: "1")
    try scratch.createFiles(["job": script, "my.pbft": "expect R0 crashed\n"])
    _ = try terminate(
      "env SLURM_CPUS_PER_TASK=2 SLURM_ARRAY_TASK_ID=1 SLURM_ARRAY_TASK_COUNT=16 sh job > \(log) 2>&1"
    )
    #expect(try scratch.text(of: String(log)).contains("R0 crashed"))
    #expect(try scratch.jsonObject(in: "search-1.json")["shard"] as? String == "1/16")
  }
}
