internal import Platform

/// A file that is written atomically; all output files except the journal are written through this
/// class.
///
/// The data goes to a temporary file beside the destination, which is renamed when complete, so the
/// old file survives if the program ends early. Links are followed. Pipes, devices and files that
/// the shell has already opened for the program are written directly. An input file or the journal
/// of a running instance is never replaced.
final class OutputFile {
  let path: String
  /// A short description of the file being overwritten, such as `a trace`; nil if nothing is
  /// overwritten.
  let replaced: String?
  private var writer: BufferedWriter
  /// The temporary and final paths; nil if the destination is written directly.
  private var move: (from: String, to: String)?
  /// Whether the destination did not exist when this file was opened.
  private let isNew: Bool

  /// Opens a file that will replace any file at `path`, unless that is one of the `inputs`.
  ///
  /// A `.pbft` file can be created or replaced only if `isSession` is true.
  init(
    _ path: String, isSession: Bool = false, sparing inputs: [String] = []
  ) throws(FileError) {
    self.path = path
    guard !path.isEmpty else { throw FileError("the file name is empty; give a name") }
    var old = stat()
    let isPage = Self.target(of: path).lowercased().hasSuffix(".pbft")
    guard stat(path, &old) == 0 else {
      guard isSession || !isPage else { throw Self.misnamed(path) }
      replaced = nil
      var link = stat()
      isNew = lstat(Self.target(of: path), &link) != 0
      (writer, move) = try Self.beside(path, nil)
      return
    }
    isNew = false
    switch old.st_mode & S_IFMT {
    case S_IFREG: break
    case S_IFDIR: throw FileError("\(path): this is a folder; expected the name of a file")
    default:
      replaced = nil
      let descriptor = open(path, O_WRONLY | O_CLOEXEC | O_NOCTTY)
      guard descriptor >= 0 else { throw Self.refused(path) }
      writer = BufferedWriter(descriptor)
      return
    }
    for input in inputs where FileIdentity(of: input) == FileIdentity(old) {
      let name = input == path ? "the input file" : "the same file as the input \(input)"
      throw FileError("\(path): this is \(name); choose another name")
    }
    guard !JournalFile.isHeld(path) else {
      throw FileError(
        "\(path): this is the journal of a running pbftscope; choose another name")
    }
    guard isSession || old.st_size == 0 || !isPage else { throw Self.misnamed(path) }
    if let stream = Self.stream(to: old) {
      replaced = nil
      writer = BufferedWriter(stream)
      return
    }
    guard access(path, W_OK) == 0 else { throw Self.refused(path) }
    replaced = old.st_size == 0 ? nil : FileKind(at: path)?.name ?? "\(old.st_size) bytes"
    (writer, move) = try Self.beside(path, old)
  }

  private static func misnamed(_ path: String) -> FileError {
    FileError(
      "\(path): the extension .pbft is reserved for scenarios and sessions; choose another name, such as x.jsonl or x.svg"
    )
  }

  deinit {
    close(writer.descriptor)
    if let move { PartialFileCleanup.remove(move.from) }
  }

  /// Whether this file is the same file or pipe as stdout; false for a terminal.
  var isStandardOutput: Bool {
    var (own, output) = (stat(), stat())
    return fstat(writer.descriptor, &own) == 0 && fstat(STDOUT_FILENO, &output) == 0
      && FileIdentity(own) == FileIdentity(output) && own.st_mode & S_IFMT != S_IFCHR
  }

  func write(_ text: String) { writer.write(text) }

  func write(bytes: [UInt8]) { writer.write(bytes: bytes) }

  /// Flushes the buffer and renames the temporary file to its final path.
  func finish() throws(FileError) {
    writer.flush()
    if let problem = writer.problem {
      throw FileError("\(path): the output is incomplete: \(problem)")
    }
    guard let move else { return }
    // Sync before renaming, or a power cut could leave an empty file under the final name.
    guard JournalFile.sync(writer.descriptor) else { throw Self.refused(path) }
    self.move = nil
    defer { PartialFileCleanup.forget() }
    var other = stat()
    let isTaken = isNew && lstat(move.to, &other) == 0
    guard !isTaken, rename(move.from, move.to) == 0 else {
      let reason = isTaken ? "another file now has this name" : lastSystemError
      throw FileError("\(path): \(reason); the output is in \(move.from)")
    }
    JournalFile.syncFolder(folder(of: move.to))
  }

