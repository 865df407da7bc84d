import Foundation
import Testing

/// Whoever gives a world or a replica one property more must say how it is compared.
@Suite struct `Nothing of a state is forgotten where it is compared` {
  /// What a fingerprint leaves out, by type.
  private let leftOut: [String: Set<String>] = [
    // The key is that of the name.
    "Replica": ["epochEnd"], "Client": ["signer"],
    // Worked out from the rest.
    "Settings": ["needs"], "Cluster": ["liarsTolerated"], "Slot": ["prepareTally", "commitTally"],
    // One vote after the other is combined, however they are kept.
    "VoteSet": ["content", "order", "senders"], "Log": ["ringSize"],
    "ActiveFault": ["reach"], "Links": ["states", "isSelective", "hasAdministrator"],
    // A digest stands for them.
    "ViewChange": ["view", "evidence", "replica"],
    "Digest": ["second", "third", "fourth"], "Request": ["content"], "Batch": ["clock"],
    // Another property says the same.
    "ReplicaID": ["number"], "ClientID": ["number"], "Twin": ["groups"], "Signature": ["word"],
    "Vote": ["verdict"], "Authenticator": ["halves"],
    // How the same things are kept.
    "EventQueue": ["heap", "lastTicket"],
  ]

  /// What two equal worlds may differ in.
  private let incomparable: Set<String> = ["pendingEffects", "voteDelay"]
  /// What a world's hash leaves out.
  private let unhashed: Set<String> = [
    "step", "pendingEffects", "sharedRunRecord", "hasTwins", "actsAsTwin", "voteDelay",
  ]

  /// What a situation leaves out, by type, and why.
  private let outsideOfSituations: [String: [String: String]] = [
    "Replica": [
      "tells": "only observers hear it",
      "lastExecutionView": "only how long it waits depends on it",
      "timeoutsInVain": "only how long it waits depends on it",
      "resendMark": "what counts is whether it has got further since",
      "lastToken": "a token only tells one timer from the next",
      "epochEnd": "it follows from the state", "clock": "a time",
    ],
    "Slot": [
      "batchIndex": "what counts is whether it holds the requests",
      "prepareTally": "it follows from the votes", "commitTally": "it follows from the votes",
    ],
    "Client": [
      "signer": "it is that of its name",
      "accepted": "it is past",
      "token": "a token only tells one timer from the next",
    ],
    "World": [
      "now": "a time", "skews": "what clocks show", "voteDelay": "a time, and 0 between steps",
      "step": "the way", "settings": "every replica has them", "randomStreams": "it is random",
      "lastMessageID": "a number of messages",
      "sharedRunRecord": "what it comes to is its verdicts",
      "actsAsTwin": "it is so only within a step", "pendingEffects": "it is empty between steps",
      "recentDeliveries": "only a person can have these delivered again",
      "records": "who watches changes nothing",
    ],
  ]

