internal import Language

/// Chooses a unique file name for each student's grading result within one folder.
struct ResultFileNamer {
  private let folder: String
  /// The name that each result should have, without `.json`.
  private let preferredNames: [String]
  private let reservedNames: Set<String>
  /// The files written so far, compared by device and inode because some file systems ignore case
  /// in names.
  private var writtenFiles: Set<FileIdentity> = []

  /// The maximum length of a name, which leaves room for a number and `.json` within the 255 bytes
  /// of a file name.
  private static let maxNameBytes: Int = 240

  /// Prepares a file name for each submission's result, such as `alice.json` for a submission named
  /// `alice`.
  ///
  /// If several submissions have the same name, each result file is named after its student
  /// instead.
  init(in folder: String, submissionNames: [String], students: [String]) {
    var submissionCountByName: [String: Int] = [:]
    for label in submissionNames { submissionCountByName[label, default: 0] += 1 }
    self.folder = folder
    preferredNames = zip(submissionNames, students).map {
      Self.sanitisedFileName(submissionCountByName[$0] == 1 ? $0 : $1)
    }
    reservedNames = Set(preferredNames.map { $0.lowercased() })
  }

  /// Calls `write` with a unique path for the result at `index`, adding a number if the name is
  /// already used.
  mutating func withUniquePath(forResultAt index: Int, _ write: (String) throws(FileError) -> Void)
    throws(FileError)
  {
    var (name, number): (String, Int) = (preferredNames[index], 1)
    while FileIdentity(of: path(name)).map(writtenFiles.contains) == true
      || (number > 1 && reservedNames.contains(name.lowercased()))
    {
      number += 1
      name = "\(preferredNames[index])-\(number)"
    }
    try write(path(name))
    if let identity = FileIdentity(of: path(name)) { writtenFiles.insert(identity) }
  }

  private func path(_ name: String) -> String { joinPath(folder, "\(name).json") }

  private static func sanitisedFileName(_ name: String) -> String {
    var result: String = ""
    for scalar in name.unicodeScalars.drop(while: { $0 == "/" || $0 == "." }) {
      let safeScalar: Unicode.Scalar = scalar == "/" ? "-" : scalar.canDisruptLayout ? "_" : scalar
      guard result.utf8.count + UTF8.width(safeScalar) <= maxNameBytes else { break }
      result.unicodeScalars.append(safeScalar)
    }
    return result.isEmpty ? "_" : result
  }
}
