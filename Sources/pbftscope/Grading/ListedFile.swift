internal import Cells
internal import Language
internal import Platform

/// A file or folder among the submissions, whose path is kept as bytes because it may not be UTF-8.
struct ListedFile: Sendable {
  enum Kind: Sendable {
    case file, folder, link, other
  }

  let bytes: [UInt8]
  let kind: Kind
  let identity: FileIdentity?
  /// The path for reports, on one line.
  let path: String
  /// The last part of the path.
  let name: String
  let stem: String
  /// In lower case; empty for a folder.
  let fileExtension: String

  private static let slash: UInt8 = UInt8(ascii: "/")

  init(_ bytes: [UInt8], followingLink: Bool = false) {
    self.bytes = bytes
    var status: stat = stat()
    let exists: Bool = Self.withPath(bytes) {
      (followingLink && stat($0, &status) == 0) || lstat($0, &status) == 0
    }
    identity = exists ? FileIdentity(status) : nil
    kind =
      switch status.st_mode & S_IFMT {
      case S_IFREG: .file
      case S_IFDIR: .folder
      case S_IFLNK: .link
      default: .other
      }
    let parts: [String] = bytes.split(separator: Self.slash, omittingEmptySubsequences: false)
      .map(Self.text)
    path = parts.joined(separator: "/").visible
    name = parts.last { !$0.isEmpty } ?? ""
    (stem, fileExtension) = kind == .folder ? (name, "") : Self.split(name)
  }

  /// The files that a command-line argument names; several if it lost bytes that are not UTF-8.
  static func named(by argument: String) -> [ListedFile] {
    let file: ListedFile = ListedFile(Array(argument.utf8), followingLink: true)
    guard file.identity == nil else { return [file] }
    return (1..<Int(CommandLine.argc)).compactMap { CommandLine.unsafeArgv[$0] }
      .filter { String(cString: $0) == argument }
      .map { ListedFile(Self.bytes(of: $0), followingLink: true) }.filter { $0.identity != nil }
  }

  /// The path of the folder that it is in.
  var parent: [UInt8] { Array(parts.dropLast().joined(separator: [Self.slash])) }

  var hasUTF8Name: Bool { String(validUTF8: Array(parts.last ?? [])) != nil }

  private var parts: [ArraySlice<UInt8>] { bytes.split(separator: Self.slash) }

  /// The contents of a folder, sorted by name; nil if it cannot be read.
  var contents: [ListedFile]? {
    guard let folder = Self.withPath(bytes, { opendir($0) }) else { return nil }
    defer { closedir(folder) }
    var names: [[UInt8]] = []
    while let entry = readdir(folder) {
      let name: [UInt8] = withUnsafePointer(to: &entry.pointee.d_name) {
        $0.withMemoryRebound(to: CChar.self, capacity: 256, Self.bytes(of:))
      }
      if name != [0x2E], name != [0x2E, 0x2E] { names.append(name) }
    }
    let prefix: [UInt8] =
      bytes == [0x2E] ? [] : bytes.last == Self.slash ? bytes : bytes + [Self.slash]
    return names.sorted { $0.lexicographicallyPrecedes($1) }.map { ListedFile(prefix + $0) }
  }

  /// The bytes of a regular file.
  func read(atMost limit: Int) throws(FileError) -> [UInt8] {
    let unreadable: FileError = FileError("the file cannot be read; check its permissions")
    let descriptor: Int32 = Self.withPath(bytes) { open($0, O_RDONLY | O_CLOEXEC | O_NONBLOCK) }
    guard descriptor >= 0 else { throw unreadable }
    defer { close(descriptor) }
    var status: stat = stat()
    guard fstat(descriptor, &status) == 0 else { throw unreadable }
    guard status.st_size <= limit else {
      throw FileError("the file is too long; expected at most \(limit / 1_000_000) MB")
    }
    var content: [UInt8] = [UInt8](repeating: 0, count: Int(status.st_size))
    let count: Int = pread(descriptor, &content, Int(status.st_size), 0)
    guard count == content.count else { throw unreadable }
    return content
  }

  private static func withPath<Value>(_ path: [UInt8], _ body: (UnsafePointer<CChar>) -> Value)
    -> Value
  {
    body(path.map { CChar(truncatingIfNeeded: $0) } + [0])
  }

  private static func bytes(of string: UnsafePointer<CChar>) -> [UInt8] {
    Array(UnsafeRawBufferPointer(start: string, count: strlen(string)))
  }

  /// A name that is not UTF-8 is read as Latin-1, which keeps different names apart.
  private static func text(_ name: ArraySlice<UInt8>) -> String {
    String(validUTF8: Array(name))
      ?? String(String.UnicodeScalarView(name.map { Unicode.Scalar($0) }))
  }
}

/// Tells whether two paths lead to the same file.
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
