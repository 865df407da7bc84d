/// The verbs whose third person singular follows no rule.
private let irregularSingulars: [String: String] = ["are": "is", "have": "has", "do": "does"]

extension String {
  /// The word with the ending that makes a noun plural and a verb singular: `steps`, `fetches`, `replies`.
  fileprivate var withEndingS: String {
    if hasSuffix("ch") || hasSuffix("sh") { return self + "es" }
    let endsInConsonantAndY: Bool = hasSuffix("y") && !"aeiou".contains(dropLast().last ?? "a")
    return endsInConsonantAndY ? dropLast() + "ies" : self + "s"
  }
}

/// Returns the form of a noun for `count` things, without the number: `step` or `steps`.
package func noun(_ singular: String, for count: Int) -> String {
  count == 1 ? singular : singular.withEndingS
}

/// Returns a number with a noun: `1 step`, `2 steps`.
package func pluralised(_ count: Int, _ singular: String) -> String {
  "\(count) \(noun(singular, for: count))"
}

/// Returns the form of a verb that agrees with `count` subjects: `sends` for one, or else `send`.
///
/// A phrase of several words needs its own `singular`.
package func agreeing(_ plural: String, or singular: String? = nil, with count: Int) -> String {
  count == 1 ? singular ?? irregularSingulars[plural] ?? plural.withEndingS : plural
}
