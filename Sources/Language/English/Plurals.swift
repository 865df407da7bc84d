/// A number with a noun that takes -s in the plural: `1 step`, `2 steps`.
package func pluralised(_ count: Int, _ noun: String) -> String {
  "\(count) \(noun)\(count == 1 ? "" : "s")"
}

/// Returns the form of a verb that agrees with `count` subjects: `sends` for one, or else `send`.
package func agreeing(_ plural: String, or singular: String? = nil, with count: Int) -> String {
  count == 1 ? singular ?? plural + "s" : plural
}
