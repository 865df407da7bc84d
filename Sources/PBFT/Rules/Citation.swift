/// Where a rule or an invariant comes from: a section of a paper, or an addition of this project.
package enum Citation: Hashable, Sendable {
  /// A section of the PBFT paper (Castro and Liskov, OSDI '99).
  case pbftPaper(String)
  /// A section of the PBFT paper's journal version (TOCS 2002).
  case pbftJournalPaper(String)
  /// Liskov and Cowling, *Viewstamped Replication Revisited*, 2012.
  case viewstampedPaper(String)
  /// Lamport, *Paxos Made Simple*, 2001.
  case paxosPaper(String)
  /// This project's additions to the papers; `addition` covers those that concern neither stable
  /// storage nor reconfiguration.
  case stableStorage, reconfiguration, addition

  /// The short form used in tables, such as `4.2`, `TOCS 4.5` or `extension`.
  package var shortText: String {
    switch self {
    case .pbftPaper(let section): section
    case .pbftJournalPaper(let section): "TOCS \(section)"
    case .viewstampedPaper(let section): "VRR \(section)"
    case .paxosPaper(let section): "PMS \(section)"
    case .stableStorage: "stable storage"
    case .reconfiguration: "membership"
    case .addition: "extension"
    }
  }

  /// The form used within a sentence: `section 4.2`.
  package var inlineText: String {
    switch self {
    case .pbftPaper(let section): "section \(section)"
    case .pbftJournalPaper(let section): "2002 paper, section \(section)"
    default: shortText
    }
  }

  /// The long form, such as `Paxos Made Simple, section 2.2`.
  ///
  /// For the original PBFT paper, only the section is given.
  package var fullText: String {
    switch self {
    case .pbftPaper: inlineText
    case .pbftJournalPaper(let section):
      "the journal version of the paper, TOCS 2002, section \(section)"
    case .viewstampedPaper(let section): "Viewstamped Replication Revisited, section \(section)"
    case .paxosPaper(let section): "Paxos Made Simple, section \(section)"
    case .stableStorage, .reconfiguration, .addition: "\(shortText), not in the paper"
    }
  }
}
