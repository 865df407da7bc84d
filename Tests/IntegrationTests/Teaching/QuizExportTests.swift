import Foundation
import Testing

@Suite struct `Exporting a quiz` {
  private let scratch: ScratchDirectory
  private let quizCommand: String

  init() throws {
    scratch = try ScratchDirectory()
    quizCommand = "quiz \(try scratch.file("request alice get x\n")) --kind tolerance"
  }

  @Test func `a quiz export warns on stderr if there are fewer distinct questions than requested`()
    throws
  {
    let result = try Program.run(
      "quiz --kind tolerance --count 40 --export gift > \(scratch.path)/bank.gift")
    #expect(result.status == 0)
    #expect(
      result.output
        == "pbftscope: --count 40: found only 13 distinct questions; for more, add kinds to --kind\n"
    )
    #expect(try scratch.text(of: "bank.gift").matches(of: #/\n::/#).count == 13)
  }

  @Test func `a quiz with 13 possible questions warns when 14 are requested, but not when 13 are`()
    throws
  {
    for outputOptions in [
      "< /dev/null", "--export html", "--export qti -o \(scratch.path)/bank.zip",
    ] {
      #expect(
        try Program.run("\(quizCommand) --count 14 \(outputOptions)").output.contains(
          "only 13 distinct"))
    }
    for seed in 1...4 {
      let result = try Program.run("\(quizCommand) --count 13 --seed \(seed) --export gift")
      #expect(!result.output.contains("only") && result.output.contains("::13 tolerance::"))
    }
  }

  @Test
  func `exporting a quiz as QTI writes the same files to a zip archive as to a folder`()
    throws
  {
    for name in ["bank.zip", "AGAIN.ZIP", "folder"] {
      let result = try Program.run(
        "\(quizCommand) --count 2 --export qti -o \(scratch.path)/\(name)")
      #expect(result.status == 0 && result.output.isEmpty, "\(result.output)")
    }
    let fileManager = FileManager.default
    let zip = try #require(fileManager.contents(atPath: "\(scratch.path)/bank.zip"))
    #expect(zip.starts(with: "PK\u{3}\u{4}".utf8))
    #expect(zip == fileManager.contents(atPath: "\(scratch.path)/AGAIN.ZIP"))
    let names = try fileManager.contentsOfDirectory(atPath: "\(scratch.path)/folder").sorted()
    #expect(names == ["imsmanifest.xml", "item-1.xml", "item-2.xml", "test.xml"])
    for name in names {
      // In the zip archive, each file's uncompressed contents directly follow its name.
      #expect(zip.range(of: Data((name + (try scratch.text(of: "folder/\(name)"))).utf8)) != nil)
    }
    #expect(
      try scratch.text(of: "folder/imsmanifest.xml")
        .contains("<metadata><schema>QTIv2.1 Package</schema>"))
  }
}
