internal import Cells
internal import Language
internal import Platform

/// A file or folder that a student submitted for grading, or that was found next to such a
/// submission.
///
/// Its path is kept as bytes, because the path may not be valid UTF-8.
struct SubmittedFile: Sendable {
  enum Kind: Sendable {
    case file, folder, link, other
  }

  let pathBytes: [UInt8]
  let kind: Kind
  let identity: FileIdentity?
  /// The path as shown in reports, with control characters escaped.
  let path: String
  /// The last part of the path.
  let name: String
  let stem: String
  /// The file's extension in lower case; empty for a folder.
  let fileExtension: String
  /// Whether the command line names this entry itself, rather than a folder above it.
  let isArgument: Bool

  private static let slash: UInt8 = UInt8(ascii: "/")

  /// Examines a path; a link is followed only if it is an argument.
  init(_ pathBytes: [UInt8], isArgument: Bool = false) {
    (self.pathBytes, self.isArgument) = (pathBytes, isArgument)
    var status: stat = stat()
    let exists: Bool = Self.withPath(pathBytes) {
      (isArgument && stat($0, &status) == 0) || lstat($0, &status) == 0
    }
    identity = exists ? FileIdentity(status) : nil
    kind =
      switch status.st_mode & S_IFMT {
      case S_IFREG: .file
      case S_IFDIR: .folder
      case S_IFLNK: .link
      default: .other
      }
    let parts: [String] = pathBytes.split(separator: Self.slash, omittingEmptySubsequences: false)
      .map(Self.decodeName)
    path = parts.joined(separator: "/").escapingControlCharacters
    name = parts.last { !$0.isEmpty } ?? ""
    (stem, fileExtension) = kind == .folder ? (name, "") : Self.split(name)
  }

  /// Returns the existing files that a command-line argument names.
  ///
  /// A path that is not valid UTF-8 is damaged when Swift converts it to a `String`. If the file is
  /// not found, the method therefore tries the original bytes from the command line. Several paths
  /// may convert to the same string, so there may be several results.
  static func files(namedBy argument: String) -> [SubmittedFile] {
    let file: SubmittedFile = SubmittedFile(Array(argument.utf8), isArgument: true)
    guard file.identity == nil else { return [file] }
    return (1..<Int(CommandLine.argc)).compactMap { CommandLine.unsafeArgv[$0] }
      .filter { String(cString: $0) == argument }
      .map { SubmittedFile(Self.bytes(of: $0), isArgument: true) }.filter { $0.identity != nil }
  }

  /// The path of the containing folder, without a leading slash.
  var parentPathBytes: [UInt8] { Array(pathComponents.dropLast().joined(separator: [Self.slash])) }

  var hasUTF8Name: Bool { String(validUTF8: Array(pathComponents.last ?? [])) != nil }

  private var pathComponents: [ArraySlice<UInt8>] { pathBytes.split(separator: Self.slash) }

  /// The contents of a folder, sorted by name; nil if it cannot be read.
  var contents: [SubmittedFile]? {
    guard let folder = Self.withPath(pathBytes, { opendir($0) }) else { return nil }
    defer { closedir(folder) }
    var names: [[UInt8]] = []
    while let entry = readdir(folder) {
      let name: [UInt8] = withUnsafePointer(to: &entry.pointee.d_name) {
        $0.withMemoryRebound(to: CChar.self, capacity: 256, Self.bytes(of:))
      }
      if name != [0x2E], name != [0x2E, 0x2E] { names.append(name) }
    }
    let prefix: [UInt8] =
      pathBytes == [0x2E] ? [] : pathBytes.last == Self.slash ? pathBytes : pathBytes + [Self.slash]
    return names.sorted { $0.lexicographicallyPrecedes($1) }.map { SubmittedFile(prefix + $0) }
  }

  /// Reads the text of a regular file; throws if the file is larger than `limit` bytes.
  func read(atMost limit: Int) throws(FileError) -> FileText {
    let unreadableError: FileError = FileError("the file cannot be read; check its permissions")
    let descriptor: Int32 = Self.withPath(pathBytes) { open($0, O_RDONLY | O_CLOEXEC | O_NONBLOCK) }
    guard descriptor >= 0 else { throw unreadableError }
    defer { close(descriptor) }
    var status: stat = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
      throw unreadableError
    }
    guard status.st_size <= limit else {
      throw FileError("the file is too long; expected at most \(limit / 1_000_000) MB")
    }
    // A `String` cannot hold a path that is not UTF-8, so such a file goes by its descriptor.
    let readablePath: String = String(validUTF8: pathBytes) ?? "/dev/fd/\(descriptor)"
    return try FileText(reading: InputFile(readablePath, expected: "a submission"))
  }

  private static func withPath<Value>(_ path: [UInt8], _ body: (UnsafePointer<CChar>) -> Value)
    -> Value
  {
    body(path.map { CChar(truncatingIfNeeded: $0) } + [0])
  }

  private static func bytes(of string: UnsafePointer<CChar>) -> [UInt8] {
    Array(UnsafeRawBufferPointer(start: string, count: strlen(string)))
  }

  /// Decodes a file name as UTF-8 or, failing that, as Latin-1, so that no byte is lost.
  private static func decodeName(_ name: ArraySlice<UInt8>) -> String {
    String(validUTF8: Array(name))
      ?? String(String.UnicodeScalarView(name.map { Unicode.Scalar($0) }))
  }
}

