internal import Foundation

/// Returns the path of one of the package's executables, searching upwards from the test binary so
/// that any build folder works.
public func builtProgramPath(_ name: String) -> String {
  // On macOS, a helper in the toolchain runs the tests, and gets their bundle as an argument.
  let testBinary =
    CommandLine.arguments.first { $0.contains(".xctest") } ?? CommandLine.arguments[0]
  var folders = URL(fileURLWithPath: testBinary).path.split(separator: "/")
  while folders.popLast() != nil {
    let candidate = URL(fileURLWithPath: "/" + (folders + [name[...]]).joined(separator: "/"))
    if isProgram(candidate) { return candidate.path }
  }
  return repositoryRoot.appendingPathComponent(".build/debug/\(name)").path
}

/// Returns the absolute form of `path`, which is relative to the repository root.
public func repositoryPath(_ path: String) -> String {
  repositoryRoot.appendingPathComponent(path).path
}

private let repositoryRoot = URL(fileURLWithPath: #filePath)
  .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

private func isProgram(_ url: URL) -> Bool {
  var isFolder: ObjCBool = false
  return FileManager.default.fileExists(atPath: url.path, isDirectory: &isFolder)
    && !isFolder.boolValue && FileManager.default.isExecutableFile(atPath: url.path)
}

extension Tmux {
  /// Waits until `program` has exited, and checks its exit status.
  public func expectExit(of program: String, status: Int) async throws {
    try await eventually("the shell is back", { try expandFormat("#{pane_current_command}") }) {
      $0 != program
    }
    // Wait for the prompt, because text typed earlier would be echoed in front of it.
    try await eventually("the shell has a prompt", screen) { $0.hasSuffix("$\n") }
    try run(#"echo "left with $?""#)
    try await waitForText("left with \(status)\n")
  }

  /// Returns the process ID of a program started by the shell, or nil if it is not running.
  public func processID(of program: String) throws -> Int32? {
    let shellProcessID = try expandFormat("#{pane_pid}")
    return try Int32(Self.shell("pgrep -P \(shellProcessID) -x \(program) || true"))
  }
}
