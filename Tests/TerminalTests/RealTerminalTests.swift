import Testing
import TmuxSupport

/// Tests that need a real terminal.
///
/// Each test has its own tmux, and the tests run one at a time.
@Suite(.serialized, .enabled(if: Tmux.isInstalled, "needs tmux")) struct RealTerminalTests {}
