internal import Simulation
internal import Teaching

/// A student and the student's submitted files.
///
/// At most one file is graded.
struct Student: Sendable {
  struct File: Sendable {
    let entry: SubmittedFile
    /// The file's path as a single name: `anna/answer.pbft` becomes `anna-answer`.
    ///
    /// The result file is given this name. With `--seed-from file`, the name also determines the
    /// student's random seed.
    let flattenedPath: String
    let upload: Upload?

    /// Whether the file is a README or a receipt, which is graded only if it holds an answer.
    var isAuxiliary: Bool { entry.isAuxiliaryFile || upload?.isReceipt == true }
  }

  /// The file chosen for grading, with notes on the student's other files.
  struct ChosenSubmission: Sendable {
    let submission: Submission
    let submissionKind: Exercise.SubmissionKind
    let resultName: String
    /// The student's other text files, if the chosen one is not clearly an answer.
    var alternatives: [Submission] = []
    /// Notes that say which files are not graded, and why.
    let notes: [String]
  }

  var name: String
  /// The file or folder from which the student's name is taken.
  let submittedFileOrFolder: SubmittedFile
  private(set) var files: [File] = []
  private var notes: [String] = []
  /// The number of further files and folders that may be examined for this student.
  private var entriesLeft: Int = Student.maxEntries
  private var hasUnreadableFolder: Bool = false

  private static let maxEntries: Int = 100
  private static let maxAlternatives: Int = 10

  init(_ name: String, at submittedFileOrFolder: SubmittedFile, _ upload: Upload? = nil) {
    (self.name, self.submittedFileOrFolder) = (name, submittedFileOrFolder)
    add(submittedFileOrFolder, upload)
  }

  /// Adds a file, or the files in a folder and its subfolders.
  ///
  /// Within a folder, hidden and system files are skipped, and reading stops at the limit
  /// `maxEntries`.
  mutating func add(_ entry: SubmittedFile, _ upload: Upload?, in folders: [String] = []) {
    entriesLeft -= 1
    guard entry.kind == .folder else {
      return files.append(
        File(
          entry: entry, flattenedPath: (folders + [entry.stem]).joined(separator: "-"),
          upload: upload))
    }
    guard let contents = entry.contents else {
      hasUnreadableFolder = true
      return skip(entry, "this folder cannot be read")
    }
    // Add files before subfolders, so that a large subfolder cannot use up the entry limit before
    // the answer file is reached.
    for child in contents.filter({ $0.kind != .folder }) + contents.filter({ $0.kind == .folder }) {
      guard entriesLeft > 0 else {
        return notes.append("\(entry.path): only \(Self.maxEntries) files of a student are read")
      }
      if let reason = child.isHiddenOrSystemFile
        ? "it is a hidden or system file" : child.reasonToSkip
      {
        entriesLeft -= 1
        skip(child, reason)
      } else {
        add(child, upload, in: folders + (entry.isArgument ? [] : [entry.name]))
      }
    }
  }

  mutating func add(filesOf other: Student) {
    files += other.files
    notes += other.notes
  }

  private mutating func skip(_ entry: SubmittedFile, _ reason: String) {
    notes.append("\(entry.path): not graded, because \(reason)")
  }

  /// Returns the files that contain a command or a session of the exercise, apart from a README.
  func filesWithCommands(for exercise: Exercise) -> [File] {
    files.filter {
      !$0.entry.isAuxiliaryFile
        && exercise.submissionKind(of: Self.read($0, for: exercise)) >= .invalidAnswer
    }
  }

  /// The files of the latest attempt; a README or a receipt comes last.
  private var latestFiles: [File] {
    let latest: [Int]? = files.compactMap { $0.upload?.attempt?.time }.max {
      $0.lexicographicallyPrecedes($1)
    }
    return (files.filter { !$0.isAuxiliary } + files.filter(\.isAuxiliary)).filter {
      [nil, latest].contains($0.upload?.attempt?.time)
    }
  }

