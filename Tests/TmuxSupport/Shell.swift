import Foundation

/// Runs a shell command and returns its exit status and its combined standard output and error.
///
/// Foundation's `Process` is unsuitable here. On Linux it treats a program as running until the
/// program's children exit too, and tmux leaves a server process behind.
public func runShell(_ line: String) throws -> (status: Int32, output: String) {
  guard let pipe = openPipe(line) else { throw POSIXError(.EAGAIN) }
  var output: [UInt8] = []
  var buffer = [UInt8](repeating: 0, count: 4_096)
  while true {
    let count = fread(&buffer, 1, buffer.count, pipe)
    if count == 0 { break }
    output += buffer[..<count]
  }
  let status = pclose(pipe)
  return ((status >> 8) & 0xff, String(decoding: output, as: UTF8.self))
}

/// Starts a shell command with all signals unblocked, and returns a pipe for its output.
///
/// Test threads block signals, and child processes inherit that mask. A shell with SIGCHLD blocked
/// would wait forever for its children.
private func openPipe(_ line: String) -> UnsafeMutablePointer<FILE>? {
  catchIgnoredSignals()
  var (emptyMask, previousMask) = (sigset_t(), sigset_t())
  sigemptyset(&emptyMask)
  pthread_sigmask(SIG_SETMASK, &emptyMask, &previousMask)
  defer { pthread_sigmask(SIG_SETMASK, &previousMask, nil) }
  return popen("{ \(line)\n} 2>&1 < /dev/null", "r")
}

/// Installs an empty handler for each standard signal that this process ignores, such as SIGHUP
/// under `nohup`.
///
/// Child processes inherit ignored signals but not handlers. A test that sent an ignored signal to
/// a child would wait forever.
private func catchIgnoredSignals() {
  for signalNumber in 1..<(32 as Int32) {
    var action = sigaction()
    guard sigaction(signalNumber, nil, &action) == 0 else { continue }
    #if os(Linux)
      let handler = action.__sigaction_handler.sa_handler
    #else
      let handler = action.__sigaction_u.__sa_handler
    #endif
    if unsafeBitCast(handler, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
      signal(signalNumber) { _ in }
    }
  }
}
