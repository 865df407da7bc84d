internal import Evidence
internal import PBFT
internal import Simulation

/// The diagnoses on the screen, whose trial runs continue between frames.
struct DiagnosisCache: Sendable {
  /// Identifies a state of the simulation.
  private struct Key: Equatable {
    let branchID: Int
    let step: Int
    let time: Instant
    let findsRemedies: Bool

    init(_ state: some SharedState) {
      branchID = state.history.branches[state.history.branch].id
      step = state.history.step
      time = state.world.now
      findsRemedies = state.mayShow.remedies
    }
  }

  /// The events simulated before a state's first frame; enough for a view change of four replicas.
  static let eventsBeforeFrame: Int = 400
  private static let eventsBetweenFrames: Int = 500

  private var key: Key?
  private var diagnoses: [Diagnosis] = []
  /// Whether the user is waiting for frames, so that none may take long.
  private(set) var isInteractive: Bool = false

  var isLookingAhead: Bool { diagnoses.contains { !$0.isComplete } }

  func diagnosis(_ subject: Diagnosis.Subject, of state: some SharedState) -> Diagnosis? {
    key == Key(state) ? diagnoses.first { $0.subject == subject } : nil
  }

  /// Keeps the diagnoses of these subjects up to date, and continues their trial runs.
  mutating func update(_ subjects: [Diagnosis.Subject], from model: Model) {
    isInteractive = model.workQueue.runsWorkInSlices
    diagnoses = subjects.map { subject in
      let cached: Diagnosis? = diagnosis(subject, of: model)
      var diagnosis: Diagnosis =
        cached ?? Diagnosis(subject, of: model.world, findsRemedies: model.mayShow.remedies)
      if !isInteractive {
        diagnosis.lookAhead(events: .max)
      } else if cached == nil {
        diagnosis.lookAhead(events: Self.eventsBeforeFrame)
      } else if !model.isRunning, !model.isWorking {
        // During playback, a late result would appear and vanish with every step.
        diagnosis.lookAhead(events: Self.eventsBetweenFrames)
      }
      return diagnosis
    }
    key = Key(model)
  }

  mutating func removeAll() { diagnoses = [] }
}

extension Scene {
  /// Returns a diagnosis as far as it has got, which without a terminal is always to its end.
  func diagnosis(_ subject: Diagnosis.Subject) -> Diagnosis {
    if let cached = historyCache.diagnoses.diagnosis(subject, of: self) { return cached }
    var diagnosis: Diagnosis = Diagnosis(subject, of: world, findsRemedies: mayShow.remedies)
    diagnosis.lookAhead(
      events: historyCache.diagnoses.isInteractive ? DiagnosisCache.eventsBeforeFrame : .max)
    return diagnosis
  }
}

extension SharedState {
  /// During a run, the waiting line is about the request that has waited longest, and no other.
  var overviewSubject: Diagnosis.Subject {
    guard playback.direction != nil, let open = history.world.oldestOpenRequest else {
      return .overview
    }
    return .request(open.name)
  }
}
