/// Translates the names of demos and topics that stored files of earlier releases contain.
///
/// It serves `topic`, `needs` and `part` lines, and the list of solved exercises. A name that the
/// user types is never translated.
package enum FormerNames {
  /// Replaces a former demo name with the current one, keeping any folder and file extension.
  ///
  /// Any other name or path is returned unchanged.
  package static func currentDemo(for path: String) -> String {
    let start: String.Index = path.lastIndex(of: "/").map(path.index(after:)) ?? path.startIndex
    let name: Substring = path[start...].prefix { $0 != "." }
    return demos[String(name)].map { "\(path[..<start])\($0)\(path[name.endIndex...])" } ?? path
  }

  /// The topic for each former keyword.
  static let topics: [String: CourseTopic] = [
    "intersection": .quorumIntersection,
    "messages": .messageCost,
    "prepares": .prepareQuorum,
    "tallies": .voteCounts,
    "conditions": .prePrepareChecks,
    "recomputing": .newViewChecks,
    "once-only": .exactlyOnce,
    "joining": .viewChangeTriggers,
    "dark": .backupIgnoredByPrimary,
    "others": .otherProtocols,
  ]

  /// The current name for each former name.
  private static let demos: [String: String] = [
    // Lessons
    "10-reading-o": "10-computing-set-o",
    "18-no-villain": "18-no-byzantine-replica",
    "19-amnesia": "19-lost-disk",
    "21-the-second-vote": "21-why-2f-prepares",
    "24-can-five-stand-two": "24-five-replicas-two-faults",
    "25-a-liar-and-a-crash": "25-byzantine-and-crash-faults",
    "26-four-become-five": "26-adding-a-replica",
    "27-the-primary-leaves": "27-removing-the-primary",
    "28-all-four-are-replaced": "28-replacing-all-replicas",
    "29-a-hundred-between-checkpoints": "29-checkpoint-interval-100",
    "30-alike": "30-leader-crash-compared",
    "31-alike-until-one-looks": "31-leader-change-compared",
    "32-one-lie": "32-byzantine-fault-compared",
    "33-no-lie-at-all": "33-vr-and-paxos-diverge",
    "34-in-the-words-of-the-document": "34-message-names-compared",
    // Exercises
    "01-not-everybody": "01-one-backup-down",
    "02-two-and-two": "02-two-two-partition",
    "03-who-is-first": "03-reorder-requests",
    "04-what-alice-believes": "04-wrong-result",
    "05-nobody-complains": "05-silent-primary",
    "06-leave-a-good-primary": "06-replace-correct-primary",
    "07-up-to-four": "07-raise-low-watermark",
    "08-the-same-requests": "08-execute-out-of-order",
    "09-one-of-two": "09-choose-a-restart",
    "10-alone": "10-prepare-at-one-replica",
    "12-patient-backups": "12-early-view-change",
    "13-the-last-request": "13-missed-last-request",
    "14-five-seconds": "14-delay-a-request",
    "15-prepared-is-enough": "15-no-commit-phase",
    "17-a-number-for-nobody": "17-force-a-null-request",
    "19-no-number-left": "19-stuck-at-high-watermark",
    "20-a-state-without-requests": "20-state-transfer",
    "21-the-next-primary": "21-unchecked-new-view",
    "22-each-in-its-own-view": "22-different-views",
    "23-back-after-a-crash": "23-lost-certificates",
    "24-an-old-proof": "24-old-certificate",
    "25-never-late-enough": "25-slow-primary",
    "26-one-link-too-few": "26-cut-one-link",
  ]
}
