internal import Language
internal import Platform
internal import Scenarios

extension LectureReader {
  /// Looks for a named part beside its lecture, and then among the built-in lessons.
  static let onDisk: LectureReader = LectureReader { name, lecture throws(LectureError) in
    if case .file(let lecturePath) = lecture.source, !name.hasPrefix("/") {
      let paths: [String] = [name, name + ".pbft"].map { joinPath(folder(of: lecturePath), $0) }
      if let path = paths.first(where: isRegularFile) {
        do throws(FileError) {
          return File(at: relativePath(of: path), text: try readText(path).text)
        } catch { throw LectureError(error.message) }
      }
    }
    guard let builtIn = BuiltInScenario(named: name) ?? BuiltInScenario(numbered: name) else {
      throw LectureError(
        "there is no lesson \(quoted(name)), and no such file beside the lecture; `pbftscope demos` lists the lessons"
      )
    }
    return File(
      path: builtIn.path, source: .builtIn(name: builtIn.qualifiedName), text: builtIn.text)
  }

  private static func isRegularFile(_ path: String) -> Bool {
    var status: stat = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
  }

  private static func relativePath(of path: String) -> String {
    String(path.trimmingPrefix(SessionFile.absolutePath(of: ".") + "/"))
  }
}

extension LectureReader.File {
  /// An unchanged copy of a built-in lesson counts as that lesson.
  init(at path: String, text: String) {
    let builtIn: BuiltInScenario? = BuiltInScenario(named: defaultExportTitle(of: path))
    if let builtIn, builtIn.text == text {
      self.init(path: path, source: .builtIn(name: builtIn.qualifiedName), text: text)
    } else {
      self.init(path: path, source: .file(path: SessionFile.absolutePath(of: path)), text: text)
    }
  }
}

extension Lecture {
  /// Reads the lecture that a file holds; nil if it holds something else.
  init?(_ text: String, at path: String) throws(FileError) {
    guard LectureFile.isLecture(text) else { return nil }
    do throws(LectureError) {
      self = try LectureReader.onDisk.read(LectureReader.File(at: path, text: text))
    } catch { throw FileError(error.description) }
  }
}

/// A file that a subcommand plays part by part.
enum PlayableFile {
  case scenario(Lecture.Part)
  case lecture(Lecture)

  /// Reads the file; an error ends the program with exit code 2.
  init(_ path: String) throws {
    let text: String = try readTextOrExit(path)
    let lecture: Lecture?
    do throws(FileError) { lecture = try Lecture(text, at: path) } catch {
      throw fail(error.message)
    }
    self =
      try lecture.map(Self.lecture)
      ?? .scenario(Lecture.Part(parseScenario(text, of: path), path: path))
  }

  var parts: [Lecture.Part] {
    switch self {
    case .scenario(let part): [part]
    case .lecture(let lecture): lecture.parts
    }
  }
}
