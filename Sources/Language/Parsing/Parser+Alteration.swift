internal import PBFT
package import Simulation

extension Alteration {
  /// The changes that `alter` can make to a message.
  package static let table: CommandTable<Alteration> = CommandTable(entryRecords + messageRecords)
  /// The changes to one entry in the set C, P, V or O of a view-change message.
  fileprivate static let entryTable: CommandTable<Alteration> = CommandTable(
    entryRecords + [
      Record("repeat-signer", help: "fill the certificate with copies of one signed message") {
        .repeatedSigner
      }
    ])

  private typealias Record = CommandRecord<Alteration>

  private static let entryRecords: [Record] = [
    Record("view", .view, help: "change the view") { .view($0) },
    Record("n", .sequence, help: "change the sequence number") { .sequence($0) },
    Record(syntax: "digest DIGEST", help: "change the digest") { .digest(try $0.digestName()) },
    Record("sender", .replica, help: "change the claimed sender") { .sender($0) },
    Record("drop", help: "withhold the message") { .withheld },
  ]

  private static let messageRecords: [Record] = [
    Record("result", .result, help: "change the result in a REPLY") { .result($0) },
    Record("repeat", .time, help: "send a second copy after this delay") { .repeated(after: $0) },
    Record("stale", help: "replace the message with an earlier one") { .stale },
    Record(
      "corrupt", help: "corrupt some bytes",
      details: "This is a network fault, so it works on any message."
    ) { .corrupt },
    record(.c, "alter a CHECKPOINT in a VIEW-CHANGE: C R2 drop"),
    record(.p, "alter a prepared certificate in a VIEW-CHANGE: P 1 view 3"),
    record(.v, "alter a VIEW-CHANGE in a NEW-VIEW: V R2 drop"),
    record(.o, "alter a PRE-PREPARE in a NEW-VIEW: O 1 digest null"),
  ]

  private static func record(_ set: ViewChangeSet, _ help: String) -> Record {
    Record(
      syntax: "\(set.rawValue) \(set.isKeyedBySequence ? "SEQ" : "REPLICA") CHANGE", help: help,
      needs: .capability(.certificates)
    ) {
      .entry(
        set, try $0.entry(of: set), try $0.parse(entryTable, as: "an alteration of a set entry"))
    }
  }
}

extension Parser {
  /// Parses the arguments of `alter`, such as `#31 view 3`, `COMMIT R0>R1 v0 n1 drop` or `NEW-VIEW
  /// R1>R2 O 1 digest B`.
  mutating func alterCommand() throws(LanguageError) -> Command {
    let message: MessageReference = try messageReference(compactFiltersOnly: true)
    return try parseIfAnyClause(
      after: .alter(message, try parse(Alteration.table, as: "an alteration")))
  }

  /// Parses an entry of a view-change set: a sequence number for P and O, or a replica for C and V.
  mutating func entry(of set: ViewChangeSet) throws(LanguageError) -> ViewChangeSet.Entry {
    set.isKeyedBySequence ? .number(try read(.sequence)) : .replica(try replica())
  }
}