/// A file's device and inode, which are equal for two paths to the same file.
struct FileIdentity: Hashable, Sendable {
  private let device: dev_t
  private let inode: ino_t

  init(_ status: stat) { (device, inode) = (status.st_dev, status.st_ino) }

  init?(of path: String) {
    var status: stat = stat()
    guard stat(path, &status) == 0 else { return nil }
    self.init(status)
  }
}

/// Uses a file's name to infer what the file is for.
extension SubmittedFile {
  /// Splits a file name into its stem and extension; an unknown long suffix, as in `anna.meier`, is
  /// not an extension.
  static func split(_ name: String) -> (stem: String, fileExtension: String) {
    var parts: [Substring] = name.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count > 1, !parts[0].isEmpty, case let lastPart = parts.removeLast().lowercased(),
      lastPart.count <= 4 || longExtensions.contains(lastPart)
    else { return (name, "") }
    // Also drop a preceding `.txt`, `.pbft` or `.tar`: editors that hide extensions produce names
    // such as `anna.pbft.txt`.
    if parts.count > 1, ["txt", "pbft", "tar"].contains(parts[parts.count - 1].lowercased()) {
      parts.removeLast()
    }
    return (parts.joined(separator: "."), lastPart)
  }

  private static let longExtensions: Set<String> = [
    "answer", "commands", "journal", "markdown", "pages", "session", "solution",
  ]

  /// Whether this is a hidden, backup or system file left by an operating system or an editor.
  var isHiddenOrSystemFile: Bool {
    name.utf8.first == UInt8(ascii: ".") || name.hasPrefix("~$") || name.hasSuffix("~")
      || ["__macosx", "thumbs.db", "desktop.ini"].contains(name.lowercased())
  }

  /// Whether this is a file, such as a README, that often comes with a submission but is not the
  /// student's answer.
  var isAuxiliaryFile: Bool {
    kind == .file
      && (["readme", "license", "licence", "makefile", "grades", "roster"].contains(
        stem.lowercased())
        || ["index.html", "submissions.zip", "submission_metadata.json", "submission_metadata.yml"]
          .contains(name.lowercased()))
  }

  /// Whether this is the web page in which Canvas or Moodle stores an answer typed into its editor.
  var isTypedAnswer: Bool {
    fileExtension == "html"
      && (stem.hasSuffix("_text") || stem.hasSuffix("onlinetext")
        || path.contains("_assignsubmission_onlinetext"))
  }

  var isWebPage: Bool { ["html", "htm"].contains(fileExtension) && !isTypedAnswer }

  /// Whether this is a web page that could hold an answer, unlike one that `export` writes.
  var isPageWithoutScript: Bool {
    isWebPage
      && (try? read(atMost: 1_000_000)).map { $0.text.utf8.firstRange(of: "<script".utf8) == nil }
        == true
  }

  /// Whether the extension is that of a web page or of a common archive, document or image format.
  var isNonPlainText: Bool {
    isWebPage || Self.nonPlainTextExtensions.contains(fileExtension)
  }

  private static let nonPlainTextExtensions: Set<String> = [
    "7z", "doc", "docx", "gif", "gz", "heic", "jpeg", "jpg", "odt", "pages", "pdf", "png", "rar",
    "rtf", "svg", "tar", "tgz", "xlsx", "zip",
  ]

  /// Returns the stem without its last word, if that is one of `words`: `anna` for `anna_notes.pdf`.
  func stem(without words: Set<String>) -> String? {
    guard let separator = stem.lastIndex(where: "_- .".contains),
      words.contains(stem[separator...].dropFirst().lowercased())
    else { return nil }
    return String(stem[..<separator])
  }

  static let attachmentWords: Set<String> = [
    "diagram", "explanation", "figure", "notes", "receipt", "report", "screenshot",
  ]
}
