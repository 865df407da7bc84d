import Testing

/// Checks screen labels that appear next to a lesson's text and must agree with it.
@Suite struct `Labels in lessons` {
  @Test(arguments: [
    ("19-lost-disk --stop 8 --keys tab", "former primary R0"),
    ("19-lost-disk --stop 8 --size 140x30", "R2 ◆ faulty"),
    ("20-batches --stop 9", "4 requests shared 24 messages"),
    ("24-five-replicas-two-faults --stop 9", "needs 4 of 5 VIEW-CHANGEs"),
  ])
  func `lesson screens show the expected labels for roles, message counts and quorum sizes`(
    arguments: String, label: String
  ) throws {
    let screen = try Program.run("shot \(arguments)").output
    #expect(screen.contains(label), "\(screen)")
  }
}
