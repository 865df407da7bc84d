# Commands to build, test and install PBFTScope. The README and the manual describe them.

.PHONY: run test test-long test-one slowest-tests build-tests standalone dist install uninstall bench
.PHONY: check-client check-exports check-rebuild pictures format lint clean
.PHONY: screen-tests integration-tests terminal-tests module-tests

# Scripts are started with sh, because a ZIP file of the project may have lost their execute bits.

# Each group of tests is one process. The terminal tests mostly wait.
TEST_GROUPS = screen-tests integration-tests terminal-tests module-tests
TERMINAL_TESTS = ^(ProgramTests|TerminalTests)
MAKE_GROUPS = $(MAKE) --no-print-directory --keep-going $(TEST_GROUPS)
# Tests that run in parallel all end late, which hides both the progress and their own times.
# On macOS, only one group can run at a time, so its tests stay parallel.
TEST_OPTIONS = $(if $(filter Linux,$(shell uname -s)),--no-parallel)

PREFIX = /usr/local

SWIFT_FILES = Package.swift Sources Tests
SCRIPTS = $(shell grep -rlE '^.!/bin/sh' .ci .packaging Tests) $(wildcard .ci/*.sh)
# Biome formats and lints the style sheet and the script of the exported web page.
BIOME = PATH=".build/tools/biome/bin:$$PATH" biome
WEB_FILES = --config-path=.ci/biome.json $(wildcard Sources/*/Assets/*.css Sources/*/Assets/*.js)
# page.html joins these into one script, so they are linted as one.
PAGE_SCRIPTS = $(patsubst %,Sources/RunExport/Assets/%.js,page lesson contents panel attention print controls)

run:
	@sh .ci/set-up swift ncurses sodium
	@program=$$(sh .ci/build run) && exec "$$program"

build-tests:
	@sh .ci/set-up swift ncurses sodium tmux
	@sh .ci/build test > /dev/null

# Runs every test, with a tenth of each sweep unless PBFT_SCALE gives another percentage.
test: build-tests
	@sh .ci/report-tests $(MAKE_GROUPS) --jobs=4

test-long: build-tests
	@PBFT_SCALE=100 sh .ci/report-tests $(MAKE_GROUPS) --jobs=4

slowest-tests: build-tests
	@sh .ci/report-tests --slowest $(MAKE_GROUPS) --jobs=2 TEST_OPTIONS=--no-parallel

screen-tests:
	@sh .ci/test --filter '^ScreensTests' $(TEST_OPTIONS)

integration-tests:
	@sh .ci/test --filter '^IntegrationTests' $(TEST_OPTIONS)

module-tests:
	@sh .ci/test --skip '^ScreensTests|^IntegrationTests|$(TERMINAL_TESTS)' $(TEST_OPTIONS)

terminal-tests:
	@sh .ci/test --filter '$(TERMINAL_TESTS)' $(TEST_OPTIONS)

# Example: make test-one TARGET=SimulationTests FILTER='state transfer'
test-one:
	@sh .ci/test-one "$${TARGET-}" "$${FILTER-}"

# Each of these scripts says what it checks, and installs what it needs.
check-client check-exports check-rebuild:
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
	  rm -f demos/pictures/$$name.svg.~*~; \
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
