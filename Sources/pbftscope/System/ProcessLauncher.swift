internal import Platform

/// Starts a child process with the given arguments and environment.
struct ProcessLauncher {
  let program: String
  let arguments: [String]
  let environment: [String: String]

  /// Creates a launcher for `program`, or for the running executable if that is nil.
  init(
    _ arguments: [String], of program: String? = nil,
    environment: [String: String] = ProcessInfo.processInfo.environment
  ) {
    self.program = program ?? Self.ownExecutablePath
    self.arguments = arguments
    self.environment = environment
  }

  #if os(Linux)
    /// The path of the running executable, which stays valid even if its file is replaced.
    static let ownExecutablePath: String = "/proc/self/exe"
    typealias FileActions = posix_spawn_file_actions_t
    typealias Attributes = posix_spawnattr_t
  #else
    static let ownExecutablePath: String = Bundle.main.executablePath ?? ""
    // On Darwin these are pointers, which Swift imports as optionals.
    typealias FileActions = posix_spawn_file_actions_t?
    typealias Attributes = posix_spawnattr_t?
  #endif

  /// Runs the process to its end, and returns whether it succeeded.
  func runDiscardingOutput() -> Bool {
    let actions: UnsafeMutablePointer<FileActions> = .allocate(capacity: 1)
    posix_spawn_file_actions_init(actions)
    defer {
      posix_spawn_file_actions_destroy(actions)
      actions.deallocate()
    }
    for stream in [STDOUT_FILENO, STDERR_FILENO] {
      posix_spawn_file_actions_addopen(actions, stream, "/dev/null", O_WRONLY, 0)
    }
    var status: Int32 = 0
    guard let processID = start(actions) else { return false }
    return waitpid(processID, &status, 0) == processID && status == 0
  }

  /// Starts the process and returns its ID, or nil if it cannot be started.
  func start(
    _ actions: UnsafePointer<FileActions>? = nil,
    _ attributes: UnsafePointer<Attributes>? = nil
  ) -> pid_t? {
    let argv = (["pbftscope"] + arguments).map { strdup($0) } + [nil]
    let envp = environment.sorted { $0.key < $1.key }.map { strdup("\($0.key)=\($0.value)") }
    defer { (argv + envp).forEach { free($0) } }
    var processID = pid_t()
    let hasStarted =
      posix_spawn(&processID, program, actions, attributes, argv, envp + [nil]) == 0
    return hasStarted ? processID : nil
  }
}
