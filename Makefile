# Commands to build, test and install PBFTScope. The README and the manual describe them.

.PHONY: run test build-tests test-one check-api check-client check-exports standalone dist install uninstall bench
.PHONY: check-rebuild integration-tests module-tests terminal-tests pictures format lint clean

# Scripts are started with sh, because a ZIP file of the project may have lost their execute bits.

# These tests mostly wait for a real terminal. In their own process, they do not also wait for a free thread.
TERMINAL_TESTS = ^(ProgramTests|TerminalTests)

PREFIX = /usr/local

SWIFT_FILES = Package.swift Sources Tests
SCRIPTS = $(shell grep -rlE '^.!/bin/sh' .ci .packaging Tests) $(wildcard .ci/*.sh)
# Biome formats and lints the style sheet and the script of the exported web page.
BIOME = PATH=".build/tools/biome/bin:$$PATH" biome
WEB_FILES = --config-path=.ci/biome.json $(wildcard Sources/*/Assets/*.css Sources/*/Assets/*.js)
# page.html joins these into one script, so they are linted as one.
PAGE_SCRIPTS = $(patsubst %,Sources/RunExport/Assets/%.js,page lesson questions panel attention controls)

run:
	@sh .ci/set-up swift ncurses sodium
	@program=$$(sh .ci/build run) && exec "$$program"

build-tests:
	@sh .ci/set-up swift ncurses sodium tmux
	@sh .ci/build test > /dev/null

# The groups that wait for other programs start first, so that both cores are busy until the end.
test: build-tests
	@sh .ci/repeat-failures $(MAKE) --no-print-directory --keep-going --jobs=2 \
	  integration-tests terminal-tests module-tests

integration-tests:
	@sh .ci/test --filter '^IntegrationTests'

module-tests:
	@sh .ci/test --skip '^IntegrationTests|$(TERMINAL_TESTS)'

terminal-tests:
	@sh .ci/test --filter '$(TERMINAL_TESTS)'

# Runs the matching tests of one target, in an unoptimised build that recompiles only the changed files.
# Example: make test-one TARGET=PBFTTests FILTER='stale timer'
test-one:
	@[ -d "Tests/$(TARGET)" ] && echo "$(TARGET)" | grep -q 'Tests$$' || \
	  { echo "pbftscope: set TARGET to one of:" $(notdir $(wildcard Tests/*Tests)) >&2; exit 2; }
	@sh .ci/set-up swift ncurses sodium tmux
	@SWIFT_BACKTRACE=interactive=no swift test --scratch-path .build/test-one -Xswiftc -Onone --disable-xctest \
	  --filter "^$(TARGET)\..*($${FILTER:-.})"

# Each of these scripts says what it checks, and installs what it needs.
check-api check-client check-exports check-rebuild:
	@sh .ci/$@

# Builds the standalone program, and prints its path.
standalone:
	@sh .ci/set-up swift ncurses sodium
	@sh .packaging/build

# Builds a standalone program and packs it in .build/package.
dist:
	@sh .ci/set-up swift ncurses sodium binutils
	@sh .packaging/package dist

install:
	@sh .ci/set-up swift ncurses sodium binutils
	@sh .packaging/package install "$(PREFIX)"

uninstall:
	@sh .packaging/package uninstall "$(PREFIX)"

bench:
	@sh .ci/set-up swift ncurses sodium
	@program=$$(sh .packaging/build) && "$$program" bench

# Redraws the screenshots, the figure and the animation in demos/pictures.
pictures:
	@sh .ci/set-up swift ncurses sodium
	@program=$$(sh .ci/build run) && grep -v '^#' demos/pictures/list | while read -r name arguments; do \
	  echo "demos/pictures/$$name.svg"; \
	  case $$arguments in "export "*) ;; *) arguments="shot $$arguments" ;; esac; \
	  eval '"$$program"' "$$arguments -o demos/pictures/$$name.svg" || exit 1; \
	done

format:
	@swift format --in-place --recursive $(SWIFT_FILES)
	@sh .ci/set-up biome
	@$(BIOME) format --write $(WEB_FILES)

lint:
	@sh .ci/set-up swift shellcheck flake8 biome actionlint
	@PATH=".build/tools/actionlint/bin:$$PATH" actionlint .github/workflows/*.yml
	@flake8 --max-line-length=130 Tests/Readers
	@$(BIOME) format --colors=off $(WEB_FILES)
	@mkdir -p .build && cat $(PAGE_SCRIPTS) > .build/page-scripts.js
	@$(BIOME) lint --colors=off --error-on-warnings $(filter-out $(PAGE_SCRIPTS),$(WEB_FILES)) .build/page-scripts.js
	@shellcheck -x --severity=warning $(SCRIPTS)
	@swift format lint --strict --recursive $(SWIFT_FILES)

clean:
	@rm -rf .build .build-test