  /// Finishes the file, and reports on stderr if it replaced an existing file.
  func finishAndReport() throws(FileError) {
    try finish()
    if let replaced { StandardStreams.writeMessage("pbftscope: \(path) replaced \(replaced)") }
  }

  /// Creates a temporary file in the destination's folder, with the owner and mode of the file that
  /// it will replace.
  private static func beside(
    _ path: String, _ old: stat?
  ) throws(FileError) -> (BufferedWriter, (from: String, to: String)?) {
    let end = target(of: path)
    var number = 0
    while true {
      number += 1
      let new = "\(folder(of: end))/.pbftscope-\(getpid())-\(number)"
      let descriptor = PartialFileCleanup.create(new)
      if descriptor < 0, errno == EEXIST { continue }
      guard descriptor >= 0 else { throw refused(path) }
      if let old {
        // Changing the owner may fail without privileges. It can also clear mode bits, so set the
        // mode afterwards.
        _ = fchown(descriptor, old.st_uid, old.st_gid)
        fchmod(descriptor, old.st_mode & 0o7777)
      }
      return (BufferedWriter(descriptor), (new, end))
    }
  }

  static func refused(_ path: String) -> FileError {
    FileError(
      "\(path): cannot be written: \(lastSystemError); choose a folder that you can write to")
  }

  /// Follows symbolic links to the final path, even if no file exists there yet.
  private static func target(of path: String) -> String {
    var path = path
    for _ in 0..<40 {
      guard let next = try? FileManager.default.destinationOfSymbolicLink(atPath: path) else {
        break
      }
      path = next.hasPrefix("/") ? next : "\(folder(of: path))/\(next)"
    }
    return path
  }

  /// Returns a duplicate of a descriptor that already writes to the file, as stdout does after `>
  /// FILE`.
  private static func stream(to file: stat) -> Int32? {
    for descriptor in STDOUT_FILENO..<256 {
      var status = stat()
      let mode = fcntl(descriptor, F_GETFL)
      if mode >= 0, mode & O_ACCMODE != O_RDONLY, fstat(descriptor, &status) == 0,
        FileIdentity(status) == FileIdentity(file)
      {
        return dup(descriptor)
      }
    }
    return nil
  }
}

/// Creates new files without ever overwriting an existing one.
extension OutputFile {
  /// Writes each text to a new file named `name` plus the text's extension, and returns the file
  /// names.
  ///
  /// If any of the names is taken, a number is added to all of them. Either all files are written
  /// or none. Signals are delayed meanwhile, so that no empty file is left behind.
  static func create(
    _ name: String, in folder: String, _ texts: [(ending: String, text: String)]
  ) throws(FileError) -> [String] {
    try PartialFileCleanup.withSignalsBlocked { () throws(FileError) -> [String] in
      let names = try freeNames(name, texts.map(\.ending), in: folder)
      do throws(FileError) {
        for (name, (_, text)) in zip(names, texts) {
          let file = try OutputFile("\(folder)/\(name)")
          file.write(text)
          try file.finish()
        }
        return names
      } catch {
        names.forEach { unlink("\(folder)/\($0)") }
        throw error
      }
    }
  }

  /// Finds unused file names and reserves them by creating empty files.
  private static func freeNames(
    _ name: String, _ endings: [String], in folder: String
  ) throws(FileError) -> [String] {
    var number = 1
    while true {
      let names = endings.map { name + (number == 1 ? "" : "-\(number)") + $0 }
      let made = names.prefix { make("\(folder)/\($0)") }
      if made.count == names.count { return names }
      let problem = errno
      made.forEach { unlink("\(folder)/\($0)") }
      errno = problem
      guard problem == EEXIST else { throw refused(names[made.count]) }
      number += 1
    }
  }

  /// Creates an empty file; returns false if the path exists or cannot be created.
  private static func make(_ path: String) -> Bool {
    let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
    if descriptor >= 0 { close(descriptor) }
    return descriptor >= 0
  }
}
