# shellcheck shell=sh
# Functions shared by the scripts in this folder.

say() { printf 'pbftscope: %s\n' "$*" >&2; }
stop() { say "$*"; exit 1; }

# Where .ci/set-up puts the programs that come from conda-forge. The scripts run in the project's folder.
# shellcheck disable=SC2034
tools=$PWD/.build/tools

# Sets $scratch to a new folder that is removed when the script ends.
make_scratch() {
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
}
