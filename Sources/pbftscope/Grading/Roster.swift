internal import Language
internal import Teaching

/// The students whose submissions are in the files and folders passed to the `grade` command.
struct Roster {
  private(set) var students: [Student] = []
  /// Warnings about skipped or oddly named files, one line each.
  private(set) var warnings: [String] = []
  /// Why the files cannot be assigned to students with confidence, one line each.
  private(set) var ambiguities: [String] = []
  private var studentCounts: [DownloadLayout: Int] = [:]
  private let exercise: Exercise
  /// The files to skip when listing a folder of submissions: the exercise itself and the grader's
  /// output.
  private let ignoredFiles: Set<FileIdentity>

  init(
    _ arguments: [String], ignoring ignoredPaths: [String], layout: DownloadLayout?,
    for exercise: Exercise
  ) throws {
    ignoredFiles = Set(ignoredPaths.compactMap(FileIdentity.init(of:)))
    self.exercise = exercise
    var seenPaths: Set<[UInt8]> = []
    let entries: [SubmittedFile] = removingNonSubmissions(
      try entries(namedBy: arguments).filter { seenPaths.insert($0.pathBytes).inserted })
    if entries.count == 1, entries[0].fileExtension == "zip" {
      warnings.append("\(entries[0].path): if this is a download, unpack it and grade its folder")
    }
    for entry in entries where !entry.hasUTF8Name {
      warnings.append("\(entry.path): this is a name that is not UTF-8; it is shown as Latin-1")
    }
    var entriesByFolder: [[UInt8]: [SubmittedFile]] = Dictionary(
      grouping: entries, by: \.parentPathBytes)
    for entry in entries {
      guard let siblings = entriesByFolder.removeValue(forKey: entry.parentPathBytes) else {
        continue
      }
      let download: Download = Download(siblings, layout: layout, for: exercise)
      students += download.students
      warnings += download.warnings
      ambiguities += download.ambiguities
      studentCounts[download.layout, default: 0] += download.students.count
    }
    // Keep the order of the arguments, even if they alternate between folders.
    let positions: [[UInt8]: Int] = Dictionary(
      uniqueKeysWithValues: zip(entries.map(\.pathBytes), 0...))
    students.sort {
      positions[$0.submittedFileOrFolder.pathBytes, default: 0]
        < positions[$1.submittedFileOrFolder.pathBytes, default: 0]
    }
    disambiguateNames { $0.name = $0.submittedFileOrFolder.name }
    disambiguateNames { $0.name = $0.submittedFileOrFolder.path }
  }

  /// Whether the names of an LMS download show that the files are those of several students.
  var hasSeveralNamedStudents: Bool { studentCounts.contains { $0.key != .plain && $0.value > 1 } }

  /// One line for each layout, such as `Canvas layout: 31 students`.
  var summaryLines: [String] {
    DownloadLayout.allCases.compactMap { layout in
      studentCounts[layout].map { "\(layout.title) layout: \(pluralised($0, "student"))" }
    }
  }

  /// Returns the arguments, with each folder of a whole class replaced by its contents.
  private mutating func entries(namedBy arguments: [String]) throws -> [SubmittedFile] {
    let files: [SubmittedFile] = try arguments.flatMap { argument in
      let matches: [SubmittedFile] = SubmittedFile.files(namedBy: argument)
      guard !matches.isEmpty else {
        throw fail("\(argument): there is no such file; expected a submission, or a folder of them")
      }
      return matches
    }
    if areFoldersOfStudents(files.filter { $0.kind == .folder }) { return files }
    return try files.flatMap { file -> [SubmittedFile] in
      guard file.kind == .folder, Download.likeliestLayout(of: [file]) == .plain else {
        return [file]
      }
      if let contents = submissionEntries(of: file), !contents.isEmpty || files.count == 1 {
        return contents
      }
      guard files.count > 1 else {
        throw fail("\(file.path): this folder cannot be read; check its permissions")
      }
      return [file]
    }
  }

  /// Returns whether several folders are students, as in `class/*`, rather than groups of students.
  ///
  /// They are if most hold at most one answer. If none has several files, each file is a student.
  private func areFoldersOfStudents(_ folders: [SubmittedFile]) -> Bool {
    guard folders.count > 1, !folders.contains(where: Self.isLMSDownload) else { return false }
    let students: [Student] = folders.map { Student($0.name, at: $0) }
    return students.contains { $0.files.count { !$0.isAuxiliary } > 1 }
      && 2 * students.count { $0.filesWithCommands(for: exercise).count <= 1 } > students.count
  }

