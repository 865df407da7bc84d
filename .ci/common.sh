# shellcheck shell=sh
# Functions shared by the scripts in this folder.

say() { printf 'pbftscope: %s\n' "$*" >&2; }
stop() { say "$*"; exit 1; }

# Sets $scratch to a new folder that is removed when the script ends.
make_scratch() {
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
}
