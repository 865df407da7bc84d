internal import Language
internal import Platform
internal import Scenarios
internal import Screens

/// The running session, written down as it goes, so that nothing of it is lost however the program ends.
///
/// It is a session like one that was saved. What every input has added is appended in one write before the next
/// picture is shown: whatever has been seen on the screen is in the file, after `kill -9` too. What a power
/// cut could still take away is waited for at once where a person acts, and once a second while time runs by itself.
///
/// To wait for the disk took 0.2 ms where it was
/// idle and 4 ms where it was busy; `pbftscope bench --only journal` measures both.
struct Journal {
  /// A change in whether the journal can be written, to be reported to the user.
  enum StatusChange {
    /// It cannot be written, and why; it is tried again and again.
    case stopped(String)
    /// It can be written again, and nothing is missing.
    case whole
  }

  private let folder: StateFolder
  private var writer = SessionWriter()
  private var page: Scenario
  /// What stands before all that is done from now on, until there is a file.
  private var beginning: String?
  private var file: JournalFile?
  /// Lines that could not be written yet.
  private var waiting: [String] = []
  /// Why they could not be.
  private(set) var problem: String?
  private var lastTry = ContinuousClock.now
  /// Something was written that a power cut could take away.
  private var isUnsure = false
  private var lastSync = ContinuousClock.now

  /// A journal of what is done from now on.
  ///
  /// There is no file before something is done. `opened` is what the model began with.
  init(of model: Model, from opened: SessionFile.Opened, in folder: StateFolder) {
    self.folder = folder
    page = opened.page
    folder.prune()
    restart(with: model, from: opened)
  }

  /// A journal that appends to the file from which a session was read.
  init(
    of model: Model, on page: Scenario, continuing session: Session, in file: JournalFile,
    _ folder: StateFolder
  ) {
    self.folder = folder
    self.file = file
    self.page = page
    writer = SessionWriter(
      continuing: session, model.history, reached: model.reachedStops, program: PBFTScope.version)
  }

  /// Begins a new journal: another session has replaced this one, whose journal stays as it is.
  mutating func restart(with model: Model, from opened: SessionFile.Opened) {
    page = opened.page
    startNewFile()
    let past: String = Self.text(lines(model))
    beginning?.append(past)
  }

  private mutating func startNewFile() {
    (file, waiting, writer) = (nil, [], SessionWriter())
    beginning = writer.beginning(page, program: PBFTScope.version)
  }

  /// Whether the user has done anything, and the journal holds all of it.
  var isKept: Bool { file != nil && waiting.isEmpty }

  /// The lines for everything done since the last call.
  private mutating func lines(_ model: Model) -> [String] {
    writer.lines(model.history, reached: model.reachedStops)
  }

  private static func text(_ lines: [String]) -> String {
    lines.map { $0 + "\n" }.joined()
  }

  /// Writes down everything done since the last call.
  ///
  /// What cannot be written waits, and is tried again once a second and at the end: a full disk may have room soon.
  mutating func record(_ model: Model, isLast: Bool = false) -> StatusChange? {
    if file?.isGone == true {
      // Somebody has removed the file: a new one gets everything.
      startNewFile()
    }
    waiting += lines(model)
    if problem != nil, !isLast, lastTry.duration(to: .now) < .seconds(1) { return nil }
    do throws(FileError) {
      if !waiting.isEmpty { try append(waiting) }
      waiting = []
      try sync(unlessRunning: model.tickInterval != nil)
      defer { problem = nil }
      return problem == nil ? nil : .whole
    } catch {
      lastTry = .now
      defer { problem = error.line }
      return problem == nil ? .stopped(error.line) : nil
    }
  }

  private mutating func append(_ lines: [String]) throws(FileError) {
    if let file {
      try file.append(Self.text(lines))
    } else {
      try folder.make()
      let file = try folder.newJournal()
      folder.prune()
      do throws(FileError) {
        try file.append((beginning ?? "") + Self.text(lines))
      } catch {
        // With nothing in it, it would take the place of one that can be resumed.
        file.remove()
        throw error
      }
      self.file = file
      beginning = nil
    }
    isUnsure = true
  }

  private mutating func sync(unlessRunning isRunning: Bool) throws(FileError) {
    guard isUnsure, let file else { return }
    let now = ContinuousClock.now
    if isRunning, lastSync.duration(to: now) < .seconds(1) { return }
    try file.sync()
    isUnsure = false
    lastSync = now
  }
}