  @Test func `a fingerprint speaks of every stored property`() throws {
    let files = try ["Replication", "PBFT", "Simulation"].flatMap {
      try RepositoryFiles.swiftFiles(in: "Sources/\($0)")
    }
    let declared = try files.map { Declarations(of: try RepositoryFiles.text(of: $0)) }
    var seen = 0
    for file in files where file.contains("Fingerprint") || file.contains("EventQueue.swift") {
      for (type, body) in Self.fingerprints(in: try RepositoryFiles.text(of: file)) {
        let properties = declared.lazy.compactMap { $0.properties[type] }.first ?? []
        seen += properties.count
        for (property, _) in properties {
          let isLeftOut = leftOut[type]?.contains(property) == true
          #expect(
            Self.mentions(body, property) != isLeftOut,
            "the fingerprint of \(type) \(isLeftOut ? "holds" : "leaves out") \(property)")
        }
      }
    }
    #expect(seen > 150, "\(seen) properties")
  }

  @Test func `worlds are compared by every stored property`() throws {
    let world = Declarations(
      of: try RepositoryFiles.text(of: "Sources/Simulation/World/World.swift"))
    let properties = try #require(world.properties["World"]).map(\.name)
    #expect(properties.count > 20 && properties.contains("eventQueue"))
    let equality = try RepositoryFiles.text(of: "Sources/Simulation/World/World+Equality.swift")
    let text = try RepositoryFiles.text(of: "Sources/Simulation/World/World+Fingerprint.swift")
    let start = try #require(text.range(of: "func combine"))
    let fingerprint = String(text[start.upperBound...])
    for property in properties {
      #expect(
        equality.contains("other.\(property)") != incomparable.contains(property),
        "== of worlds and \(property)")
      #expect(
        Self.mentions(fingerprint, property) != unhashed.contains(property),
        "the hash of a world and \(property)")
    }
  }

  @Test func `a situation speaks of every stored property, or there is a reason why not`() throws {
    let files = [
      "PBFT/Replica/Replica", "PBFT/Log/Slot", "PBFT/Client/Client", "Simulation/World/World",
    ]
    for file in files {
      let type = String(file.split(separator: "/")[2])
      let properties = Declarations(of: try RepositoryFiles.text(of: "Sources/\(file).swift"))
        .properties[
          type]
      let home = file.hasPrefix("PBFT") ? "PBFT/Fingerprints/Replica+" : "Simulation/World/"
      let text = try RepositoryFiles.text(of: "Sources/\(home)SearchKey.swift")
      let start = try #require(text.range(of: "\nextension \(type) {"), "\(type)")
      let body = text[start.upperBound...].components(separatedBy: "\n}")[0]
        .replacing(#/ *\/\/.*/#, with: "")
      let leftOut = outsideOfSituations[type] ?? [:]
      #expect(try #require(properties).count >= 10, "\(type)")
      for (property, _) in properties ?? [] {
        #expect(
          Self.mentions(body, property) != (leftOut[property] != nil),
          "\(type).\(property): \(leftOut[property] ?? "no reason to leave it out")")
      }
    }
  }

  @Test func `the state of an epoch is hashed, and the design note covers all other fields`() throws
  {
    func fields(_ type: String, in folder: String) throws -> [String] {
      let text = try RepositoryFiles.text(of: "Sources/PBFT/\(folder)/\(type).swift")
      return try #require(Declarations(of: text).properties[type]).map(\.name)
    }
    let hash = try RepositoryFiles.text(of: "Sources/PBFT/Fingerprints/Replica+Fingerprint.swift")
    let situation = try RepositoryFiles.text(
      of: "Sources/PBFT/Fingerprints/Replica+SearchKey.swift")
    for field in try fields("EpochState", in: "Replica/Reconfiguration") {
      #expect(Self.mentions(hash, field), "\(field)")
      #expect(
        Self.mentions(situation, field) != (outsideOfSituations["Replica"]?[field] != nil),
        "\(field)")
    }
    let note = try ManualPage("Design-notes").text
    let tables = note.components(separatedBy: "| Field of")
    try #require(tables.count == 3)
    for (type, table) in zip(["Replica", "Client"], tables.dropFirst()) {
      for field in try fields(type, in: type) {
        #expect(table.contains("`\(field)`"), "say what an epoch change does to \(type).\(field)")
      }
    }
  }

  @Test func `what an adversary remembers is in its fingerprint`() throws {
    var seen: [String] = []
    for file in try RepositoryFiles.swiftFiles(in: "Sources/Simulation/Faults/Adversaries") {
      let text = try RepositoryFiles.text(of: file)
      let body = text.range(of: "func combineMemory(into").map { text[$0.upperBound...] } ?? ""
      let declared = Declarations(of: text)
      for match in text.matches(of: #/struct (\w+): Adversary \{/#) {
        let type = String(match.output.1)
        for (property, isVariable) in declared.properties[type] ?? [] where isVariable {
          seen.append(property)
          #expect(Self.mentions(String(body), property), "\(type) and \(property)")
        }
      }
    }
    #expect(
      seen.sorted() == [
        "accomplices", "departures", "gap", "given", "hasVoted", "hasVoted", "last", "proposals",
        "proposed", "told", "view",
      ])
  }

  // MARK: Reading

  private static func mentions(_ text: String, _ word: String) -> Bool {
    text.split { !$0.isLetter && !$0.isNumber }.contains(Substring(word))
  }

  /// Each type that can be combined into a fingerprint, and how.
  private static func fingerprints(in text: String) -> [(type: String, body: String)] {
    text.components(separatedBy: "\nextension ").dropFirst().compactMap { part in
      guard let name = part.split(separator: ":").first,
        part.split(separator: "\n").first?.contains("Fingerprintable {") == true
      else { return nil }
      return (String(name), part.components(separatedBy: "\n}")[0])
    }
  }
}

/// The stored properties of every struct that a file declares, by its whole name.
private struct Declarations {
  private(set) var properties: [String: [(name: String, isVariable: Bool)]] = [:]

  init(of text: String) {
    var types: [(name: String, indent: Int, isStruct: Bool)] = []
    for line in text.split(separator: "\n") {
      let indent = line.prefix { $0 == " " }.count
      let words = line.dropFirst(indent).split(separator: " ")
      if words.first?.hasPrefix("//") != false { continue }
      if words[0] == "}", types.last?.indent == indent { types.removeLast() }
      if let place = words.firstIndex(where: { ["struct", "enum", "class"].contains($0) }),
        words.last == "{", place + 1 < words.count
      {
        let name = words[place + 1].prefix { $0.isLetter || $0.isNumber }
        types.append((String(name), indent, words[place] == "struct"))
        continue
      }
      guard let type = types.last, type.isStruct, indent == type.indent + 2,
        !line.contains("{") || line.contains("{ didSet"), !words.contains("static"),
        let place = words.firstIndex(where: { $0 == "var" || $0 == "let" })
      else { continue }
      let name = words[place + 1].trimmingPrefix("`").prefix { $0.isLetter || $0.isNumber }
      properties[types.map(\.name).joined(separator: "."), default: []].append(
        (String(name), words[place] == "var"))
    }
  }
}