  /// Chooses the one file to grade: the first of the latest attempt that looks like an answer,
  /// whatever its points.
  func chooseSubmission(for exercise: Exercise) -> ChosenSubmission {
    var bestCandidate: (file: File, submission: Submission, kind: Exercise.SubmissionKind)?
    for file in latestFiles {
      let submission: Submission = Self.read(file, for: exercise)
      var submissionKind: Exercise.SubmissionKind = exercise.submissionKind(of: submission)
      // A README or a receipt that contains no answer must not be chosen over an unreadable attempt such as
      // `answer.docx`, so give it the lowest rank.
      if file.isAuxiliary, submissionKind != .answer { submissionKind = .unreadable }
      if bestCandidate.map({ submissionKind > $0.kind }) ?? true {
        bestCandidate = (file, submission, submissionKind)
      }
      if submissionKind == .answer { break }
    }
    // A web page is more often an attachment than an answer, so it is the last resort.
    if let kind = bestCandidate?.kind, kind < .invalidAnswer,
      let page = latestFiles.first(where: { !$0.isAuxiliary && $0.entry.isPageWithoutScript })
    {
      let submission: Submission = Self.readContent(of: page.entry, for: exercise)
      let pageKind: Exercise.SubmissionKind = exercise.submissionKind(of: submission)
      if pageKind > kind { bestCandidate = (page, submission, pageKind) }
    }
    guard let bestCandidate else {
      let problem: String =
        hasUnreadableFolder
        ? "the folder cannot be read; check its permissions" : "the folder has no file to grade"
      return ChosenSubmission(
        submission: Submission(submittedFileOrFolder.path, unreadable: problem),
        submissionKind: .unreadable,
        resultName: name, notes: notes)
    }
    let otherFiles: [File] = files.filter {
      $0.entry.pathBytes != bestCandidate.file.entry.pathBytes
    }
    // A valid answer replaces the earlier attempts.
    let rivals: [File] = bestCandidate.kind == .answer ? latestFiles : files
    let leastKind: Exercise.SubmissionKind = bestCandidate.kind == .answer ? .answer : .unrelated
    let alternatives: [Submission] =
      rivals.filter {
        !$0.entry.isAuxiliaryFile && $0.entry.pathBytes != bestCandidate.file.entry.pathBytes
      }
      .map { Self.read($0, for: exercise) }
      .filter { $0.isInOtherEncoding || exercise.submissionKind(of: $0) >= leastKind }
    let skippedFileNotes: [String] = otherFiles.filter { $0.upload?.isReceipt != true }.map {
      "\($0.entry.path): not graded, because \(bestCandidate.file.entry.path) is graded for this student"
    }
    return ChosenSubmission(
      submission: bestCandidate.submission, submissionKind: bestCandidate.kind,
      resultName: bestCandidate.file.flattenedPath,
      alternatives: Array(alternatives.suffix(Self.maxAlternatives)),
      notes: notes + skippedFileNotes)
  }

  private static func read(_ studentFile: File, for exercise: Exercise) -> Submission {
    let file: SubmittedFile = studentFile.entry
    // A receipt that cannot be read gets the same error as any other file.
    if studentFile.upload?.isReceipt == true,
      let receipt = try? file.read(atMost: Submission.maxFileBytes).text
    {
      let answer: Submission = Submission(
        file.path, parsing: BlackboardName.typedAnswer(inReceipt: receipt),
        in: exercise.history.world)
      return exercise.submissionKind(of: answer) >= .invalidAnswer
        || BlackboardName.hasTypedAnswer(inReceipt: receipt)
        ? answer
        : Submission(
          file.path, unreadable: "this is a receipt without commands; hand in a plain text file")
    }
    guard !file.isWebPage else {
      return Submission(file.path, unreadable: "this is a web page; hand in a plain text file")
    }
    return readContent(of: file, for: exercise)
  }

  private static func readContent(of file: SubmittedFile, for exercise: Exercise) -> Submission {
    do throws(FileError) {
      let content: FileText = try file.read(atMost: Submission.maxFileBytes)
      var submission: Submission = Submission(
        file.path, parsing: content.text, isHTML: file.isTypedAnswer || file.isWebPage,
        in: exercise.history.world)
      submission.isInOtherEncoding = content.hasInvalidBytes
      return submission
    } catch {
      if case .notUTF8(let line) = error.textProblem {
        return Submission(file.path, notInUTF8AtLine: line)
      }
      return Submission(file.path, unreadable: error.textProblem?.description ?? error.message)
    }
  }
}