  private static func isLMSDownload(_ folder: SubmittedFile) -> Bool {
    let contents: [SubmittedFile] = (folder.contents ?? []).filter {
      !$0.isHiddenOrSystemFile && !$0.isAuxiliaryFile
    }
    return Download.likeliestLayout(of: [folder]) == .plain
      && Download.likeliestLayout(of: contents) != .plain
  }

  /// Lists the possible submissions in a folder; nil if the folder cannot be read.
  ///
  /// If the folder merely wraps one subfolder that holds an LMS download, that subfolder is
  /// listed instead.
  private mutating func submissionEntries(of folder: SubmittedFile) -> [SubmittedFile]? {
    guard let allEntries = folder.contents else { return nil }
    var contents: [SubmittedFile] = []
    for entry in allEntries {
      if entry.isHiddenOrSystemFile {
        skip(entry, "it is a hidden or system file")
      } else if entry.identity.map(ignoredFiles.contains) == true {
        skip(entry, "it is the exercise or the output")
      } else {
        contents.append(entry)
      }
    }
    let candidates: [SubmittedFile] = contents.filter { !$0.isNonPlainText }
    guard candidates.count == 1, let subfolder = candidates.first, subfolder.kind == .folder,
      Self.isLMSDownload(subfolder)
    else { return contents }
    for entry in contents where entry.isNonPlainText { skip(entry, "it is beside the download") }
    return submissionEntries(of: subfolder)
  }

  private mutating func removingNonSubmissions(_ entries: [SubmittedFile]) -> [SubmittedFile] {
    func folderAndStem(_ entry: SubmittedFile) -> [UInt8] {
      entry.parentPathBytes + [0] + entry.stem.utf8
    }
    func isNonSubmission(_ entry: SubmittedFile) -> Bool {
      entry.isAuxiliaryFile || entry.isHiddenOrSystemFile
    }
    let submissions: [SubmittedFile] = entries.filter {
      [.file, .folder].contains($0.kind) && !isNonSubmission($0)
    }
    let foldersWithSubmissions: Set<[UInt8]> = Set(submissions.map(\.parentPathBytes))
    let gradablePathsWithoutExtension: Set<[UInt8]> = Set(
      submissions.filter { !$0.isNonPlainText }.map(folderAndStem))
    let ownersOfAnswers: Set<[UInt8]> = gradablePathsWithoutExtension.union(
      submissions.compactMap { entry in
        entry.stem(without: ["answer", "solution"]).map { entry.parentPathBytes + [0] + $0.utf8 }
      })
    var keptEntries: [SubmittedFile] = []
    for entry in entries {
      if let reason = entry.reasonToSkip {
        skip(entry, reason)
      } else if isNonSubmission(entry), foldersWithSubmissions.contains(entry.parentPathBytes) {
        skip(entry, "it is not a submission")
      } else if entry.isNonPlainText, gradablePathsWithoutExtension.contains(folderAndStem(entry)) {
        skip(entry, "another file or folder of this name is graded")
      } else if let owner = entry.stem(without: SubmittedFile.attachmentWords),
        ownersOfAnswers.contains(entry.parentPathBytes + [0] + owner.utf8),
        Student(owner, at: entry).filesWithCommands(for: exercise).isEmpty
      {
        skip(entry, "it is an attachment of \(owner)")
      } else {
        keptEntries.append(entry)
      }
    }
    return keptEntries
  }

  /// Calls `qualify` to rename each student whose name is not unique.
  private mutating func disambiguateNames(_ qualify: (inout Student) -> Void) {
    var nameCounts: [String: Int] = [:]
    for student in students { nameCounts[student.name, default: 0] += 1 }
    for index in students.indices where nameCounts[students[index].name] != 1 {
      qualify(&students[index])
    }
  }

  private mutating func skip(_ entry: SubmittedFile, _ reason: String) {
    warnings.append("\(entry.path): not graded, because \(reason)")
  }

  /// Treats all files as the work of one student.
  mutating func mergeIntoOneStudent() {
    guard var first = students.first else { return }
    for other in students.dropFirst() { first.add(filesOf: other) }
    students = [first]
    (ambiguities, studentCounts) = ([], [:])
  }
}

extension SubmittedFile {
  /// The reason why this entry is never opened; nil for a regular file or a folder.
  var reasonToSkip: String? {
    switch kind {
    case .file, .folder: nil
    case .link: "it is a link, which could lead to another student's work"
    case .other: "it is not an ordinary file"
    }
  }
}
