internal import Evidence
internal import Simulation

/// The choices of picture, as a stored screen has them.
extension Display {
  static let allPictureFlags: Set<ShownScreen.Flag> = [
    .diagram, .tallLogs, .timeAxis, .values, .noValues, .details, .allStatus,
  ]

  var pictureFlags: Set<ShownScreen.Flag> {
    get {
      var flags: Set<ShownScreen.Flag> = []
      if let chosenPicture { flags.insert(chosenPicture == .diagram ? .diagram : .tallLogs) }
      if diagramAxis == .time { flags.insert(.timeAxis) }
      if let wantsValues { flags.insert(wantsValues ? .values : .noValues) }
      if showsDetails { flags.insert(.details) }
      if !collapsesStatusMessages { flags.insert(.allStatus) }
      return flags
    }
    set {
      chosenPicture =
        newValue.contains(.tallLogs) ? .tallLogs : newValue.contains(.diagram) ? .diagram : nil
      diagramAxis = newValue.contains(.timeAxis) ? .time : .phases
      wantsValues =
        newValue.isDisjoint(with: [.values, .noValues]) ? nil : newValue.contains(.values)
      showsDetails = newValue.contains(.details)
      collapsesStatusMessages = !newValue.contains(.allStatus)
    }
  }

  /// Returns the choices that belong to other tabs, and so must not tell two screens of this one apart.
  static func flags(withoutEffectOn tab: Tab) -> Set<ShownScreen.Flag> {
    switch tab {
    case .cluster, .compare: [.allStatus]
    case .diagram, .viewChange: [.diagram, .tallLogs, .allStatus]
    case .ladder: [.diagram, .tallLogs, .timeAxis]
    default: [.diagram, .tallLogs, .timeAxis, .allStatus]
    }
  }
}
