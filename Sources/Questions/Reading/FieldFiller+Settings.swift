internal import Language
internal import PBFT
internal import Simulation

/// Fills the field of an entry for a setting.
extension FieldFiller {
  mutating func fill(_ setting: Setting) {
    let world = world
    // A value needs the setting's words, but a number alone is the size of the cluster.
    let isAlone = rest.count == 1 && (rest[0].time != nil || rest[0].percent != nil)
    if isAlone || rest.first?.number != nil && (setting != .replicas || rest.count > 1) { return }
    guard let value = take({ setting.value(in: $0, of: world) }) else { return }
    set([.setting(setting, value)])
    take(words: "change shrink reduce lower shorten increase raise extend only")
    // "Instead of four" only repeats what the cluster has now.
    let present = setting.text(in: world.configuration)
    guard rest.count >= 2, rest[rest.count - 2].word == "instead", let last = rest.last,
      setting.value(in: last, of: world) == present
    else { return }
    rest.removeLast(2)
  }
}

extension Setting {
  /// Returns the value that a token gives this setting; nil if it is of another kind.
  fileprivate func value(in token: QuestionToken, of world: World) -> String? {
    switch (token.value, digitMeaning) {
    case (.assignment("f", let value), _) where self == .replicas:
      let cluster = try? Configuration(parsing: "f=\(value)", base: world.configuration)
      return cluster.map { text(in: $0) }
    case (.assignment(let key, let value), _): return key == keyword.lowercased() ? value : nil
    case (.time(let time), .time): return token.preposition == "by" ? nil : time.text
    case (.percent(let percent), _): return self == .timerJitter ? "\(percent)%" : nil
    case (.number(let number), .number): return self == .replicas && number < 4 ? nil : "\(number)"
    case (.nodes(let phrase), _):
      switch (phrase.references[0], self) {
      // A smaller number counts faulty replicas, or asks for the rule `cluster-size`.
      case (.countOfReplicas(let count), .replicas) where count >= 4: return "\(count)"
      case (.countOfClients(let count), .clients): return "\(count)"
      default: return nil
      }
    default: return nil
    }
  }
}
