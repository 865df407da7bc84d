internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Something that a stop points at, in words, because a small screen has no room to draw it.
struct PointedWords: Sendable {
  let target: HighlightTarget
  let text: String
}

extension Model {
  /// The pictures have room for all that they can show from this size on.
  private static let roomySize: Size = Size(columns: 80, rows: 24)

  /// Returns a copy that puts into words what its picture has no room to highlight.
  var withPointedWords: Model {
    let isSmall =
      display.size.columns < Self.roomySize.columns || display.size.rows < Self.roomySize.rows
    guard isSmall, teachingAids.pointedWords == nil, !isTabCovered, isFollowingScript else {
      return self
    }
    var model = self
    model.teachingAids.pointedWords = []
    var shownTargets = currentLessonDisplay.highlights
    // The words take rows from the picture, which may then lose further items.
    while let index = shownTargets.firstIndex(where: { model.invisibleItem(of: $0) != nil }) {
      let target = shownTargets.remove(at: index)
      if let text = words(for: target) {
        model.teachingAids.pointedWords?.append(PointedWords(target: target, text: text))
      }
    }
    return model
  }

  /// Draws the screen with each of a target's items highlighted alone, and returns the first one
  /// that highlights nothing.
  func invisibleItem(of target: HighlightTarget) -> HighlightTarget? {
    var model = self
    return target.individualTargets.first { item in
      model.teachingAids.checkedHighlight = item
      return !draw(model, display.size).cells.contains { $0.style.isHighlighted && !$0.isBlank }
    }
  }

  private func words(for target: HighlightTarget) -> String? {
    guard case .inProtocol(let name, let inner) = target else {
      return Scene(self).words(for: target)
    }
    guard let scene = scenesPerProtocol.first(where: { $0.settings.protocol == name }) else {
      return nil
    }
    return scene.words(for: inner).map { "\(scene.world.protocolName): \($0)" }
  }
}

extension Scene {
  /// Returns the lines below the picture with what it has no room for.
  func pointedLines(width: Int) -> [[Span]] {
    let phrases = (teachingAids.pointedWords ?? []).map { words in
      let isHighlighted = teachingAids.checkedHighlight.map(words.target.individualTargets.contains)
      return [Span(words.text).highlighted(if: isHighlighted ?? true)]
    }
    return Array(phrases.joined(separator: ["  "])).wrapped(width: width)
  }

  /// Returns a text such as `3 PREPAREs from R1`; nil if no such message has been sent.
  func countLabel(of pattern: LinkPattern, namesEnds: Bool = true) -> Span? {
    let count = world.copiesSent(like: pattern)
    guard count > 0 else { return nil }
    let kind = pattern.filter.kind
    let ends = [pattern.from.map { " from \($0)" }, pattern.to.map { " to \($0)" }].compactMap(
      \.self)
    let text =
      (kind?.counted(count) ?? pluralised(count, "message")) + (namesEnds ? ends.joined() : "")
    return Span(text, Style(kind.map(Role.init) ?? .plain))
  }

  fileprivate func words(for target: HighlightTarget) -> String? {
    switch target {
    case .replicas(let ids, let part): words(about: part, of: ids.isEmpty ? world.machines : ids)
    case .milestone(let id, _, let n): words(about: .sequence(n), of: [id])
    case .timer(.replica(let id), _): words(about: .timers, of: [id])
    case .client(let id), .timer(.client(let id), _):
      ClusterDrawing(scene: self).clientLine(world.clients[id.index], isLong: false).text
    case .sent(let pattern): countLabel(of: pattern)?.text
    case .message(let reference): (try? world.envelope(reference)).map(description)
    case .cluster(.cost): pluralised(world.copiesSent, "message")
    case .cluster(.branches): "branch \(history.branch + 1) of \(history.branches.count)"
    case .rule, .cluster, .inProtocol: nil
    }
  }

  /// Replicas with the same fact share it.
  private func words(about part: HighlightTarget.ReplicaPart, of ids: [ReplicaID]) -> String? {
    let texts = ids.map {
      ReplicaFactList(scene: self, id: $0, width: 32).fact(about: part)?.text ?? ""
    }
    let phrases = texts.uniqued().filter { !$0.isEmpty }.map { text in
      let names = zip(ids, texts).filter { $1 == text }.map(\.0.description)
      return (names.count == totalReplicaCount ? "all" : names.joined(separator: " ")) + ": " + text
    }
    return phrases.isEmpty ? nil : phrases.joined(separator: "; ")
  }
}
