internal import Language
internal import PBFT
internal import Platform
internal import Scenarios

extension LectureReader {
  /// Looks for a named part beside its lecture, and then among the built-in lessons.
  static let onDisk: LectureReader = onDisk(adding: nil)

  /// Returns a reader that also finds a file which is yet to be written.
  static func onDisk(adding newFile: File?) -> LectureReader {
    LectureReader { name, lecture throws(LectureError) in
      let paths: [String] = possiblePaths(of: name, in: lecture)
      let builtIn = BuiltInScenario(namedOrNumbered: FormerNames.currentDemo(for: name))
      for path in paths {
        if let newFile, newFile.source == .file(path: SessionFile.absolutePath(of: path)) {
          return newFile
        }
        guard sizeOfRegularFile(path) != nil else { continue }
        if builtIn != nil, ScenarioName.isSavedSession(path) { continue }
        do throws(FileError) {
          return File(at: relativePath(of: path), text: try readText(path).text)
        } catch { throw LectureError(error.message) }
      }
      guard let builtIn else { throw missingPartError(name, at: paths) }
      return File(
        path: builtIn.path, source: .builtIn(name: builtIn.qualifiedName), text: builtIn.text)
    }
  }

  private static func possiblePaths(of name: String, in lecture: File) -> [String] {
    guard case .file(let lecturePath) = lecture.source else { return [] }
    // A lecture that was written on Windows has backslashes between its folders.
    let names: [String] = [name, name.replacing("\\", with: "/")].uniqued()
    return names.flatMap { [$0, $0 + ".pbft"] }.map {
      isAbsolute($0) ? SessionFile.absolutePath(of: $0) : joinPath(folder(of: lecturePath), $0)
    }
  }

  private static func isAbsolute(_ name: String) -> Bool {
    name.hasPrefix("/") || name.hasPrefix("~/")
  }

  private static func missingPartError(_ name: String, at paths: [String]) -> LectureError {
    if paths.contains(where: { access($0, F_OK) == 0 }) {
      return LectureError("\(quoted(name)) is not a regular file; name a lesson or a lecture")
    }
    if isAbsolute(name) { return LectureError("there is no file \(quoted(name))") }
    return LectureError(
      "there is no lesson \(quoted(name)), and no such file beside the lecture; `pbftscope demos` lists the lessons"
    )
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

  /// Names the files beside the lecture that it plays instead of built-in lessons; nil if there are none.
  func remarkOnStandIns(at path: String) -> String? {
    let ownPath: String = SessionFile.absolutePath(of: path)
    let remarks: [String] = parts.map(\.path).uniqued().compactMap { partPath in
      let absolutePath: String = SessionFile.absolutePath(of: partPath)
      guard absolutePath != ownPath else { return nil }
      let name: Substring = absolutePath.trimmingPrefix(folder(of: ownPath) + "/")
      let stem: Substring =
        name.hasSuffix(scenarioExtension) ? name.dropLast(scenarioExtension.count) : name
      return BuiltInScenario(namedOrNumbered: String(stem))?.remark(onStandIn: partPath)
    }
    return remarks.isEmpty ? nil : remarks.joined(separator: "; ")
  }

  func printRemarkOnStandIns(at path: String) {
    StandardStreams.writeWarnings([remarkOnStandIns(at: path)].compactMap(\.self), about: path)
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
    lecture?.printRemarkOnStandIns(at: path)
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
