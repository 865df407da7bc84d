import Foundation

extension ScratchDirectory {
  /// Creates files and their folders; a name that ends with a slash is an empty folder.
  func createFiles(_ files: [String: String]) throws {
    for (name, text) in files {
      let path = "\(path)/\(name)"
      try FileManager.default.createDirectory(
        atPath: name.hasSuffix("/") ? path : (path as NSString).deletingLastPathComponent,
        withIntermediateDirectories: true)
      if !name.hasSuffix("/") { try Data(text.utf8).write(to: URL(fileURLWithPath: path)) }
    }
  }

  /// Runs the program in this directory; the output combines stdout and stderr.
  func run(_ arguments: String) throws -> (status: Int32, output: String) {
    try Program.shell("cd '\(path)' && '\(Program.path)' \(arguments)")
  }

  func jsonObject(in name: String) throws -> [String: Any] {
    try JSONSerialization.jsonObject(with: Data(text(of: name).utf8)) as? [String: Any] ?? [:]
  }
}
