import Language
import PBFT
import Simulation

@testable import Questions

/// A sentence that is built from random entries of the menu, with random fields and moments.
struct RandomSentence {
  private(set) var text: String
  /// What the sentence says; nil if a stray number or replica was put into it.
  private var meaning: MenuItem?
  private let context: QuestionContext

  /// Builds the words of one entry and then, in two cases of three, adds a clause or a stray value.
  init(from reader: MenuReader, using random: inout some RandomNumberGenerator) {
    context = reader.context
    let first = Self.fault(from: reader, using: &random)
    meaning = first
    text = first.words(in: context.world)
    switch Int.random(in: 0..<3, using: &random) {
    case 0: break
    case 1:
      var second = FaultSchedule.Part(item: Self.fault(from: reader, using: &random))
      // The moment was chosen at the start, and its words may mean another request later.
      second.isLater = second.item.moment == nil && Bool.random(using: &random)
      guard second.item != first else { return }
      let schedule = FaultSchedule(parts: [FaultSchedule.Part(item: first), second])
      meaning?.effect = .schedule(schedule.settled(in: context))
      text = schedule.words(in: context.world)
    default:
      let strays = [
        "2", "7", "by 3", "40%", "700 ms", "for 4 s", "after 6 s", "R2", "to R1", "bob",
      ]
      var words = text.split(separator: " ").map(String.init)
      let place = Int.random(in: 0...words.count, using: &random)
      words.insert(strays.randomElement(using: &random) ?? "", at: place)
      meaning = nil
      text = words.joined(separator: " ")
    }
  }

  /// Returns what an entry loses of the sentence; nil if it has every part.
  func loss(in item: MenuItem) -> String? {
    guard let meaning else {
      let shown = item.sentence(in: context.world).text + item.timingWords
      let kept = Self.values(in: shown)
      let lost = Self.values(in: text).filter { !kept.contains($0) && !kept.contains("R" + $0) }
      return lost.isEmpty ? nil : "\"\(shown)\" lacks \(lost.sorted())"
    }
    func lines(_ item: MenuItem) -> [String] {
      var whole = item
      if case .schedule = item.effect {
        whole = MenuItem(title: "", tag: "", explanation: "", effect: item.effect)
      }
      let plan = whole.plan(in: context)
      return plan.problem == nil ? plan.lines : []
    }
    let read = lines(item)
    let meant = lines(meaning)
    // Random fields can be invalid, and a question that is refused applies nothing.
    return read.isEmpty || meant.isEmpty || read == meant ? nil : "\(read) is not \(meant)"
  }

  /// Returns the nodes and the numbers of a text.
  private static func values(in text: String) -> Set<String> {
    Set(text.matches(of: #/R\d+|alice|bob|\d+/#).map { String($0.output) })
  }

  private static func fault(from reader: MenuReader, using random: inout some RandomNumberGenerator)
    -> MenuItem
  {
    let faults = reader.items.filter {
      $0.takesMoment && $0.group != .rules && ($0.wording != nil || $0.isAboutMessages)
    }
    // Half of the entries are basic ones, which are asked for most.
    let pool = Bool.random(using: &random) ? faults.filter { $0.firstPagePosition != nil } : faults
    var editor = QuestionEditor(
      pool[Int.random(in: pool.indices, using: &random)], in: reader.context)
    for _ in 0..<3 {
      let fields = editor.fields.filter { $0 != .setUp }
      let field = fields[Int.random(in: fields.indices, using: &random)]
      for _ in 0..<Int.random(in: 1...(field == .when ? 12 : 3), using: &random) {
        editor.change(field, by: 1)
      }
    }
    return editor.item
  }
}
