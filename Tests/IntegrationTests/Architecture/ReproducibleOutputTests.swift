import Testing

@Suite struct `Reproducible output` {
  /// Runs the program in two separate processes, to reveal any dependence on the clock, random
  /// numbers or the order of hashed collections.
  @Test(arguments: [
    "run 4-equivocation --plain", "shot 2-primary-crash --tab view-change --format svg",
    "export 2-primary-crash --format html", "export 1-normal-case --format cast",
  ])
  func `running the same command twice gives byte-identical output`(_ arguments: String) throws {
    let (first, second) = (try Program.run(arguments), try Program.run(arguments))
    #expect(first.status == 0 && first.output.count > 1_000)
    #expect(first == second)
  }
}
