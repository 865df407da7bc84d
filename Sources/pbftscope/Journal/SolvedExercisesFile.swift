internal import Language
internal import Platform
internal import Screens

/// The file that lists the user's solved exercises, one per line.
///
/// It is named `solved`, and is in the same folder as the autosave files.
struct SolvedExercisesFile {
  private let path: String
  /// The solved exercises that were last read from the file or passed to `save`.
  private var storedExercises: SolvedExercises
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
    storedExercises = SolvedExercises()
    guard let bytes = readBytes(of: path, from: 0, count: Self.maxBytes) else { return }
    let lines: [String] = TextLines((try? DecodedText(bytes).text) ?? "").filter { !$0.isEmpty }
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
        storedExercises.recordSolution(String(words[0]), commands: commandCount)
      }
    }
  }

  var solvedExercises: SolvedExercises { storedExercises }

  /// Saves the solved exercises if they have changed, and returns an error message on failure.
  mutating func save(_ solved: SolvedExercises, in folder: StateFolder) -> String? {
    guard solved != storedExercises else { return nil }
    storedExercises = solved
    if let readError { return "your solved exercises are not saved: \(readError)" }
    let lines = solved.fewestCommands.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
    do throws(FileError) {
      try folder.create()
      let file = try OutputFile(path)
      file.write((["solved \(Self.formatVersion)"] + lines).map { $0 + "\n" }.joined())
      try file.finish()
      return nil
    } catch {
      return "your solved exercises are not saved: \(error.message)"
    }
  }
}
