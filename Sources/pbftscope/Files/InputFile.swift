internal import Language
internal import Platform

/// A file or pipe that is read once, from its beginning to its end.
final class InputFile {
  /// The name of the file in error messages.
  let name: String
  private let descriptor: Int32
  /// The file's size in bytes, or 0 for a pipe or standard input.
  private var size: Int = 0
  /// Bytes that `peekFirstBytes()` has read and `nextChunk()` has not returned yet.
  private var peekedBytes: [UInt8] = []

  private static let chunkSize: Int = 1 << 16
  /// The maximum number of bytes that `peekFirstBytes()` returns, which is enough to distinguish a
  /// trace from a scenario.
  private static let peekByteCount: Int = 1_000

  /// Opens the file at `path`.
  ///
  /// `expected` is a phrase for error messages, such as `a scenario`.
  init(_ path: String, expected: String) throws(FileError) {
    var status: stat = stat()
    guard stat(path, &status) == 0 else {
      throw FileError("\(path): there is no such file; expected \(expected)")
    }
    guard status.st_mode & S_IFMT != S_IFDIR else {
      throw FileError("\(path): this is a folder; expected \(expected)")
    }
    let descriptor: Int32 = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw FileError("\(path): cannot be read; check its permissions") }
    (name, self.descriptor) = (path, descriptor)
    size = Int(status.st_size)
  }

  private init() { (name, descriptor) = ("standard input", STDIN_FILENO) }

  static func standardInput() -> InputFile { InputFile() }

  deinit { if descriptor != STDIN_FILENO { close(descriptor) } }

  /// Returns the first bytes of the file without consuming them.
  func peekFirstBytes() throws(FileError) -> [UInt8] {
    while peekedBytes.count < Self.peekByteCount {
      let chunk: [UInt8] = try readChunk()
      if chunk.isEmpty { break }
      peekedBytes += chunk
    }
    return Array(peekedBytes.prefix(Self.peekByteCount))
  }

  /// Returns the next available bytes, or an empty array at the end of the file.
  func nextChunk() throws(FileError) -> [UInt8] {
    defer { peekedBytes = [] }
    return peekedBytes.isEmpty ? try readChunk() : peekedBytes
  }

  /// Reads and decodes the whole file, which must be a scenario or a saved session.
  func text() throws(FileError) -> DecodedText {
    if let kind = FileKind(try peekFirstBytes()) {
      throw kind.wrongKindError(name, expected: "a scenario")
    }
    let tooLongError: FileError = FileError.tooLong(name, expected: "a scenario")
    guard size <= TextLimits.maxFileSize else { throw tooLongError }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(size)
    while case let chunk = try nextChunk(), !chunk.isEmpty {
      guard bytes.count + chunk.count <= TextLimits.maxFileSize else { throw tooLongError }
      bytes += chunk
    }
    return try DecodedText(bytes, of: name)
  }

  private func readChunk() throws(FileError) -> [UInt8] {
    var chunk: [UInt8] = [UInt8](repeating: 0, count: Self.chunkSize)
    while true {
      let count: Int = read(descriptor, &chunk, chunk.count)
      if count >= 0 { return Array(chunk[..<count]) }
      // Treat a read error on standard input, for example from a terminal that has hung up, as the
      // end of the file.
      if descriptor == STDIN_FILENO, errno != EINTR { return [] }
      guard errno == EINTR else {
        throw FileError("\(name): cannot be read completely: \(lastSystemError)")
      }
    }
  }
}

extension FileError {
  static func tooLong(_ path: String, expected: String) -> FileError {
    let megabytes: Int = TextLimits.maxFileSize / 1_000_000
    return FileError(
      "\(path): the file is too long; expected \(expected) of at most \(megabytes) MB")
  }
}

extension DecodedText {
  /// Decodes the bytes of a file; `path` is used in the error message.
  init(_ bytes: [UInt8], of path: String) throws(FileError) {
    do throws(TextProblem) { try self.init(bytes) } catch { throw FileError("\(path): \(error)") }
  }
}
