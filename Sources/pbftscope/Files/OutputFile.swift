internal import Platform

/// A file that is written atomically; apart from the journal, the program writes files in no other
/// way.
///
/// It is written beside its destination and renamed when it is complete, so that the old file
/// survives if the program ends early. Links are followed; pipes, devices and files that the shell
/// has already opened for the program are written directly. A file that the program reads, or the
/// journal of a running instance, is never replaced.
final class OutputFile {
  let path: String
  /// What is replaced, in a few words; nil where nothing is.
  let replaced: String?
  private var writer: BufferedWriter
  /// Where it is written, and where it goes at last; nil for what is written through.
  private var move: (from: String, to: String)?
  /// There was nothing in its place.
  private let isNew: Bool

  /// A file in the place of whatever is there, unless that is one of those that are read.
  ///
  /// Only a session takes the place of a page or a session.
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

  /// Whether what is written goes where answers go.
  var isStandardOutput: Bool {
    var (own, output) = (stat(), stat())
    return fstat(writer.descriptor, &own) == 0 && fstat(STDOUT_FILENO, &output) == 0
      && FileIdentity(own) == FileIdentity(output) && own.st_mode & S_IFMT != S_IFCHR
  }

  func write(_ text: String) { writer.write(text) }

  func write(bytes: [UInt8]) { writer.write(bytes: bytes) }

  /// Writes what is left, and puts the file in its place.
  func finish() throws(FileError) {
    writer.flush()
    if let problem = writer.problem {
      throw FileError("\(path): the output is incomplete: \(problem)")
    }
    guard let move else { return }
    // Else a power cut could leave the new name with nothing in it.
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

  /// Ends it, and says on stderr what it has replaced.
  func finishAndReport() throws(FileError) {
    try finish()
    if let replaced { StandardStreams.writeMessage("pbftscope: \(path) replaced \(replaced)") }
  }

  /// A new file in the folder of another, to take its place with the same owner and mode.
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
        // Only some may give a file away; the mode comes after, for this may change it.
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

  /// Where links lead, also those that lead to nothing yet.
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

  /// A file that is open for writing already, as `/dev/stdout` is after `> FILE`.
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

/// Files that replace nothing, whatever there is.
extension OutputFile {
  /// Writes texts into files with the same name but for their endings, and returns the names: a number is added where
  /// one of them is taken.
  ///
  /// All are written, or none. A signal takes effect only afterwards, so that it leaves no empty file.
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

  /// Names that nothing has yet; empty files hold them.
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

  /// Makes an empty file where there is nothing.
  private static func make(_ path: String) -> Bool {
    let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
    if descriptor >= 0 { close(descriptor) }
    return descriptor >= 0
  }
}
