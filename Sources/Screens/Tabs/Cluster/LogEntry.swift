internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// One line of a replica's event log, which shows a single event or several repeats of the same
/// event.
struct LogEntry {
  /// The ID of the message, if the entry describes one.
  var messageID: Int?
  let time: Instant
  var message: Message?
  var peer: Principal?
  /// The timer that fired; nil for a view-change timeout and for all other kinds of event.
  var timer: TimerName?
  var text: String = ""
  var abbreviatedTexts: [String] = []
  var style: Style = .plain
  /// The result of checking a received message; nil for other events and for merged STATUS
  /// messages.
  var ruleResult: RuleResult?
  /// Whether the event happened at the replica's twin, a second instance with the same identity.
  var isFromDuplicateReplica: Bool = false
  /// Whether the event happened in the most recent simulation step.
  var isFromLatestStep: Bool = false
  /// The consecutive STATUS messages (retransmission requests) and responses that this entry
  /// summarises; nil for any other event.
  var collapsedStatusMessages: StatusGroup?
  /// The number of repeated events that the entry represents.
  var repeatCount: Int = 1

  /// The suffix for a repeated event, such as ` x5`.
  var countText: String { repeatCount > 1 ? " x\(repeatCount)" : "" }

  /// Returns whether both entries can be merged into one line.
  ///
  /// Two copies of a message may have been handled differently. They then stay on separate lines if
  /// either was rejected, or if `showsVerdicts` is true. Groups of STATUS messages always merge
  /// with each other.
  func canMerge(_ other: LogEntry, showsVerdicts: Bool) -> Bool {
    if collapsedStatusMessages != nil || other.collapsedStatusMessages != nil {
      return collapsedStatusMessages != nil && other.collapsedStatusMessages != nil
    }
    guard message != nil || timer != nil, timer == other.timer, peer == other.peer,
      isFromDuplicateReplica == other.isFromDuplicateReplica, message == other.message
    else { return false }
    guard let result = ruleResult, let otherResult = other.ruleResult else {
      return ruleResult == other.ruleResult
    }
    return result.rule == otherResult.rule && result.verdict == otherResult.verdict
      || !showsVerdicts && result.verdict != .refused && otherResult.verdict != .refused
  }

  /// Merges an earlier occurrence of the same event into this entry.
  mutating func merge(_ earlierEntry: LogEntry) {
    if let group = earlierEntry.collapsedStatusMessages {
      collapsedStatusMessages?.add(group)
      (messageID, ruleResult) = (nil, nil)
    } else {
      repeatCount += earlierEntry.repeatCount
      // Show how the replica handled the first copy of the message, not its later duplicates.
      ruleResult = earlierEntry.ruleResult
    }
  }
}

/// A log that shows repeated occurrences of an event as one line.
///
/// The events A B A B become two lines, `A x2` and `B x2`. Repeats are not merged across an event
/// that occurs only once, so A B A stays three lines.
struct LogWithCollapsedRepeats {
  /// The merged entries, newest first.
  private(set) var entries: [LogEntry] = []
  /// The number of entries at the start of `entries` that are final, meaning that no older event
  /// can be merged into them.
  private(set) var fullyMergedEntryCount: Int = 0

  /// Creates a log from the given events, merging repeated ones.
  ///
  /// - Parameters:
  ///   - events: The events, newest first.
  ///   - isComplete: Whether `events` reaches back to the start of the log.
  ///   - maxRepeatDistance: How many older events to search for another occurrence of an event.
  ///   - showsVerdicts: Whether the log shows if each message was accepted or rejected.
  init(_ events: [LogEntry], isComplete: Bool, maxRepeatDistance: Int, showsVerdicts: Bool) {
    for (index, event) in events.dropLast(isComplete ? 0 : maxRepeatDistance).enumerated() {
      func isRepeat(_ other: LogEntry) -> Bool {
        event.canMerge(other, showsVerdicts: showsVerdicts)
      }
      if let laterEntryIndex = entries[fullyMergedEntryCount...].firstIndex(where: isRepeat) {
        entries[laterEntryIndex].merge(event)
      } else {
        entries.append(event)
        if !events[(index + 1)...].prefix(maxRepeatDistance).contains(where: isRepeat) {
          fullyMergedEntryCount = entries.count
        }
      }
    }
  }
}
