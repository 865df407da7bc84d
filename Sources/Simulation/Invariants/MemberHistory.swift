internal import PBFT

/// Who decides on which number, worked out from the changes that correct replicas have executed (added here).
struct MemberHistory: Equatable, Sendable {
  /// The founders first.
  private(set) var epochs: [Membership]
  /// The step in which the first correct replica began each epoch after that of the founders.
  private(set) var beginnings: [Int] = []

  init(_ settings: Settings) { epochs = [settings.founders] }

  func members(at n: SequenceNumber) -> Membership {
    epochs.count == 1 ? epochs[0] : epochs.last { n > $0.since } ?? epochs[0]
  }

  func members(of view: View) -> Membership { epochs[min(view.epoch, epochs.count - 1)] }

  /// A correct replica has begun an epoch that nobody had begun before.
  mutating func began(at step: Int) { beginnings.append(step) }

  /// Who decided at a step, as far as epochs had begun by then.
  func members(atStep step: Int) -> Membership {
    epochs[min(beginnings.count { $0 <= step }, epochs.count - 1)]
  }

  /// A replica has executed a change: the first one tells what becomes of it everywhere.
  mutating func executed(_ request: Request, at n: SequenceNumber, under settings: Settings) {
    guard case .members(let change) = request.operation, let last = epochs.last,
      request.client.isAdministrator, change.epoch == last.epoch,
      last.since < n || last.epoch == 0
    else { return }
    let staying = last.leaders.filter { !change.leaving.contains($0) }
    guard staying.count + change.leaving.count == last.leaders.count,
      !change.joining.contains(where: last.contains)
    else { return }
    let (members, interval) = (staying + change.joining, settings.checkpointInterval)
    guard members.count >= 4 || settings.rulesOff.contains(.leastMembers), !members.isEmpty else {
      return
    }
    epochs.append(
      Membership(
        epoch: last.epoch + 1,
        since: SequenceNumber((n.number + interval - 1) / interval * interval),
        leading: members))
  }
}
