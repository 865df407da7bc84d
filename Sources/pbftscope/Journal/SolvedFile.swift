internal import Language
internal import Platform
internal import Screens

/// Which exercises have been solved, in a file beside the journals: `solved`, a line for each.
struct SolvedFile {
  private let path: String
  /// What is in the file.
  private var known: SolvedExercises
  /// Why it is left as it is: a later version may know more.
  private(set) var problem: String?

  private static let version = 1
  /// A longer file is none of ours.
  private static let longest = 100_000

  /// Reads the file; that there is none is no problem.
  init(in folder: StateFolder) {
    path = "\(folder.path)/solved"
    known = SolvedExercises()
    guard let bytes = readPiece(of: path, from: 0, count: Self.longest) else { return }
    let lines: [String] = TextLines((try? DecodedText(bytes).text) ?? "").filter { !$0.isEmpty }
    let head = lines.first?.split(separator: " ") ?? []
    guard head.count == 2, head[0] == "solved", let version = Int(head[1]) else {
      problem =
        "\(path): this is not a list of solved exercises; move it away to start a new list"
      return
    }
    guard version == Self.version else {
      problem =
        "\(path): the file has version \(version), but this program reads version \(Self.version), so it is left unchanged"
      return
    }
    for line in lines.dropFirst() {
      let words = line.split(separator: " ")
      // A line that was torn takes nothing from the others.
      if words.count == 2, let count = Int(words[1]), count >= 0 {
        known.note(String(words[0]), commands: count)
      }
    }
  }

  var solved: SolvedExercises { known }

  /// Writes down what has been solved since; returns why it cannot be.
  mutating func keep(_ solved: SolvedExercises, in folder: StateFolder) -> String? {
    guard solved != known else { return nil }
    known = solved
    if let problem { return "your solved exercises are not saved: \(problem)" }
    let lines = solved.fewest.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
    do throws(FileError) {
      try folder.make()
      let file = try OutputFile(path)
      file.write((["solved \(Self.version)"] + lines).map { $0 + "\n" }.joined())
      try file.finish()
      return nil
    } catch {
      return "your solved exercises are not saved: \(error.line)"
    }
  }
}
