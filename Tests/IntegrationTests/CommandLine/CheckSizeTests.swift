import Testing

@Suite struct `Checking a lesson for a screen size` {
  private func check(_ lesson: String, _ options: String) throws -> (status: Int32, output: String)
  {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["a.pbft": "request alice get x\n\(lesson)\n"])
    return try scratch.run("check a.pbft \(options)")
  }

  @Test func `a stop of several pages gets a warning`() throws {
    let lesson = "stop \"\(String(repeating: "The primary proposes it. ", count: 9))\""
    #expect(try !check(lesson, "").output.contains("pages"))
    let (status, output) = try check(lesson, "--size 44x16")
    #expect(status == 0 && output.contains("takes 2 pages at 44x16"), "\(output)")
  }

  @Test(arguments: ["big", "10x5"])
  func `an invalid size is an error`(size: String) throws {
    let (status, output) = try check("stop \"Look.\"", "--size \(size)")
    #expect(status == 2 && output.contains("--size \(size): "), "\(output)")
  }
}
