internal import Language

/// A question that begins or ends with the size of its cluster, as in "7 replicas, R5 crashes".
package struct SizedQuestion: Sendable {
  package let replicaCount: Int
  /// The question without the size.
  package let text: String

  private static let introductions: [[String]] = [
    "with", "in", "among", "there are", "we have", "the cluster has",
  ].map { $0.split(separator: " ").map(String.init) }
  private static let nouns: Set<String> = [
    "replica", "replicas", "node", "nodes", "server", "servers",
  ]
  private static let punctuation: Set<String> = [",", ":"]

  package init?(_ question: String) {
    let spaced = question.replacing(", ", with: " , ").replacing(": ", with: " : ")
    let words = spaced.split(separator: " ").map(String.init)
    for index in words.indices.dropFirst() {
      let before = Array(words[..<index])
      let after = Array(words[index...])
      guard let parts = Self.sizeFirst(before, after) ?? Self.sizeLast(before, after) else {
        continue
      }
      replicaCount = parts.count
      text = parts.rest.joined(separator: " ").replacing(" ,", with: ",")
      return
    }
    return nil
  }

  /// Without a word that ends the clause, "with 2 replicas down" would give a size.
  private static func sizeFirst(_ before: [String], _ after: [String]) -> (
    count: Int, rest: [String]
  )? {
    guard let size = size(in: before) else { return nil }
    let hasJoiner = size.isIntroduced && ["and", "where"].contains(after[0])
    guard punctuation.contains(after[0]) || hasJoiner else { return nil }
    let rest = after.dropFirst().drop { $0 == "and" }
    return rest.isEmpty ? nil : (size.count, Array(rest))
  }

  private static func sizeLast(_ before: [String], _ after: [String]) -> (
    count: Int, rest: [String]
  )? {
    let followsComma = punctuation.contains(after[0])
    guard let size = size(in: Array(after.dropFirst(followsComma ? 1 : 0))),
      followsComma || size.isIntroduced
    else { return nil }
    return (size.count, before.last == "and" ? before.dropLast() : before)
  }

  /// Reads words such as "n=7", "with seven replicas" and "in a 7-node cluster".
  private static func size(in phrase: [String]) -> (count: Int, isIntroduced: Bool)? {
    guard phrase.count <= 7 else { return nil }
    let words = phrase.joined(separator: " ").lowercased().replacing("=", with: " = ")
      .split { $0 == " " || $0 == "-" }.map(String.init)
    let introduction = introductions.first { words.starts(with: $0) } ?? []
    let rest = words.dropFirst(introduction.count).filter { $0 != "a" }
    let others = rest.filter { count(in: $0) == nil }
    let isFixedPhrase = others == ["n", "="] || others == ["cluster", "of"]
    let keywords = others.filter { $0 != "cluster" && $0 != "of" }
    let countsReplicas = keywords.count == 1 && nouns.contains(keywords[0])
    // In "replica 7", the number names a replica.
    let namesReplica = nouns.contains(rest.first ?? "")
    guard isFixedPhrase || countsReplicas, !namesReplica, rest.count == others.count + 1,
      let count = rest.compactMap(count(in:)).first
    else { return nil }
    return (count, !introduction.isEmpty || others.first == "n")
  }

  /// A word for fewer than four is left to the fault, as in "two replicas, R1 and R2, crash".
  private static func count(in word: String) -> Int? {
    QuestionText.numbers.dropFirst(4).firstIndex(of: word) ?? Int(word)
  }
}
