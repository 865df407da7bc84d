/// The students whose submissions are in the files and folders passed to the `grade` command.
struct Roster {
  private(set) var students: [Student] = []
  /// Warnings about skipped or oddly named files, one line each.
  private(set) var warnings: [String] = []
  /// The files to skip when listing a folder of submissions: the exercise itself and the grader's
  /// output.
  private let ignoredFiles: Set<FileIdentity>

  init(_ arguments: [String], ignoring ignoredPaths: [String]) throws {
    ignoredFiles = Set(ignoredPaths.compactMap(FileIdentity.init(of:)))
    var entries: [SubmittedFile] = []
    var folderArguments: Set<[UInt8]> = []
    for argument in arguments {
      let matches: [SubmittedFile] = SubmittedFile.files(namedBy: argument)
      guard !matches.isEmpty else {
        throw fail("\(argument): there is no such file; expected a submission, or a folder of them")
      }
      for file in matches {
        if file.kind != .folder {
          entries.append(file)
        } else if file.moodleStudent != nil {
          entries.append(file)
          folderArguments.insert(file.pathBytes)
        } else if let contents = submissionEntries(of: file),
          !contents.isEmpty || arguments.count == 1
        {
          entries += contents
        } else if arguments.count > 1 {
          entries.append(file)
        } else {
          throw fail("\(argument): this folder cannot be read; check its permissions")
        }
      }
    }
    var seenPaths: Set<[UInt8]> = []
    groupByStudent(
      removingNonSubmissions(entries.filter { seenPaths.insert($0.pathBytes).inserted }),
      folderArguments)
    disambiguateNames { $0.name = $0.submittedFileOrFolder.name }
    disambiguateNames { $0.name = $0.submittedFileOrFolder.path }
  }

  /// Lists the possible submissions in a folder; nil if the folder cannot be read.
  ///
  /// If the folder merely wraps one subfolder that holds a Canvas or Moodle download, that
  /// subfolder is listed instead.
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
      subfolder.moodleStudent == nil,
      subfolder.contents?.contains(where: { $0.moodleStudent != nil || $0.canvasLMSUpload != nil })
        == true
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
    var keptEntries: [SubmittedFile] = []
    for entry in entries {
      if let reason = entry.reasonToSkip {
        skip(entry, reason)
      } else if isNonSubmission(entry), foldersWithSubmissions.contains(entry.parentPathBytes) {
        skip(entry, "it is not a submission")
      } else if entry.isNonPlainText, gradablePathsWithoutExtension.contains(folderAndStem(entry)) {
        skip(entry, "another file or folder of this name is graded")
      } else {
        keptEntries.append(entry)
      }
    }
    return keptEntries
  }

  /// Groups the submitted files and folders by student.
  ///
  /// Entries in one folder are grouped together if their Canvas or Moodle file names identify the
  /// same person. Every other entry counts as a separate student.
  private mutating func groupByStudent(_ entries: [SubmittedFile], _ folderArguments: Set<[UInt8]>)
  {
    // The course platform Canvas puts a student name and an upload number in each file name.
    // Ordinary names can match by accident: `week_10_2024_anna` and `week_10_2024_bob` both look
    // like upload 2024 by a student named "week". So do not trust the pattern for files that appear
    // to be the same upload.
    var uploadCounts: [[String]: Int] = [:]
    for case let upload? in entries.map(\.canvasLMSUpload) {
      uploadCounts[[upload.student, String(upload.number)], default: 0] += 1
    }
    var studentIndices: [[UInt8]: Int] = [:]
    for entry in entries {
      if !entry.hasUTF8Name {
        warnings.append("\(entry.path): this is a name that is not UTF-8; it is shown as Latin-1")
      }
      let moodleOrCanvasStudent: String? =
        entry.moodleStudent
        ?? entry.canvasLMSUpload.flatMap {
          uploadCounts[[$0.student, String($0.number)]] == 1 ? $0.student : nil
        }
      let key: [UInt8] =
        moodleOrCanvasStudent.map { entry.parentPathBytes + [0] + $0.utf8 } ?? entry.pathBytes
      let index: Int = studentIndices[key] ?? students.count
      if index == students.count {
        students.append(Student(moodleOrCanvasStudent ?? entry.stem, at: entry))
      }
      studentIndices[key] = index
      students[index].add(entry, namingFolder: !folderArguments.contains(entry.pathBytes))
    }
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
