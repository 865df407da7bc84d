import Foundation
import Testing
import TmuxSupport

@Suite struct `Files on an awkward file system` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func names(in folder: String = "") throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: "\(scratch.path)/\(folder)").sorted()
  }

  @Test func `two dots after a symbolic link mean what they mean in the shell`() throws {
    try scratch.createFiles(["far/away/": "", "input": "save \"link/../q.pbft\"\n"])
    try FileManager.default.createSymbolicLink(
      atPath: "\(scratch.path)/link", withDestinationPath: "far/away")
    _ = try scratch.run("--plain < input")
    #expect(try names(in: "far") == ["away", "q.pbft"] && names() == ["far", "input", "link"])
  }

  @Test func `a recording keeps the user's line breaks, and no other control character`() throws {
    let words = #""A\u{1b}[2J\nB""#
    try scratch.createFiles(["a.pbft": "title \(words)\nrequest alice get x\nnote \(words)\nstep\n"]
    )
    let lines = try scratch.run("export a.pbft --format cast").output.split(separator: "\n")
    let texts = lines.filter { $0.contains("\"title\"") || $0.contains(#/^\[[\d.]+, ?"m"/#) }
    #expect(texts.count == 2)
    for text in texts { #expect(text.contains(#"A?[2J\nB"#)) }
  }

  @Test func `on macOS, a file is flushed through the drive's cache`() throws {
    let sources = try RepositoryFiles.swiftFiles(in: "Sources/pbftscope").map(RepositoryFiles.text)
    let flushing = sources.filter { $0.contains("fsync(") || $0.contains("fdatasync(") }
    #expect(flushing.count == 1 && flushing[0].contains("F_FULLFSYNC) != -1 || fsync("))
  }

  #if os(Linux)
    /// Runs the program with a function of the C library that always fails.
    private func run(_ arguments: String, failing function: String, with code: String) throws
      -> String
    {
      let tools = try ScratchDirectory()
      let source = try tools.file(
        "#include <errno.h>\nint \(function)() { errno = \(code); return -1; }\n", "fail.c")
      return try Program.shell(
        "clang -w -shared -fPIC \(source) -o \(tools.path)/fail.so && cd \(scratch.path) && "
          + "XDG_STATE_HOME=$PWD LD_PRELOAD=\(tools.path)/fail.so '\(Program.path)' \(arguments)"
      ).output
    }

    @Test(.enabled(if: HostSystem.hasCommand("clang"), "needs clang"))
    func `without locks, a session has one journal`() throws {
      try scratch.createFiles(["input": "crash R1\nstep\nnote \"Mine\"\n"])
      let output = try run("--plain < input", failing: "flock", with: "ENOLCK")
      let journals = try names(in: "pbftscope").filter { $0.hasSuffix(".pbft") }
      try #require(journals.count == 1, "\(output)")
      #expect(try scratch.text(of: "pbftscope/\(journals[0])").contains("Mine"))
    }

    @Test(.enabled(if: HostSystem.hasCommand("clang"), "needs clang"))
    func `if renaming fails, the name keeps the old contents`() throws {
      try scratch.createFiles(["t.jsonl": "mine"])
      let output = try run("run 1 --trace t.jsonl", failing: "rename", with: "EIO")
      #expect(output.contains("Input/output error"))
      #expect(try !names().contains("t.jsonl.~1~") && scratch.text(of: "t.jsonl") == "mine")
    }

    @Test(.enabled(if: HostSystem.hasCommand("clang"), "needs clang"))
    func `without hard links, the old file is copied`() throws {
      try scratch.createFiles(["t.jsonl": "mine"])
      _ = try run("run 1 --trace t.jsonl", failing: "link", with: "EPERM")
      #expect(
        try scratch.text(of: "t.jsonl.~1~") == "mine" && scratch.text(of: "t.jsonl") != "mine")
    }
  #endif
}
