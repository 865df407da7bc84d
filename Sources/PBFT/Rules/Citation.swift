/// Where a rule or an invariant comes from: a section of a paper, or an addition of this project.
package enum Citation: Hashable, Sendable {
  /// A section of the PBFT paper (Castro and Liskov, OSDI '99).
  case osdi(String)
  /// A section of the PBFT paper's journal version (TOCS 2002).
  case tocs(String)
  /// Liskov and Cowling, *Viewstamped Replication Revisited*, 2012.
  case vrr(String)
  /// Lamport, *Paxos Made Simple*, 2001.
  case pms(String)
  case stableStorage, reconfiguration, addition

  /// The short form used in tables: `4.2`, `TOCS 4.5` or `extension`.
  package var shortText: String {
    switch self {
    case .osdi(let section): section
    case .tocs(let section): "TOCS \(section)"
    case .vrr(let section): "VRR \(section)"
    case .pms(let section): "PMS \(section)"
    case .stableStorage: "stable storage"
    case .reconfiguration: "membership"
    case .addition: "extension"
    }
  }

  /// The form used within a sentence: `section 4.2`.
  package var inlineText: String {
    switch self {
    case .osdi(let section): "section \(section)"
    case .tocs(let section): "2002 paper, section \(section)"
    default: shortText
    }
  }

  /// The long form, which names the paper unless it is the original PBFT paper.
  package var fullText: String {
    switch self {
    case .osdi: inlineText
    case .tocs(let section): "the journal version of the paper, TOCS 2002, section \(section)"
    case .vrr(let section): "Viewstamped Replication Revisited, section \(section)"
    case .pms(let section): "Paxos Made Simple, section \(section)"
    case .stableStorage, .reconfiguration, .addition: "\(shortText), not in the paper"
    }
  }
}
