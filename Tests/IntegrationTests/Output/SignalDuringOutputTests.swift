import Foundation
import Testing

/// Sends SIGTERM at the exact moment at which the program creates or writes a file.
///
/// A `kill` from another process rarely hits that moment, so the kernel sends the signal, through
/// a directory notification (`F_NOTIFY` in fcntl(2)).
@Suite(
  .enabled(
    if: FileManager.default.fileExists(atPath: "/proc/sys/fs/dir-notify-enable"),
    "needs the directory notifications of Linux"))
struct `Receiving SIGTERM while writing an output file` {
  /// The values of `DN_MODIFY` and `DN_CREATE`, which Glibc does not export to Swift.
  enum FileEvent: Int32, CaseIterable {
    case firstWrite = 2
    case creation = 4
  }

  private static let fcntlSetSignal: Int32 = 10  // F_SETSIG
  private static let fcntlNotify: Int32 = 1_026  // F_NOTIFY

  @Test(
    arguments: [
      "run \"$SCENARIO\" --trace out.jsonl", "shot \"$SCENARIO\" -o out.svg",
      "--plain --no-journal \"$SCENARIO\"",
    ], FileEvent.allCases)
  func `a SIGTERM while writing output leaves no temporary file`(
    arguments: String, event: FileEvent
  ) throws {
    let folder = try runUntilSignalled(arguments, typing: "save out.pbft\n", at: event)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [])
  }

  @Test(arguments: FileEvent.allCases)
  func `the fuzzer finishes saving a failing scenario despite a SIGTERM`(
    event: FileEvent
  ) throws {
    let folder = try runUntilSignalled("soak --without committed --seed 1", at: event)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["soak-1.pbft"])
    #expect(try folder.text(of: "soak-1.pbft").hasSuffix("\nexpect not violated\n"))
  }

  /// Runs the program in an empty folder, and returns the folder once the program has exited.
  ///
  /// The program receives SIGTERM when `event` occurs in the folder.
  private func runUntilSignalled(
    _ arguments: String, typing input: String = "", at event: FileEvent
  ) throws -> ScratchDirectory {
    let (home, folder) = (try ScratchDirectory(), try ScratchDirectory())
    let scenario = try home.file("world seed=1\nrequest alice append x a\nstep 3\n")
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    // `read start` blocks the shell until the test writes to stdin. This lets the test set up the
    // signal before the program starts.
    process.arguments = [
      "-c", "read start && cd '\(folder.path)' && exec '\(Program.path)' \(arguments)",
    ]
    process.environment = [
      "SCENARIO": scenario, "XDG_STATE_HOME": home.path, "XDG_CONFIG_HOME": home.path,
    ]
    process.standardInput = pipe
    process.standardOutput = FileHandle.nullDevice
    process.standardError = FileHandle.nullDevice
    try process.run()

    let directoryDescriptor = open(folder.path, O_RDONLY | O_CLOEXEC)
    defer { close(directoryDescriptor) }
    // Without `F_SETOWN`, the signal would go to the test process.
    try #require(fcntl(directoryDescriptor, F_SETOWN, process.processIdentifier) == 0)
    try #require(fcntl(directoryDescriptor, Self.fcntlSetSignal, SIGTERM) == 0)
    try #require(fcntl(directoryDescriptor, Self.fcntlNotify, event.rawValue) == 0)

    try pipe.fileHandleForWriting.write(contentsOf: Data("\n\(input)".utf8))
    try pipe.fileHandleForWriting.close()
    withExtendedLifetime(home) { process.waitUntilExit() }
    #expect(process.terminationReason == .uncaughtSignal)
    #expect(process.terminationStatus == SIGTERM)
    return folder
  }
}
