internal import Teaching

/// The submissions in one folder, grouped by student according to the folder's layout.
struct Download {
  let layout: DownloadLayout
  private(set) var students: [Student] = []
  /// Notes on the entries whose names do not fit the layout.
  private(set) var warnings: [String] = []
  /// Why the grouping may be wrong and what to do, one line each.
  private(set) var ambiguities: [String] = []

  /// Groups entries by `chosenLayout` or, if that is nil, by the layout that fits most of them.
  init(_ entries: [SubmittedFile], layout chosenLayout: DownloadLayout?, for exercise: Exercise) {
    layout = chosenLayout ?? Self.likeliestLayout(of: entries)
    let uploads: [Upload?] = layout.uploads(entries)
    let isCertain: Bool = chosenLayout != nil || uploads.contains { $0?.isDistinctive == true }
    group(entries, uploads, isCertain: isCertain, for: exercise)
    checkOrderOfAttempts()
    if !isCertain { checkForMergedStudents(uploads, for: exercise) }
    if chosenLayout == nil {
      checkForOtherLayout(among: zip(entries, uploads).filter { $1 == nil }.map(\.0))
    } else if layout != .plain, uploads.allSatisfy({ $0 == nil }) {
      ambiguities.append(
        "\(entries[0].path): no name here fits --layout \(layout.rawValue); check the folder, or leave the option out"
      )
    }
  }

  /// Returns the layout that fits the most names, if it fits at least half of them.
  static func likeliestLayout(of entries: [SubmittedFile]) -> DownloadLayout {
    DownloadLayout.allCases.map { (layout: $0, count: $0.uploads(entries).count { $0 != nil }) }
      .filter { 2 * $0.count >= max(entries.count, 1) }.max { $0.count < $1.count }?.layout
      ?? .plain
  }

  private mutating func group(
    _ entries: [SubmittedFile], _ uploads: [Upload?], isCertain: Bool, for exercise: Exercise
  ) {
    var indices: [String: Int] = [:]
    for (entry, upload) in zip(entries, uploads) {
      if let upload, let index = indices[upload.student] {
        students[index].add(entry, upload)
        continue
      }
      let student: Student = Student(upload?.student ?? entry.stem, at: entry, upload)
      if let upload {
        indices[upload.student] = students.count
      } else if layout != .plain {
        let reason: String = "its name does not fit the \(layout.title) layout"
        guard !isCertain || !student.filesWithCommands(for: exercise).isEmpty else {
          warnings.append("\(entry.path): not graded, because it has no commands and \(reason)")
          continue
        }
        warnings.append("\(entry.path): counted as a separate student, because \(reason)")
      }
      students.append(student)
    }
  }

  /// Finds the files that a guessed layout gives to one student, but that could be from several.
  private mutating func checkForMergedStudents(_ uploads: [Upload?], for exercise: Exercise) {
    // If all names start with the same word, as in `hw_2_1001_kim`, that word may not be a student.
    let hasOnePrefix: Bool = Set(uploads.compactMap { $0?.student.prefix { $0 != "_" } }).count == 1
    for student in students where student.files.count > 1 {
      let files: [Student.File] =
        hasOnePrefix ? student.files : Self.possibleAnswers(of: student, for: exercise)
      guard files.count > 1 else { continue }
      let ifSeveral: String =
        student.submittedFileOrFolder.kind == .folder
        ? "grade that folder by itself" : "add --layout plain"
      ambiguities.append(
        "\(files[0].entry.path) and \(files[1].entry.path) could be from one student or two; "
          + "if one, add --layout \(layout.rawValue); if two, \(ifSeveral)")
    }
  }

  /// Returns the files that have commands, and those that could be another student's unreadable
  /// answer, such as `ravi.pdf` beside `kim.txt`.
  private static func possibleAnswers(of student: Student, for exercise: Exercise) -> [Student.File]
  {
    var files: [Student.File] = student.filesWithCommands(for: exercise)
    for file in student.files {
      guard let stem = file.upload?.originalStem,
        !files.contains(where: { $0.upload?.originalStem == stem }),
        SubmittedFile.attachmentWords.isDisjoint(
          with: stem.split { !$0.isLetter }.map(String.init)),
        stem != "readme"
      else { continue }
      files.append(file)
    }
    return files
  }

  private mutating func checkForOtherLayout(among entries: [SubmittedFile]) {
    for other in DownloadLayout.allCases where other != layout {
      guard let index = other.uploads(entries).firstIndex(where: { $0?.isDistinctive == true })
      else { continue }
      ambiguities.append(
        "\(entries[index].path) fits the \(other.title) layout, but other files fit the \(layout.title) layout; "
          + "put each download in its own folder, or add --layout \(other.rawValue) or --layout \(layout.rawValue)"
      )
    }
  }

  private mutating func checkOrderOfAttempts() {
    for student in students where student.files.contains(where: { $0.upload?.attempt?.time == [] })
    {
      let dates: Set<String> = Set(student.files.compactMap { $0.upload?.attempt?.text })
      guard dates.count > 1 else { continue }
      ambiguities.append(
        "\(student.name): cannot tell which attempt is the latest (\(dates.sorted().joined(separator: "; "))); "
          + "remove the attempts that should not count")
    }
  }
}
