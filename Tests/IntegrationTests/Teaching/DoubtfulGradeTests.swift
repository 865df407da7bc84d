import Foundation
import Testing

@Suite struct `A grade that may be wrong is not final` {
  let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func grade(_ files: [String: String], _ options: String = "") throws -> String {
    try scratch.createFiles(files)
    return try scratch.run("grade exercises/2 class \(options)").output
  }

  @Test func `if a second file would earn more`() throws {
    let output = try grade(
      ["class/anna/draft.txt": "crash R0", "class/anna/final.txt": "heal"], "--layout plain")
    #expect(
      output.contains("also handed in class/anna/final.txt; recorded 0 points, but it could be 5"))
  }

  @Test func `if the file cannot be read, unless it is empty`() throws {
    let output = try grade(["class/anna.pdf": "%PDF-1.4\n", "class/ben.txt": "\n"])
    #expect(
      output.contains("could not be read") && output.contains("1 result is marked"), "\(output)")
  }

  @Test func `if the session has only the title of the exercise`() throws {
    let other = try RepositoryFiles.text(of: "demos/exercises/02-two-two-partition.pbft")
      .replacing("run 10s", with: "run 9s")
    try scratch.createFiles([
      "other.pbft": other, "input": "\ncrash R0\nsave class/a\n", "class/": "",
    ])
    _ = try scratch.run("other.pbft --plain < input")
    #expect(try grade([:]).contains("another setup or other goals"))
  }

  @Test func `the students of a download are not graded as one`() throws {
    let output = try grade(
      ["class/anna_1_11_a.txt": "heal", "class/ben_2_12_a.txt": "crash R0"],
      "--format gradescope -o r.json")
    #expect(output.contains("nothing was graded") && (try? scratch.text(of: "r.json")) == nil)
  }

  @Test func `an impossible command costs no points, as at the prompt`() throws {
    try scratch.createFiles([
      "e.pbft": "request alice get x\ntask \"t\"\ngoal R1 crashed\ngoal R2 crashed\n",
      "a.txt": "restart R0\ncrash R1\n",
    ])
    #expect(try scratch.run("grade e.pbft a.txt").output.hasPrefix("a.txt: 1 of 2 points"))
  }
}
