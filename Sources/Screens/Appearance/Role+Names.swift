package import Cells
package import PBFT

/// What a cell can mean on the pages.
extension Role {
  /// What is there but says nothing new.
  package static let quiet = Role(1)
  package static let header = Role(2)
  /// Something in the header that must not be missed.
  package static let alarm = Role(3)
  package static let frame = Role(4)
  /// The frame of what has the focus.
  package static let focus = Role(5)
  package static let prePrepare = Role(6)
  package static let prepare = Role(7)
  package static let commit = Role(8)
  package static let viewChange = Role(9)
  package static let fault = Role(10)
  /// Requests and replies.
  package static let client = Role(11)
  /// Checkpoints, and what helps others to catch up.
  package static let upkeep = Role(12)
  /// Executed, accepted, fulfilled.
  package static let done = Role(13)
  /// The replica that leads.
  package static let leader = Role(14)
  /// The small words that name a line.
  package static let label = Role(15)
  /// A key that can be pressed.
  package static let key = Role(16)
  /// What a lesson says.
  package static let lesson = Role(17)
  /// What the program answers to a key or a command.
  package static let notice = Role(18)
  /// Requests, in the order of their letters; the fifth looks like the first.
  package static let digestA = Role(19)
  package static let digestB = Role(20)
  package static let digestC = Role(21)
  package static let digestD = Role(22)

  /// The colour of a request, by the place of its letter; plain if it has none.
  package init(request index: Int?) {
    self = index.map { [.digestA, .digestB, .digestC, .digestD][$0 % 4] } ?? .plain
  }

  /// The colour of a kind of message.
  package init(_ kind: Message.Kind) {
    switch kind {
    case .request, .reply, .read: self = .client
    case .prePrepare, .accept: self = .prePrepare
    case .prepare, .prepareOk, .accepted: self = .prepare
    case .commit: self = .commit
    case .viewChange, .newView, .epoch, .startViewChange, .doViewChange, .startView, .promise,
      .nack, .viewChangeAck:
      self = .viewChange
    case .checkpoint, .status, .fetch, .data, .getState, .newState, .recovery, .recoveryResponse,
      .catchUp, .learn, .newKey, .decided:
      self = .upkeep
    }
  }
}

extension Style {
  static let quiet = Style(.quiet)
  static let label = Style(.label)
  static let fault = Style(.fault, .bold)
  static let done = Style(.done)
}
