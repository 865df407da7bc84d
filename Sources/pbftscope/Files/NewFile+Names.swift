internal import Platform

/// Files that replace nothing, whatever there is.
extension OutputFile {
  /// Writes texts into files with the same name but for their endings, and returns the names: a number is added where
  /// one of them is taken.
  ///
  /// All are written, or none.
  static func create(
    _ name: String, in folder: String, _ texts: [(ending: String, text: String)]
  ) throws(FileError) -> [String] {
    let names = try freeNames(name, texts.map(\.ending), in: folder)
    do throws(FileError) {
      for (name, (_, text)) in zip(names, texts) {
        let file = try OutputFile("\(folder)/\(name)")
        file.write(text)
        try file.finish()
      }
      return names
    } catch {
      names.forEach { unlink("\(folder)/\($0)") }
      throw error
    }
  }

  /// Names that nothing has yet; empty files hold them.
  private static func freeNames(
    _ name: String, _ endings: [String], in folder: String
  ) throws(FileError) -> [String] {
    var number = 1
    while true {
      let names = endings.map { name + (number == 1 ? "" : "-\(number)") + $0 }
      let made = names.prefix { make("\(folder)/\($0)") }
      if made.count == names.count { return names }
      let problem = errno
      made.forEach { unlink("\(folder)/\($0)") }
      errno = problem
      guard problem == EEXIST else { throw refused(names[made.count]) }
      number += 1
    }
  }

  /// Makes an empty file where there is nothing.
  private static func make(_ path: String) -> Bool {
    let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
    if descriptor >= 0 { close(descriptor) }
    return descriptor >= 0
  }
}
