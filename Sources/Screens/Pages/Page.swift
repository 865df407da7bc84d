/// Every page, in the order of the page bar.
///
/// A new one is a folder beside this file, and a line here.
private let entries: [any PageEntry.Type] = [
  ClusterEntry.self,
  NetworkEntry.self,
  DiagramEntry.self,
  LadderEntry.self,
  QuorumsEntry.self,
  ViewChangeEntry.self,
  MessageEntry.self,
  RulesEntry.self,
  TimelineEntry.self,
  BesideEntry.self,
  StartEntry.self,
]

/// A page of the laboratory: all about it is read from its entry.
package struct Page: Sendable, CaseIterable {
  package static let allCases: [Page] = entries.map(Page.init)

  let entry: any PageEntry.Type

  init(_ entry: any PageEntry.Type) { self.entry = entry }

  /// The name in the page bar; its first letter is the key.
  package var title: String { entry.title }

  /// The key that shows it.
  package var letter: Character { title.first ?? "?" }
}

extension Page: Hashable {
  package static func == (one: Page, other: Page) -> Bool { one.entry == other.entry }

  package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(entry)) }
}

/// The names of pages in words that are typed: on the command line, in the linear mode, in the name of a file.
extension Page: CustomStringConvertible {
  /// `view-change`.
  package var word: String { title.lowercased().replacing(" ", with: "-") }

  package var description: String { word }

  /// The page that is called so, or that this begins; nil where there is none or more than one.
  package init?(word: String) {
    let word = word.lowercased()
    let pages = Page.allCases.filter { $0.word.hasPrefix(word) }
    guard !word.isEmpty, let page = pages.first(where: { $0.word == word }) ?? pages.first,
      page.word == word || pages.count == 1
    else { return nil }
    self = page
  }

  /// The names of the pages, for a message about a wrong one.
  package static var words: String { allCases.map(\.word).joined(separator: ", ") }
}
