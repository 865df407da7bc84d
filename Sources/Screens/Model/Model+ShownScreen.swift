internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
package import Simulation

/// Describes what is on the screen, for a session and for a note.
extension Model {
  /// The messages of this many steps are always at hand for a diagram; see `RetainedSteps`.
  private static let recentStepCount: Int = 128

  /// The screen as a session keeps it, which works out an outcome or a round again when it opens.
  package var shownScreen: ShownScreen {
    var screen: ShownScreen = ShownScreen(tab: tab.stableName, replica: replica)
    screen.client = cursor.client
    screen.message = selectedInFlightMessage.map { .number($0.id) }
    screen.details[.sequence] = cursor.sequence?.number
    screen.flags = display.pictureFlags
    if tab == .cluster ? cursor.showsReplicaFacts : display.isZoomed { screen.flags.insert(.zoom) }
    (tabs[tab] as? any SelectionSaving)?.save(to: &screen, in: self)
    restoredScreen?.addSubject(to: &screen)
    screen.details[.stop] = latestStopIndex.map { $0 + 1 }
    screen.details[.page] = presentation.page > 0 ? presentation.page : nil
    screen.details[.roundOfStop] = currentLessonAnswer?.index
    if latestStopIndex != nil, presentation.hasLeftScript { screen.flags.insert(.leftScript) }
    if !presentation.isPlayingLessonAnswer,
      let outcome = presentation.answer?.outcome ?? shownOutcome
    {
      screen.details[.asked] = outcome.steps.lowerBound
      screen.details[.outcome] = outcome.steps.upperBound
      screen.details[.round] = presentation.answer?.index
      if shownOutcome?.isDismissed ?? false { screen.flags.insert(.closed) }
    }
    return screen
  }

  /// The screen as a note keeps it, with all that is needed to draw it from the state alone.
  var screenOfNote: ShownScreen {
    let scene: Scene = Scene(self)
    guard let stop = numberOfShownStop else { return picture(in: scene) }
    let isScripted: Bool = showsStopAsScripted(scene)
    var screen: ShownScreen = isScripted ? .initial : picture(in: scene)
    screen.details[.stop] = stop
    screen.details[.roundOfStop] = currentLessonAnswer?.index
    if !isScripted { screen.flags.insert(.leftScript) }
    return screen
  }

  private func picture(in scene: Scene) -> ShownScreen {
    // The Start tab is not about the run.
    var screen: ShownScreen =
      tab == .start
      ? ShownScreen(tab: Tab.cluster.stableName, replica: replica) : shownScreen.picture
    screen.flags.subtract(Display.flags(withoutEffectOn: tab))
    if scene.lessonDisplay.showsValues, display.wantsValues == nil { screen.flags.insert(.values) }
    scene.sceneOfTab.addLayout(to: &screen)
    if tab == .message { screen.message = tabs[MessageTab.self].messageID.map { .number($0) } }
    addFollowedRequest(to: &screen, in: scene)
    if let overlap = scene.quorumsInPlaceOfTab {
      screen.details[.quorums] = overlap.sequence.number
      if overlap.subject == .conflictingProposals { screen.flags.insert(.proposals) }
    }
    screen.details[.asked] = shownOutcome?.steps.lowerBound
    screen.details[.outcome] = shownOutcome?.steps.upperBound
    return screen
  }

  private func addFollowedRequest(to screen: inout ShownScreen, in scene: Scene) {
    let isUsual: Bool = scene.focus == scene.messageLog.focus(in: world, chosen: cursor.sequence)
    screen.followedRequest = isUsual ? nil : scene.focus.request
    screen.details[.followedSequence] =
      isUsual || cursor.sequence != nil ? nil : scene.chosenSequence?.number
    let age: Int? = scene.focus.request.flatMap(scene.messageLog.sendStep).map { history.step - $0 }
    screen.details[.followedAge] = age.flatMap { $0 > Self.recentStepCount ? $0 : nil }
  }

  /// The number of the lesson's stop at this step, which is 0 for its title; nil between stops.
  private var numberOfShownStop: Int? {
    guard lesson?.isTaught ?? false else { return nil }
    guard let answer = currentLessonAnswer else {
      return isAtLatestStop ? lessonPlace.stopsReached : nil
    }
    let isAtRound: Bool =
      presentation.isPlayingLessonAnswer && answer.stops[answer.index].step == history.step
    return isAtRound ? lessonPlace.stopsReached : nil
  }

  private func showsStopAsScripted(_ scene: Scene) -> Bool {
    // A lesson has no line that could add a sentence to its outcome.
    guard display.isPlainMode || isFollowingScript, shownOutcome == nil else { return false }
    if scene.showsTitle || scene.lessonDisplay.picture != nil { return true }
    let settings: LessonDisplaySettings = scene.lessonDisplay
    let tabOfStop: Tab =
      settings.tabSelection.flatMap(Tab.init) ?? (comparesProtocols ? .compare : .cluster)
    let changedFlags: Set<ShownScreen.Flag> = display.pictureFlags
      .symmetricDifference(settings.screen?.flags.intersection(Display.allPictureFlags) ?? [])
      .subtracting(Display.flags(withoutEffectOn: tab).union([.details]))
    return (tab == tabOfStop || latestStopIndex == nil) && changedFlags.isEmpty
  }
}
