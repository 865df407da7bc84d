package import PBFT
package import Simulation

/// What has become of one request by the end of an outcome.
package struct RequestCourse: Sendable {
  package let name: RequestName
  package let sendStep: Int
  package let sendTime: Instant
  /// Where it was executed, or else where it was last proposed; nil if it never was.
  package internal(set) var sequence: SequenceNumber?
  /// The batch that has it there.
  package internal(set) var digest: Digest?
  /// Nil if it is left waiting.
  package let answer: RequestTimes.Answer?
  /// The cluster's view at its result, or else at the end.
  package let view: View
  /// The views that start while it waits, because the one before has failed.
  let awaitedViews: [(view: View, event: TraceEvent)]
}

extension RunReport {
  /// The followed requests, in the order in which they were sent.
  var courses: [RequestCourse] {
    let all: [RequestCourse] =
      requests.answered.compactMap { course(of: $0.name, answer: $0) }
      + requests.waiting.compactMap { course(of: $0, answer: nil) }
    return all.sorted { $0.sendStep < $1.sendStep }
  }

  private func course(of name: RequestName, answer: RequestTimes.Answer?) -> RequestCourse? {
    guard let sending = requestLog.sendings[name] else { return nil }
    let end: Int = answer?.acceptance.step ?? .max
    let proposals: [RequestLog.Proposal] = requestLog.proposals[name] ?? []
    let executed: SequenceNumber? = progress.executed[name]
    let proposal: RequestLog.Proposal? =
      proposals.last { $0.sequence == executed } ?? proposals.last
    return RequestCourse(
      name: name, sendStep: sending.step, sendTime: sending.time,
      sequence: executed ?? proposal?.sequence, digest: proposal?.digest, answer: answer,
      view: progress.viewStarts.last { $0.event.step < end }?.view ?? progress.firstView,
      awaitedViews: progress.viewStartsAfterFailure.filter {
        (sending.step..<end).contains($0.event.step)
      })
  }

  /// Chooses the request that the user's fault or moment was about, or else the one that suffered most.
  func subject(of question: AskedQuestion?, isUnderTraffic: Bool) -> RequestCourse? {
    let all: [RequestCourse] = courses
    let client: ClientID? = requestLog.clientOfFault ?? question?.client
    if let own = all.filter({ $0.name.client == client }).worst { return own }
    // Under traffic, some request has always just moved, so only a moment from the menu is a choice.
    let isMomentChosen: Bool = !isUnderTraffic || question?.setUp.isEmpty == false
    guard let topic = requestLog.topic, isMomentChosen || !topic.isMoment else { return all.worst }
    return all.first { $0.name == topic.request } ?? all.worst
  }
}

extension [RequestCourse] {
  /// The first that is left waiting, or else the slowest.
  var worst: RequestCourse? {
    first { $0.answer == nil }
      ?? self.max {
        $0.answer?.cost.latency ?? .seconds(0) < $1.answer?.cost.latency ?? .seconds(0)
      }
  }
}
