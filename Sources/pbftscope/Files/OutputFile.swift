internal import Platform

/// An output file that is written atomically where possible.
///
/// The data goes to a temporary file, which replaces the destination when complete, so the old file
/// survives if the program ends early. An old file with anything of the user's is kept as
/// `NAME.~N~`. Symbolic links are followed. Pipes and devices are written directly, as are files
/// that the shell has already opened for the program.
///
/// This class refuses to overwrite a file that the caller lists as an input, or the autosave file
/// of a running pbftscope. Autosaving itself does not use this class.
final class OutputFile {
  let path: String
  /// Whether a regular file that is not empty will be replaced.
  private(set) var replacesContent: Bool = false
  private var writer: BufferedWriter
  /// The rename that `finish()` still has to perform, from the temporary path to the destination;
  /// nil if there is none.
  private var pendingRename: (from: String, to: String)?
  /// Whether the destination path was unused when this object was created.
  private let isNewFile: Bool

  /// Opens `path` for writing; throws if that would overwrite one of the `inputs`.
  ///
  /// The extension `.pbft` is reserved for scenarios and saved sessions. Unless `isSession` is
  /// true, creating a `.pbft` file or replacing a non-empty one throws too.
  init(
    _ path: String, isSession: Bool = false, sparing inputs: [String] = []
  ) throws(FileError) {
    self.path = path
    guard !path.isEmpty else { throw FileError("the file name is empty; give a name") }
    var existingStatus = stat()
    let hasScenarioExtension = Self.linkTarget(of: path).lowercased().hasSuffix(".pbft")
    guard Self.readStatus(of: path, into: &existingStatus) else {
      guard isSession || !hasScenarioExtension else { throw Self.reservedExtensionError(path) }
      var destinationStatus = stat()
      isNewFile = lstat(Self.linkTarget(of: path), &destinationStatus) != 0
      (writer, pendingRename) = try Self.createTemporary(path, nil)
      return
    }
    isNewFile = false
    switch existingStatus.st_mode & S_IFMT {
    case S_IFREG: break
    case S_IFDIR: throw FileError("\(path): this is a folder; expected the name of a file")
    default:
      let descriptor = open(path, O_WRONLY | O_CLOEXEC | O_NOCTTY)
      guard descriptor >= 0 else { throw Self.cannotWriteError(path) }
      writer = BufferedWriter(descriptor)
      return
    }
    for input in inputs where FileIdentity(of: input) == FileIdentity(existingStatus) {
      let inputDescription =
        input == path ? "the input file" : "the same file as the input \(input)"
      throw FileError("\(path): this is \(inputDescription); choose another name")
    }
    guard !JournalFile.isLocked(path) else {
      throw FileError(
        "\(path): this is the journal of a running pbftscope; choose another name")
    }
    guard isSession || existingStatus.st_size == 0 || !hasScenarioExtension else {
      throw Self.reservedExtensionError(path)
    }
    if let openDescriptor = Self.existingDescriptor(for: existingStatus) {
      writer = BufferedWriter(openDescriptor)
      return
    }
    guard access(path, W_OK) == 0 else { throw Self.cannotWriteError(path) }
    (writer, pendingRename) = try Self.createTemporary(path, existingStatus)
    replacesContent = existingStatus.st_size > 0
  }

  /// Asks the descriptor itself for a path such as `/dev/stdout`, which only Linux links to the open file.
  private static func readStatus(of path: String, into status: inout stat) -> Bool {
    let descriptor: Int32? =
      path.hasPrefix("/dev/fd/")
      ? Int32(path.trimmingPrefix("/dev/fd/"))
      : ["/dev/stdout": STDOUT_FILENO, "/dev/stderr": STDERR_FILENO][path]
    if let descriptor { return fstat(descriptor, &status) == 0 }
    return stat(path, &status) == 0
  }

  private static func reservedExtensionError(_ path: String) -> FileError {
    FileError(
      "\(path): the extension .pbft is reserved for scenarios and sessions; choose another name, such as x.jsonl or x.svg"
    )
  }

  deinit {
    close(writer.descriptor)
    if let pendingRename { PartialFileCleanup.remove(pendingRename.from) }
  }

  /// Whether this file is the same file or pipe as stdout; false for a terminal or another
  /// character device.
  var isStandardOutput: Bool {
    var (fileStatus, stdoutStatus) = (stat(), stat())
    return fstat(writer.descriptor, &fileStatus) == 0 && fstat(STDOUT_FILENO, &stdoutStatus) == 0
      && FileIdentity(fileStatus) == FileIdentity(stdoutStatus)
      && fileStatus.st_mode & S_IFMT != S_IFCHR
  }

  func write(_ text: String) { writer.write(text) }

  func write(bytes: [UInt8]) { writer.write(bytes: bytes) }

