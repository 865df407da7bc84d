import Testing

@Suite struct `A certificate that repeats a signer` {
  private func viewChange(_ settings: String = "") throws -> HeadlessProgram {
    var program = try HeadlessProgram(world: "K=2 " + settings)
    _ = program.enter(
      "request bob get x", "request bob get x", "run 2s", "misbehave R1 by-hand", "end-view")
    return program
  }

  @Test(arguments: [
    ("P 3", "PREPARE is repeated in the certificate for seq 3"),
    ("C R1", "R1's CHECKPOINT is repeated in the checkpoint proof"),
  ])
  func `a VIEW-CHANGE is rejected, unless signatures are counted instead of signers`(
    entry: String, reason: String
  ) throws {
    var program = try viewChange()
    _ = program.enter("alter VIEW-CHANGE R1>R2 \(entry) repeat-signer")
    var unchecked = program
    let text = program.enter("deliver VIEW-CHANGE R1>R2")
    #expect(text.contains("R2 rejects") && text.contains(reason))
    #expect(
      unchecked.enter("rule one-vote off", "deliver VIEW-CHANGE R1>R2").contains("R2 receives"))
  }

  @Test(arguments: ["", "auth=macs"])
  func `a NEW-VIEW is rejected`(settings: String) throws {
    var program = try viewChange(settings)
    _ = program.enter("run until R1 view 1", "alter NEW-VIEW R1>R2 V R1 repeat-signer")
    #expect(program.enter("deliver NEW-VIEW R1>R2").contains("R2 rejects NEW-VIEW"))
    #expect(
      program.enter("alter NEW-VIEW R1>R3 O 3 repeat-signer").contains("no signers to repeat"))
  }

  @Test func `with MACs, P has no signers`() throws {
    var program = try viewChange("auth=macs")
    #expect(
      program.enter("alter VIEW-CHANGE R1>R2 P 3 repeat-signer").contains("no signers to repeat"))
  }
}
