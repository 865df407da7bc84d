internal import ArgumentParser

/// The way in which a folder of submissions names each student's files.
enum DownloadLayout: String, CaseIterable, ExpressibleByArgument {
  case moodle, blackboard, brightspace, canvas
  /// One file or one folder for each student.
  case plain

  var title: String {
    self == .plain ? rawValue : rawValue.prefix(1).uppercased() + rawValue.dropFirst()
  }

  /// Returns what the name of each entry says in this layout; nil for a name that does not fit it.
  func uploads(_ entries: [SubmittedFile]) -> [Upload?] {
    switch self {
    case .moodle: entries.map(Self.moodleUpload)
    case .blackboard: BlackboardName.uploads(entries)
    case .brightspace: entries.map { BrightspaceName.upload($0.name) }
    case .canvas: CanvasName.uploads(entries)
    case .plain: entries.map { _ in nil }
    }
  }

  /// Reads `NAME_ID_assignsubmission_…`, as built by Moodle's `mod/assign/classes/downloader.php`.
  private static func moodleUpload(_ entry: SubmittedFile) -> Upload? {
    entry.name.firstRange(of: "_assignsubmission_").map {
      Upload(student: String(entry.name[..<$0.lowerBound]))
    }
  }
}

/// What a learning management system (LMS) says about a file or folder through its name.
struct Upload {
  /// One of several submissions by the same student.
  struct Attempt: Hashable {
    /// The date as it is written in the name.
    let text: String
    /// The year, month, day and time; empty if the date cannot be read.
    let time: [Int]
  }

  /// The student or group, unique within the download.
  let student: String
  var attempt: Attempt?
  /// Whether the LMS wrote the file to record the submission.
  var isReceipt: Bool = false
  /// Whether the name has a part that a person would be unlikely to choose.
  var isDistinctive: Bool = true
  /// The file's name before the upload, in lower case and without its extension, if it is known.
  var originalStem: String?
}

extension StringProtocol {
  /// Whether the text consists of one or more ASCII digits.
  var isDigits: Bool { !isEmpty && utf8.allSatisfy { (0x30...0x39).contains($0) } }

  /// The parts between underscores, including empty ones.
  var underscoreFields: [String] {
    utf8.split(separator: UInt8(ascii: "_"), omittingEmptySubsequences: false).map {
      String(decoding: $0, as: UTF8.self)
    }
  }
}
