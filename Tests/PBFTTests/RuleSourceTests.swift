import PBFT
import Testing

@Suite struct `Paper citations of the rules` {
  @Test func `each rule taken from the 2002 journal paper on PBFT cites the right section`() {
    let expectedSections: [Rule: String] = [
      .requestVouched: "TOCS 4.3", .ownCheckpoint: "TOCS 4.4", .checkpointVouched: "TOCS 4.4",
      .prePreparedSet: "TOCS 4.5", .claimsInWindow: "TOCS 4.5", .viewChangeAck: "TOCS 4.5",
      .checkpointChoice: "TOCS 4.5", .noConflict: "TOCS 4.5", .vouchedPrepared: "TOCS 4.5",
      .nullBelow: "TOCS 4.5", .preparedNullKept: "TOCS 4.5", .keyCurrent: "TOCS 5.2.2",
      .writeQuorum: "TOCS 6.1", .flowControl: "TOCS 6.1", .stateTransfer: "TOCS 6.2.2",
    ]
    var actualSections: [Rule: String] = [:]
    for rule in Rule.allCases where rule.section.hasPrefix("TOCS") {
      actualSections[rule] = rule.section
    }
    #expect(actualSections == expectedSections)
  }

  @Test func `a protocol rule with no published source is labelled "extension"`() {
    let rules: [Rule] = [.bodyHeld, .tentativeSameView, .readAfterRollBack, .duelBackOff]
    for rule in rules { #expect(rule.section == "extension", "\(rule.name)") }
  }

  @Test func `the retransmission rules cite section 6.1 of the 1999 paper`() {
    #expect(Rule.resend.section == "6.1")
    #expect(Rule.statusHelps.section == "6.1")
  }

  @Test func `the only paper that the Multi-Paxos rules cite is Paxos Made Simple`() {
    for rule in Rule.allCases where rule.applies(to: .paxos) {
      let source: String = rule.section(in: .paxos)
      #expect(source == "extension" || source.hasPrefix("PMS "), "\(rule.name)")
    }
  }
}
