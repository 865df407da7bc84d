internal import Foundation

/// Runs a shell command and returns its exit status and its combined standard output and error.
///
/// With `inNewSession`, the command has no controlling terminal.
public func runShell(_ line: String, inNewSession: Bool = false) throws -> (
  status: Int32, output: String
) {
  try runProgram(["sh", "-c", "{ \(line)\n}"], inNewSession: inNewSession)
}

/// Runs the program that the first word names, with the same results as `runShell`.
///
/// Foundation's `Process` is unsuitable here. On Linux it treats a program as running until the
/// program's children exit too, and tmux leaves a server process behind.
func runProgram(_ words: [String], inNewSession: Bool = false) throws -> (
  status: Int32, output: String
) {
  let child = try spawnQueue.sync { try startProgram(words, inNewSession: inNewSession) }
  defer { close(child.output) }
  var output: [UInt8] = []
  var buffer = [UInt8](repeating: 0, count: 4_096)
  while true {
    let count = read(child.output, &buffer, buffer.count)
    if count < 0, errno == EINTR { continue }
    if count <= 0 { break }
    output += buffer[..<count]
  }
  var status: Int32 = 0
  while waitpid(child.processID, &status, 0) < 0 {
    guard errno == EINTR else { throw SystemCallError("waitpid", errno) }
  }
  let signalNumber = status & 0x7f
  return (
    signalNumber == 0 ? (status >> 8) & 0xff : 128 + signalNumber,
    String(decoding: output, as: UTF8.self)
  )
}

/// Keeps other programs from starting while a new pipe is not yet marked close-on-exec.
///
/// A tmux server that inherited the pipe would keep it open, and its reader would wait forever.
private let spawnQueue: DispatchQueue = DispatchQueue(label: "spawn")

/// Starts a program, and returns its process ID and a pipe for its output.
private func startProgram(_ words: [String], inNewSession: Bool) throws -> (
  processID: pid_t, output: Int32
) {
  #if canImport(Darwin)
    var actions: posix_spawn_file_actions_t?
    var attributes: posix_spawnattr_t?
    let flags = POSIX_SPAWN_CLOEXEC_DEFAULT | (inNewSession ? POSIX_SPAWN_SETSID : 0)
  #else
    var actions = posix_spawn_file_actions_t()
    var attributes = posix_spawnattr_t()
    // The value of POSIX_SPAWN_SETSID, which Glibc does not export to Swift.
    let flags: Int32 = inNewSession ? 0x80 : 0
  #endif
  posix_spawn_file_actions_init(&actions)
  defer { posix_spawn_file_actions_destroy(&actions) }
  posix_spawnattr_init(&attributes)
  defer { posix_spawnattr_destroy(&attributes) }

  // Test threads block signals, and `nohup` ignores SIGHUP. A shell must inherit neither, or it
  // would wait forever for SIGCHLD, or survive a signal that a test sends.
  var signals = sigset_t()
  sigemptyset(&signals)
  posix_spawnattr_setsigmask(&attributes, &signals)
  sigfillset(&signals)
  posix_spawnattr_setsigdefault(&attributes, &signals)
  posix_spawnattr_setflags(
    &attributes, Int16(flags | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))

  let arguments = words.map { strdup($0) }
  let environment = ProcessInfo.processInfo.environment.map { strdup("\($0.key)=\($0.value)") }
  defer { for string in arguments + environment { free(string) } }

  var pipeEnds: [Int32] = [-1, -1]
  guard pipe(&pipeEnds) == 0 else { throw SystemCallError("pipe", errno) }
  defer { close(pipeEnds[1]) }
  for end in pipeEnds { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
  posix_spawn_file_actions_adddup2(&actions, pipeEnds[1], STDOUT_FILENO)
  posix_spawn_file_actions_adddup2(&actions, pipeEnds[1], STDERR_FILENO)
  posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
  var processID = pid_t()
  let errorCode = posix_spawnp(
    &processID, words[0], &actions, &attributes, arguments + [nil], environment + [nil])
  guard errorCode == 0 else {
    close(pipeEnds[0])
    throw SystemCallError("posix_spawnp", errorCode)
  }
  return (processID, pipeEnds[0])
}

private struct SystemCallError: Error, CustomStringConvertible {
  let description: String

  init(_ call: String, _ code: Int32) {
    description = "\(call) failed: \(String(cString: strerror(code)))"
  }
}
