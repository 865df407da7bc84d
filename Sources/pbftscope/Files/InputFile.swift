internal import Language
internal import Platform

/// A file or pipe that is read once, from its beginning to its end, as UTF-8.
///
/// A file that has a byte order mark for UTF-16 is converted first.
final class InputFile {
  /// The name of the file in error messages.
  let name: String
  /// False if the file was converted, in which case UTF-8 cannot be appended to it.
  private(set) var isStoredAsUTF8: Bool = true
  /// A phrase for error messages, such as `a scenario`.
  private let expected: String
  private let descriptor: Int32
  /// The file's size in bytes, or 0 for a pipe or standard input.
  private var size: Int = 0
  /// Bytes that have been read, and that `nextChunk()` has not returned yet.
  private var peekedBytes: [UInt8] = []
  private var readCount: Int = 0
  private var isAtEnd: Bool = false

  private static let chunkSize: Int = 1 << 16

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
    (name, self.expected, self.descriptor) = (path, expected, descriptor)
    guard status.st_mode & S_IFMT == S_IFREG else { return }
    size = Int(status.st_size)
    // A trace begins with `{`, and is left to be read in chunks because it can have any length. No
    // text begins with a zero byte, and Foundation traps on some short files that do.
    guard size <= TextLimits.maxFileSize, let firstByte = try peek(1).first,
      firstByte != UInt8(ascii: "{"), firstByte != 0
    else { return }
    var encoding: String.Encoding = .utf8
    // If this fails, the bytes stay as they are, so that their reader can name the faulty line.
    guard let text = try? String(contentsOfFile: path, usedEncoding: &encoding) else { return }
    (peekedBytes, isAtEnd, isStoredAsUTF8) = (Array(text.utf8), true, encoding == .utf8)
  }

  private init() { (name, expected, descriptor) = ("standard input", "text", STDIN_FILENO) }

  static func standardInput() -> InputFile { InputFile() }

  deinit { if descriptor != STDIN_FILENO { close(descriptor) } }

  /// Returns the next `count` bytes, or fewer at the end of the file, without consuming them.
  func peek(_ count: Int) throws(FileError) -> [UInt8] {
    while peekedBytes.count < count, !isAtEnd { peekedBytes += try readChunk() }
    return count < peekedBytes.count ? Array(peekedBytes[..<count]) : peekedBytes
  }

  /// Returns the whole file without consuming it; throws if it exceeds `TextLimits.maxFileSize`.
  func peekAllBytes() throws(FileError) -> [UInt8] {
    let limit: Int = TextLimits.maxFileSize
    guard size <= limit, case let bytes = try peek(limit + 1), bytes.count <= limit else {
      throw FileError.tooLong(name, expected: expected)
    }
    return bytes
  }

  /// Returns the next available bytes, or an empty array at the end of the file.
  func nextChunk() throws(FileError) -> [UInt8] {
    defer { peekedBytes = [] }
    return peekedBytes.isEmpty && !isAtEnd ? try readChunk() : peekedBytes
  }

  private func readChunk() throws(FileError) -> [UInt8] {
    var chunk: [UInt8] = [UInt8](repeating: 0, count: Self.chunkSize)
    var count: Int
    repeat {
      // On macOS, Foundation shares the position in a file such as `/dev/stdin`, so it must not move.
      count =
        size > 0
        ? pread(descriptor, &chunk, chunk.count, off_t(readCount))
        : read(descriptor, &chunk, chunk.count)
    } while count < 0 && errno == EINTR
    // Treat a read error on standard input, for example from a terminal that has hung up, as the
    // end of the file.
    guard count >= 0 || descriptor == STDIN_FILENO else {
      throw FileError("\(name): cannot be read completely: \(lastSystemError)")
    }
    let bytes: [UInt8] = Array(chunk[..<max(count, 0)])
    if readCount == 0, let problem = TextProblem(formatOf: bytes) {
      throw FileError(problem, in: name)
    }
    readCount += bytes.count
    isAtEnd = bytes.isEmpty
    return bytes
  }
}

extension FileError {
  static func tooLong(_ path: String, expected: String) -> FileError {
    let megabytes: Int = TextLimits.maxFileSize / 1_000_000
    return FileError(
      "\(path): the file is too long; expected \(expected) of at most \(megabytes) MB")
  }
}
