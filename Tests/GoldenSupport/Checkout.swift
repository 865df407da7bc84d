private import Foundation

/// Gives access to the files of the repository checkout that these tests were built from.
public enum Checkout {
  /// The absolute path of the checkout's root directory.
  public static let root: String = {
    var folder = URL(fileURLWithPath: #filePath)
    for _ in 0..<3 { folder.deleteLastPathComponent() }
    return folder.path
  }()

  /// Returns the absolute path for a path relative to the root.
  public static func path(_ relativePath: String) -> String { "\(root)/\(relativePath)" }

  /// Returns the sorted names in a folder, given its path relative to the root.
  public static func fileNames(in folder: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: path(folder)).sorted()
  }

  /// Returns the contents of a file, given its path relative to the root.
  public static func text(of relativePath: String) throws -> String {
    try String(contentsOfFile: path(relativePath), encoding: .utf8)
  }
}