  /// Flushes the buffer and renames the temporary file, if there is one, to its final path.
  ///
  /// Returns a clause that says where the old file now is; nil if none had to be kept. Pass false for
  /// `keepsOldFile` only if the new file has all that the old one had.
  func finish(keepsOldFile: Bool = true) throws(FileError) -> String? {
    writer.flush()
    if let problem = writer.writeError {
      throw FileError("\(path): the output is incomplete: \(problem)")
    }
    guard let (temporaryPath, destination) = pendingRename else { return nil }
    // Sync before renaming, or a power cut could leave an empty file under the final name.
    guard flushToDisk(writer.descriptor) else { throw Self.cannotWriteError(path) }
    pendingRename = nil
    defer { PartialFileCleanup.cancelDeletion() }
    func failure(_ reason: String) -> FileError {
      FileError("\(path): \(reason); the output is in \(temporaryPath)")
    }
    var destinationStatus = stat()
    if isNewFile, lstat(destination, &destinationStatus) == 0 {
      throw failure("another file now has this name")
    }
    let needsBackup: Bool = keepsOldFile && Backup.isNeeded(of: destination, before: temporaryPath)
    return try PartialFileCleanup.withSignalsBlocked { () throws(FileError) -> String? in
      let backup: String? = needsBackup ? Backup.keep(destination) : nil
      guard backup != nil || !needsBackup else {
        throw failure("no copy of the old file can be kept: \(lastSystemError)")
      }
      guard rename(temporaryPath, destination) == 0 else {
        let reason: String = lastSystemError
        if let backup { unlink(backup) }
        throw failure(reason)
      }
      flushFolderToDisk(folder(of: destination))
      return backup.map { "the old file is now \(relativePath(of: $0))" }
    }
  }

  /// Finishes the file, and says on stderr where the old file now is.
  func finishAndReport() throws(FileError) {
    if let remark = try finish() { StandardStreams.writeMessage("pbftscope: \(path): \(remark)") }
  }

  /// Creates a temporary file in the destination's folder, and tries to give it the owner and mode
  /// of the file that it will replace.
  private static func createTemporary(
    _ path: String, _ existingStatus: stat?
  ) throws(FileError) -> (BufferedWriter, (from: String, to: String)?) {
    let destination = linkTarget(of: path)
    var attempt = 0
    while true {
      attempt += 1
      let temporaryPath = "\(folder(of: destination))/.pbftscope-\(getpid())-\(attempt)"
      let descriptor = PartialFileCleanup.create(temporaryPath)
      if descriptor < 0, errno == EEXIST { continue }
      guard descriptor >= 0 else { throw cannotWriteError(path) }
      if let existingStatus {
        // Changing the owner may fail without privileges. It can also clear mode bits, so set the
        // mode afterwards.
        _ = fchown(descriptor, existingStatus.st_uid, existingStatus.st_gid)
        fchmod(descriptor, existingStatus.st_mode & 0o7777)
      }
      return (BufferedWriter(descriptor), (temporaryPath, destination))
    }
  }

  static func cannotWriteError(_ path: String) -> FileError {
    FileError(
      "\(path): cannot be written: \(lastSystemError); choose a folder that you can write to")
  }

  /// Follows symbolic links to the final path, even if no file exists there yet.
  private static func linkTarget(of path: String) -> String {
    var path = path
    for _ in 0..<40 {
      guard let next = try? FileManager.default.destinationOfSymbolicLink(atPath: path) else {
        break
      }
      path = next.hasPrefix("/") ? next : "\(folder(of: path))/\(next)"
    }
    return path
  }

  /// If the process already has `file` open for writing, returns a duplicate of that descriptor.
  ///
  /// This happens when the shell redirects stdout to the file, for example.
  private static func existingDescriptor(for file: stat) -> Int32? {
    for descriptor in STDOUT_FILENO..<256 {
      var status = stat()
      let openFlags = fcntl(descriptor, F_GETFL)
      if openFlags >= 0, openFlags & O_ACCMODE != O_RDONLY, fstat(descriptor, &status) == 0,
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
  /// Writes each entry of `texts` to a new file called `name + fileExtension`, and returns the file
  /// names.
  ///
  /// If one of the files already exists, all names get a number, as in `name-2.svg` and
  /// `name-2.txt`. Either all files are written or none. Signals are blocked during the call, so
  /// that an interruption leaves no empty file behind.
  static func create(
    _ name: String, in folder: String, _ texts: [(fileExtension: String, text: String)]
  ) throws(FileError) -> [String] {
    try PartialFileCleanup.withSignalsBlocked { () throws(FileError) -> [String] in
      let names = try reserveNames(name, texts.map(\.fileExtension), in: folder)
      do throws(FileError) {
        for (name, (_, text)) in zip(names, texts) {
          let file = try OutputFile("\(folder)/\(name)")
          file.write(text)
          try file.finishAndReport()
        }
        return names
      } catch {
        names.forEach { unlink("\(folder)/\($0)") }
        throw error
      }
    }
  }

  /// Finds unused file names and reserves them by creating empty files.
  private static func reserveNames(
    _ name: String, _ extensions: [String], in folder: String
  ) throws(FileError) -> [String] {
    var nameSuffix = 1
    while true {
      let names = extensions.map { name + (nameSuffix == 1 ? "" : "-\(nameSuffix)") + $0 }
      let createdNames = names.prefix { createEmptyFile("\(folder)/\($0)") }
      if createdNames.count == names.count { return names }
      let errorCode = errno
      createdNames.forEach { unlink("\(folder)/\($0)") }
      errno = errorCode
      guard errorCode == EEXIST else { throw cannotWriteError(names[createdNames.count]) }
      nameSuffix += 1
    }
  }
}
