import Foundation
import Testing

@Suite struct `Files that are not UTF-8` {
  private let scratch: ScratchDirectory
  private static let exercise = "exercises/02-two-two-partition"
  private static let session = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nnote \"é\"\n"

  init() throws {
    scratch = try ScratchDirectory()
    try scratch.createFiles(["enter": "\n"])
  }

  private func write(_ bytes: some Sequence<UInt8>, to name: String) throws {
    let url = URL(fileURLWithPath: "\(scratch.path)/\(name)")
    try FileManager.default.createDirectory(
      at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(bytes).write(to: url)
  }

  private func latin1(_ text: String) -> [UInt8] { text.unicodeScalars.map { UInt8($0.value) } }

  private func utf16(_ text: String, isBigEndian: Bool = false) -> [UInt8] {
    text.utf16.flatMap { unit in
      let bytes = [UInt8(unit >> 8), UInt8(unit & 0xFF)]
      return isBigEndian ? bytes : bytes.reversed()
    }
  }

  @Test(arguments: [false, true])
  func `UTF-16 with a byte order mark is read like UTF-8`(isBigEndian: Bool) throws {
    let text = "title \"Größe 🙂\"\r\nrequest alice put x é\r\nstep 3\r\n"
    try write(text.utf8, to: "a.pbft")
    let expected = try scratch.run("run a.pbft --plain").output
    try write(utf16("\u{FEFF}" + text, isBigEndian: isBigEndian), to: "a.pbft")

    #expect(try scratch.run("run a.pbft --plain").output == expected && expected.contains("🙂"))
    try write(utf16("\u{FEFF}" + text, isBigEndian: isBigEndian), to: "a.svg")
    #expect(try scratch.run("export 1 -o a.svg").output.contains("this is a scenario"))
  }

  @Test(arguments: [
    "run a.pbft", "check a.pbft", "shot a.pbft", "export a.pbft -o a.html", "diff a.pbft a.pbft",
    "a.pbft --plain < enter", "run week.pbft",
  ])
  func `a scenario in another encoding is refused with the line and the remedy`(arguments: String)
    throws
  {
    try write(latin1("run 1s\n# Jürgen\n"), to: "a.pbft")
    try scratch.createFiles(["week.pbft": "part a.pbft\n"])
    let (status, output) = try scratch.run(arguments)

    #expect(status != 0, "\(output)")
    #expect(output.contains("a.pbft: line 2: the text is not in UTF-8; save the file as UTF-8"))
  }

  @Test func `UTF-16 is refused without a byte order mark, and in a pipe`() throws {
    try write(utf16("\r\nheal\r\n"), to: "bare.pbft")
    try write(utf16("\u{FEFF}heal\r\n"), to: "marked.pbft")
    for arguments in ["run bare.pbft", "--plain --no-journal < marked.pbft"] {
      let (status, output) = try scratch.run(arguments)
      #expect(status == 2 && output.contains("save it as plain text in UTF-8"), "\(output)")
    }
  }

  @Test func `plain mode skips a line that is not UTF-8, and says so`() throws {
    try write(latin1("note \"Größe\"\ncrash R1\n"), to: "typed")
    let output = try scratch.run("--plain --no-journal < typed").output

    #expect(output.contains("line 1 is skipped, because it is not in UTF-8"), "\(output)")
    #expect(output.contains("R1 crash") && !output.contains("Gr"), "\(output)")
  }

  @Test func `a settings file in another encoding is reported`() throws {
    try write(latin1("theme light\n# Jürgen\n"), to: "pbftscope/config")
    let output = try Program.shell(
      "XDG_CONFIG_HOME=\(scratch.path) '\(Program.path)' --plain --no-journal < /dev/null"
    ).output

    #expect(output.contains("config: line 2: the text is not in UTF-8; save"), "\(output)")
  }

  @Test(
    arguments: [
      ([0xFF, 0xFE, 0, 0, 0x68, 0, 0, 0], "UTF-32"), (Array("{\\rtf1 heal}".utf8), "RTF"),
      (Array("%PDF-1.7".utf8), "PDF"), ([0x50, 0x4B, 3, 4, 0], "zip"),
      ([1, 2, 0, 0, 7], "not a text"), ([0, 0, 0, 0xFE], "not a text"),
    ] as [([UInt8], String)])
  func `the error for a document, an archive or a binary file says what it is`(
    bytes: [UInt8], name: String
  ) throws {
    try write(bytes, to: "a.pbft")
    let (status, output) = try scratch.run("run a.pbft")

    #expect(status == 2 && output.contains(name), "\(output)")
  }

  @Test(arguments: [[0xC3], [0xE4, 0xB8], [0xC3, 0, 0, 0], [0xFF, 0xFE, 0x80]] as [[UInt8]])
  func `a session opens when its end is damaged`(damage: [UInt8]) throws {
    let bytes = Array((Self.session + "note \"Gr").utf8) + damage
    try write(bytes, to: "a.pbft")
    for arguments in ["run a.pbft", "a.pbft --plain < enter", "resume a.pbft --plain < enter"] {
      let (status, output) = try scratch.run(arguments)
      #expect(status == 0 && output.contains("line 5: ignored the last line"), "\(output)")
    }
    #expect(try Data(contentsOf: URL(fileURLWithPath: scratch.path + "/a.pbft")) == Data(bytes))
  }

  @Test func `a session that was saved again in another encoding is not misread`() throws {
    try write(latin1(Self.session + "crash R1\n"), to: "a.pbft")
    let (status, output) = try scratch.run("a.pbft --plain < enter")

    #expect(status == 2 && output.contains("line 4, column 7, step 1: these bytes are not UTF-8"))
    #expect(output.contains("--to-line 4"), "\(output)")
  }

  @Test func `a submission in another encoding is marked for review with that cause`() throws {
    try scratch.createFiles(["typed": "\nnote \"Größe\"\nheal\nrun 5s\nsave \"saved.pbft\"\n"])
    _ = try scratch.run("\(Self.exercise) --plain < typed")
    try write(latin1("# Jürgen\nheal\n"), to: "class/anna/answer.txt")
    try write(latin1(scratch.text(of: "saved.pbft")), to: "class/ben/answer.pbft")
    try write("step\n".utf8, to: "class/cleo/a.txt")
    try write(latin1("heal # Größe\n"), to: "class/cleo/b.txt")
    let output = try scratch.run("grade \(Self.exercise) class").output

    #expect(output.ranges(of: "the file is not in UTF-8").count == 2, "\(output)")
    #expect(output.contains("class/cleo/b.txt, which is not in UTF-8"), "\(output)")
    #expect(output.contains("3 results are marked"), "\(output)")
  }
}
