package import Cells
package import PBFT

/// The kinds of text on screen, such as header or alert, to which a theme assigns colours.
extension Role {
  /// Dimmed text of secondary importance.
  package static let muted = Role(1)
  package static let header = Role(2)
  /// The colour of an urgent warning in the header.
  package static let alert = Role(3)
  package static let frame = Role(4)
  /// The colour of the focused element's border.
  package static let focus = Role(5)
  package static let prePrepare = Role(6)
  package static let prepare = Role(7)
  package static let commit = Role(8)
  package static let viewChange = Role(9)
  package static let fault = Role(10)
  /// The colour of client requests and replies.
  package static let client = Role(11)
  /// The colour of timer bars and of maintenance messages, such as CHECKPOINT, FETCH and NEW-KEY.
  package static let maintenanceMessage = Role(12)
  /// The colour of a success, such as an executed request, an accepted result or a met condition.
  package static let success = Role(13)
  /// The colour that marks the primary or leader.
  package static let leader = Role(14)
  /// The colour of a caption, such as the one at the start of a row.
  package static let label = Role(15)
  /// The colour of a keyboard shortcut.
  package static let key = Role(16)
  /// The colour of a lesson's text.
  package static let lesson = Role(17)
  /// Text that needs attention, such as the program's response to a key press or a command.
  package static let notice = Role(18)
  /// The first of four colours that are assigned in turn to the requests labelled A, B, C, ….
  package static let requestA = Role(19)
  package static let requestB = Role(20)
  package static let requestC = Role(21)
  package static let requestD = Role(22)
  /// The bright fills of log cells in progress, in the colours of their phases.
  package static let prePreparedCell: Role = Role(23)
  package static let preparedCell: Role = Role(24)
  package static let committedCell: Role = Role(25)
  /// The calm fill of an executed entry.
  package static let executedCell: Role = Role(26)
  /// An unused slot between the watermarks.
  package static let freeCell: Role = Role(27)
  /// A slot whose entry is missing, incomplete or rolled back.
  package static let missingCell: Role = Role(28)
  /// An entry of a NEW-VIEW.
  package static let newViewCell: Role = Role(29)
  /// The selection or a lesson's pointer on a bright cell, always used with reverse video.
  ///
  /// Where a bright cell is itself drawn in reverse video, this role cancels that.
  package static let brightCellMarker: Role = Role(30)

  /// Creates the colour role for a request.
  ///
  /// Requests are labelled A, B, C, … on screen, and `index` is 0 for A, 1 for B and so on. A nil
  /// index gives `plain`.
  package init(request index: Int?) {
    self = index.map { [.requestA, .requestB, .requestC, .requestD][$0 % 4] } ?? .plain
  }

  /// Selects the theme colour for a kind of message.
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
      self = .maintenanceMessage
    }
  }
}

extension Style {
  static let muted = Style(.muted)
  static let label = Style(.label)
  static let fault = Style(.fault, .bold)
  static let success = Style(.success)
}
