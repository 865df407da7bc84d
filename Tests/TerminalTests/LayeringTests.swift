import Foundation
import Testing
import TmuxSupport

/// Checks the layering of the C files in `CTerminal`, which `internal.h` lists from the lowest
/// layer to the highest.
@Suite struct LayeringTests {
  let folder = repositoryPath("Sources/CTerminal")

  func lines(of file: String) throws -> [Substring] {
    try String(contentsOfFile: "\(folder)/\(file)", encoding: .utf8).split(separator: "\n")
  }

  func identifiers(in text: Substring) -> [Substring] {
    text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
  }

  /// Returns the name of the non-static C function or variable that `line` defines, or nil if it
  /// defines none.
  func definedName(in line: Substring) -> Substring? {
    guard let first = line.first, first.isLetter || first == "_",
      !["static ", "typedef ", "enum "].contains(where: line.hasPrefix)
    else { return nil }
    return identifiers(in: line.prefix { !"([=;".contains($0) }).last
  }

  @Test func `no C source file depends on a file in a higher layer`() throws {
    let markPrefix = "// MARK: "
    let layers = try lines(of: "internal.h").filter { $0.hasPrefix(markPrefix) }
      .map { String($0.dropFirst(markPrefix.count)) }
    let files = try FileManager.default.contentsOfDirectory(atPath: folder)
    #expect(layers.sorted() == files.filter { $0.hasSuffix(".c") }.sorted())

    var firstFileUsingName: [Substring: String] = [:]
    for file in layers {
      let codeLines = try lines(of: file).map {
        $0[..<($0.firstRange(of: "//")?.lowerBound ?? $0.endIndex)]
      }
      let definedNames = codeLines.compactMap(definedName)
      #expect(!definedNames.isEmpty, "found no definitions in \(file)")
      for name in definedNames {
        if let lowerLayerFile = firstFileUsingName[name] {
          Issue.record("\(lowerLayerFile) uses \(name) of \(file)")
        }
      }
      firstFileUsingName.merge(codeLines.flatMap(identifiers).map { ($0, file) }) { first, _ in
        first
      }
    }
  }
}
