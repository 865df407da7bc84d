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

# Shows what the caller's function `progress` prints, until stop_progress. It needs $scratch.
# On a terminal, one line is kept up to date. Elsewhere, a change is printed, at most every $1 seconds.
start_progress() {
  touch "$scratch/in-progress"
  show_progress "$1" &
}

stop_progress() {
  rm "$scratch/in-progress"
  wait
}

show_progress() {
  start=$(date +%s) line='' shown='' shown_at=0
  while sleep 1 && [ -e "$scratch/in-progress" ]; do
    seconds=$(($(date +%s) - start))
    # Finding the progress takes time from the work itself, so it is done seldom, and only to show it.
    if [ ! -t 2 ] && [ $((seconds - shown_at)) -lt "$1" ]; then continue; fi
    if [ "$seconds" -lt 10 ] || [ $((seconds % 3)) = 0 ]; then line=$(progress); fi
    if [ -t 2 ]; then
      printf '\r%-79.79s\r' "pbftscope: $seconds s, $line" >&2
    elif [ "$line" != "$shown" ]; then
      say "$seconds s, $line"
      shown=$line shown_at=$seconds
    fi
  done
  if [ -t 2 ]; then printf '\r%79s\r' '' >&2; fi
}
