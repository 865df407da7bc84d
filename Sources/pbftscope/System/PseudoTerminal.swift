internal import Platform

#if os(Linux)
  /// A child process that runs in its own pseudo-terminal.
  final class PseudoTerminal {
    let masterDescriptor: Int32
    let processID: pid_t
    /// The time at which the process was started.
    let launchTime = ContinuousClock.now
    /// Whether the process has ended and its exit status has been collected.
    var hasEnded = false

    /// Starts `program`, by default the running executable, in a pseudo-terminal of the given size.
    ///
    /// `state` is the folder for the program's autosaved sessions and settings. Returns nil if the
    /// terminal or the process cannot be created.
    init?(
      _ arguments: [String], of program: String? = nil, columns: UInt16, rows: UInt16,
      state: String, environment changes: [String: String] = [:]
    ) {
      let master = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
      var (terminalNumber, isLocked) = (UInt32(0), Int32(0))
      guard master >= 0, ioctl(master, LinuxConstants.setTerminalLock, &isLocked) == 0,
        ioctl(master, LinuxConstants.getTerminalNumber, &terminalNumber) == 0
      else { return nil }
      let terminalPath = "/dev/pts/\(terminalNumber)"
      var size = winsize(ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
      _ = ioctl(master, UInt(TIOCSWINSZ), &size)
      var actions = posix_spawn_file_actions_t()
      posix_spawn_file_actions_init(&actions)
      defer { posix_spawn_file_actions_destroy(&actions) }
      // The first terminal that a session leader opens becomes its controlling terminal.
      posix_spawn_file_actions_addopen(&actions, 0, terminalPath, O_RDWR, 0)
      posix_spawn_file_actions_adddup2(&actions, 0, 1)
      posix_spawn_file_actions_adddup2(&actions, 0, 2)
      var attributes = posix_spawnattr_t()
      posix_spawnattr_init(&attributes)
      defer { posix_spawnattr_destroy(&attributes) }
      // Restore the default handling of these signals in the child, even if this process ignores
      // them (`nohup`, `&` in a script).
      var signalsToReset = sigset_t()
      sigemptyset(&signalsToReset)
      for signal in [SIGINT, SIGQUIT, SIGHUP, SIGTERM] { sigaddset(&signalsToReset, signal) }
      posix_spawnattr_setsigdefault(&attributes, &signalsToReset)
      posix_spawnattr_setflags(
        &attributes, LinuxConstants.newSessionFlag | LinuxConstants.resetSignalsFlag)
      var environment = ProcessInfo.processInfo.environment
      environment["TERM"] = "xterm-256color"
      environment["LC_ALL"] = "C.UTF-8"
      environment["NO_COLOR"] = nil
      environment["XDG_STATE_HOME"] = state
      environment["XDG_CONFIG_HOME"] = state
      environment.merge(changes) { $1 }
      let launcher = ProcessLauncher(arguments, of: program, environment: environment)
      guard let process = launcher.start(&actions, &attributes) else {
        close(master)
        return nil
      }
      self.masterDescriptor = master
      self.processID = process
    }

    /// The Linux values of TIOCSPTLCK, TIOCGPTN, POSIX_SPAWN_SETSID and POSIX_SPAWN_SETSIGDEF.
    ///
    /// They are defined here because Swift imports only some of them.
    private enum LinuxConstants {
      static let setTerminalLock: UInt = 0x4004_5431
      static let getTerminalNumber: UInt = 0x8004_5430
      static let newSessionFlag: Int16 = 0x80
      static let resetSignalsFlag: Int16 = 0x04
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
      let expectedBytes = expectedText.map { Array($0.utf8) }
      var recentBytes: [UInt8] = []
      var buffer = [UInt8](repeating: 0, count: 1 << 16)
      while true {
        let remainingTime = limit - readStart.duration(to: .now)
        guard remainingTime > .zero else { return false }
        var poll = pollfd(fd: masterDescriptor, events: Int16(POLLIN), revents: 0)
        let milliseconds = remainingTime / .milliseconds(1)
        guard Platform.poll(&poll, 1, Int32(milliseconds.rounded(.up))) > 0 else { continue }
        let count = Platform.read(masterDescriptor, &buffer, buffer.count)
        guard count > 0 else { return false }
        guard let expectedBytes else { continue }
        recentBytes += buffer[..<count]
        if recentBytes.firstRange(of: expectedBytes) != nil { return true }
        recentBytes = recentBytes.suffix(expectedBytes.count)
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
      waitpid(processID, &status, 0)
    }
  }
#endif
