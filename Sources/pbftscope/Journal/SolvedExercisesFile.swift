internal import Language
internal import Platform
internal import Screens

/// The file that lists the user's solved exercises, one per line.
///
/// It is named `solved`, and is in the same folder as the autosave files.
struct SolvedExercisesFile {
  private let path: String
  /// The solved exercises that the file had when it was last read or written.
  private(set) var solvedExercises: SolvedExercises = SolvedExercises()
  /// The list that could not be saved, so that the error is not repeated.
  private var unsavedExercises: SolvedExercises?
  /// An error message if the file has an unknown format or version; otherwise nil.
  ///
  /// Such a file is never overwritten.
  private(set) var readError: String?

  private static let formatVersion = 1
  /// The maximum number of bytes that are read; a valid file is far shorter.
  private static let maxBytes = 100_000

  /// Reads the file; the list is empty if the file is missing or cannot be opened.
  init(in folder: StateFolder) {
    path = "\(folder.path)/solved"
    guard let bytes = readBytes(of: path, from: 0, count: Self.maxBytes) else { return }
    let lines: [String] = TextLines(String(decoding: bytes, as: UTF8.self)).filter { !$0.isEmpty }
    let headerWords = lines.first?.split(separator: " ") ?? []
    guard headerWords.count == 2, headerWords[0] == "solved", let version = Int(headerWords[1])
    else {
      readError =
        "\(path): this is not a list of solved exercises; move it away to start a new list"
      return
    }
    guard version == Self.formatVersion else {
      readError =
        "\(path): the file has version \(version), but this program reads version \(Self.formatVersion), so it is left unchanged"
      return
    }
    for line in lines.dropFirst() {
      let words = line.split(separator: " ")
      // Skip a damaged line, and keep the other entries.
      if words.count == 2, let commandCount = Int(words[1]), commandCount >= 0 {
        solvedExercises.recordSolution(String(words[0]), commands: commandCount)
      }
    }
  }

  /// Adds the changes in `solved` to the file, and what other instances have written to `solved`.
  ///
  /// Returns an error message on failure.
  mutating func merge(_ solved: inout SolvedExercises, in folder: StateFolder) -> String? {
    guard solved != solvedExercises, solved != unsavedExercises else { return nil }
    do throws(FileError) {
      try folder.create()
      // The file is replaced, so the lock is on its folder.
      let lock: Int32 = open(folder.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
      flock(lock, LOCK_EX)
      defer { close(lock) }
      var current: SolvedExercisesFile = SolvedExercisesFile(in: folder)
      if let readError = current.readError { throw FileError(readError) }
      current.solvedExercises.applyChanges(from: solvedExercises, to: solved)
      try current.write()
      self = current
      solved = solvedExercises
      return nil
    } catch {
      unsavedExercises = solved
      return "your solved exercises are not saved: \(error.message)"
    }
  }

  private func write() throws(FileError) {
    let lines: [String] = solvedExercises.fewestCommands.sorted { $0.key < $1.key }
      .map { "\($0.key) \($0.value)" }
    let file: OutputFile = try OutputFile(path)
    file.write((["solved \(Self.formatVersion)"] + lines).map { $0 + "\n" }.joined())
    _ = try file.finish(keepsOldFile: false)
  }
}
