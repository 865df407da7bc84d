internal import Platform

/// A child process that runs in its own pseudo-terminal.
final class PseudoTerminal {
  let masterDescriptor: Int32
  let processID: pid_t
  /// The time at which the process was started.
  let launchTime: ContinuousClock.Instant = ContinuousClock.now
  /// Whether the process has ended and its exit status has been collected.
  var hasEnded: Bool = false

  /// Starts `program`, by default the running executable, in a pseudo-terminal of the given size.
  ///
  /// `state` is the folder for the program's autosaved sessions and settings. Returns nil if the
  /// terminal or the process cannot be created.
  init?(
    _ arguments: [String], of program: String? = nil, columns: UInt16, rows: UInt16,
    state: String, environment changes: [String: String] = [:]
  ) {
    guard let (master, terminalPath) = Self.openMaster() else { return nil }
    #if canImport(Darwin)
      // Darwin accepts and keeps a window size only while the terminal is open.
      let terminal = open(terminalPath, O_RDWR | O_NOCTTY | O_CLOEXEC)
      defer { close(terminal) }
      var actions: posix_spawn_file_actions_t?
      var attributes: posix_spawnattr_t?
    #else
      var actions = posix_spawn_file_actions_t()
      var attributes = posix_spawnattr_t()
    #endif
    var size = winsize(ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
    _ = ioctl(master, Self.setWindowSize, &size)
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    // The first terminal that a session leader opens becomes its controlling terminal.
    posix_spawn_file_actions_addopen(&actions, 0, terminalPath, O_RDWR, 0)
    posix_spawn_file_actions_adddup2(&actions, 0, 1)
    posix_spawn_file_actions_adddup2(&actions, 0, 2)
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    // Restore the default handling of these signals in the child, even if this process ignores
    // them (`nohup`, `&` in a script).
    var signalsToReset = sigset_t()
    sigemptyset(&signalsToReset)
    for signal in [SIGINT, SIGQUIT, SIGHUP, SIGTERM] { sigaddset(&signalsToReset, signal) }
    posix_spawnattr_setsigdefault(&attributes, &signalsToReset)
    posix_spawnattr_setflags(&attributes, Int16(Self.spawnFlags | POSIX_SPAWN_SETSIGDEF))
    var environment = ProcessInfo.processInfo.environment
    environment["TERM"] = "xterm-256color"
    environment["LC_ALL"] = Self.utf8Locale
    environment["NO_COLOR"] = nil
    environment["XDG_STATE_HOME"] = state
    environment["XDG_CONFIG_HOME"] = state
    environment.merge(changes) { $1 }
    #if canImport(Darwin)
      // On Darwin, a file action does not set the controlling terminal, so a shell opens it again.
      let command = [program ?? ProcessLauncher.ownExecutablePath] + arguments
      let launcher = ProcessLauncher(
        ["-c", #"exec "$@" <> "$0""#, terminalPath] + command, of: "/bin/sh",
        environment: environment)
    #else
      let launcher = ProcessLauncher(arguments, of: program, environment: environment)
    #endif
    guard let process = launcher.start(&actions, &attributes) else {
      close(master)
      return nil
    }
    self.masterDescriptor = master
    self.processID = process
  }

  #if canImport(Darwin)
    private static let utf8Locale: String = "en_US.UTF-8"
    private static let spawnFlags: Int32 = POSIX_SPAWN_SETSID | POSIX_SPAWN_CLOEXEC_DEFAULT
    /// TIOCSWINSZ, which is `_IOW('t', 103, struct winsize)` in sys/ttycom.h.
    private static let setWindowSize: UInt = 0x8008_7467

    /// Unlocks the terminal that belongs to `master`, and returns its path.
    private static func unlockTerminal(of master: Int32) -> String? {
      var path = [CChar](repeating: 0, count: 1_024)
      guard grantpt(master) == 0, unlockpt(master) == 0, ptsname_r(master, &path, path.count) == 0
      else { return nil }
      return String(decoding: path.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
  #else
    private static let utf8Locale: String = "C.UTF-8"
    private static let setWindowSize: UInt = UInt(TIOCSWINSZ)
    // The values of POSIX_SPAWN_SETSID, TIOCSPTLCK and TIOCGPTN, which Swift does not import.
    private static let spawnFlags: Int32 = 0x80
    private static let setTerminalLock: UInt = 0x4004_5431
    private static let getTerminalNumber: UInt = 0x8004_5430

    /// Unlocks the terminal that belongs to `master`, and returns its path.
    private static func unlockTerminal(of master: Int32) -> String? {
      var (terminalNumber, isLocked) = (UInt32(0), Int32(0))
      guard ioctl(master, setTerminalLock, &isLocked) == 0,
        ioctl(master, getTerminalNumber, &terminalNumber) == 0
      else { return nil }
      return "/dev/pts/\(terminalNumber)"
    }
  #endif

  /// Creates a pseudo-terminal, and returns its master side and the path of its terminal side.
  private static func openMaster() -> (descriptor: Int32, terminalPath: String)? {
    let master = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
    guard master >= 0 else { return nil }
    guard let terminalPath = unlockTerminal(of: master) else {
      close(master)
      return nil
    }
    return (master, terminalPath)
  }

  deinit {
    terminate()
    close(masterDescriptor)
  }

  /// Reads the program's output until `expectedText` appears, the time limit passes or the output
  /// ends; returns whether the text appeared.
  @discardableResult
  func read(for limit: Duration, until expectedText: String? = nil) -> Bool {
    let readStart = ContinuousClock.now
    var recentBytes: [CChar] = []
    var buffer = [CChar](repeating: 0, count: 1 << 16)
    while true {
      let remainingTime = limit - readStart.duration(to: .now)
      guard remainingTime > .zero else { return false }
      var poll = pollfd(fd: masterDescriptor, events: Int16(POLLIN), revents: 0)
      let milliseconds = remainingTime / .milliseconds(1)
      guard Platform.poll(&poll, 1, Int32(milliseconds.rounded(.up))) > 0 else { continue }
      let count = Platform.read(masterDescriptor, &buffer, buffer.count)
      guard count > 0 else { return false }
      guard let expectedText else { continue }
      recentBytes += buffer[..<count]
      // Unoptimised, `firstRange(of:)` would add milliseconds to the measured times.
      if strstr(recentBytes + [0], expectedText) != nil { return true }
      recentBytes = recentBytes.suffix(expectedText.utf8.count)
    }
  }

  func type(_ text: String) { send(Array(text.utf8)) }

  /// Sends bytes to the program as terminal input.
  func send(_ bytes: [UInt8]) { _ = Platform.write(masterDescriptor, bytes, bytes.count) }

  /// The CPU time used by the current threads of the process; nil if `/proc` does not report it.
  var processorTime: Duration? {
    let folder = "/proc/\(processID)/task"
    guard let threadIDs = try? FileManager.default.contentsOfDirectory(atPath: folder) else {
      return nil
    }
    var nanoseconds = 0
    for threadID in threadIDs {
      guard
        let text = try? String(
          contentsOfFile: "\(folder)/\(threadID)/schedstat", encoding: .utf8),
        let threadNanoseconds = text.split(separator: " ").first.flatMap({ Int($0) })
      else { return nil }
      nanoseconds += threadNanoseconds
    }
    return .nanoseconds(nanoseconds)
  }

  /// Kills the process and waits for it, unless it has already ended.
  func terminate() {
    guard !hasEnded else { return }
    hasEnded = true
    kill(processID, SIGKILL)
    var status: Int32 = 0
    #if canImport(Darwin)
      // On Darwin, a session leader does not finish exiting until its output has been read.
      while waitpid(processID, &status, WNOHANG) == 0 { read(for: .milliseconds(1)) }
    #else
      waitpid(processID, &status, 0)
    #endif
  }
}
