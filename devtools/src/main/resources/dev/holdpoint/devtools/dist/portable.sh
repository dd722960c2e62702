#!/bin/sh
# Starts the Holdpoint CLI on this machine's Java 21 or newer. A link to this file from a folder of the PATH works.
set -eu

fail() {
  printf 'holdpoint: %s\n' "$1" >&2
  exit 6
}

# Git Bash may pass a Windows path, and macOS before 12.3 has no readlink -f.
case "$0" in [A-Za-z]:[/\\]*) script="$(cygpath -u "$0")" ;; */*) script="$0" ;; *) script="./$0" ;; esac
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in /*) script="$target" ;; *) script="${script%/*}/$target" ;; esac
done
home="$(CDPATH='' cd -P "${script%/*}/.." && pwd -P)"
[ -f "$home/lib/holdpoint.jar" ] ||
  fail "$home/lib/holdpoint.jar is missing; keep the unpacked archive together, and link to bin/holdpoint instead of copying it"

# Takes this program if it is new enough. The release file beside it answers faster than the program does.
use_java() {
  [ -x "$1" ] || return 1
  version=
  if [ -r "${1%/*/*}/release" ]; then
    while IFS= read -r line; do
      case "$line" in JAVA_VERSION=*) version="${line#*\"}" ;; esac
    done <"${1%/*/*}/release"
  fi
  if [ -z "$version" ]; then
    version="$("$1" -version 2>&1 </dev/null)" || return 1
    version="${version#*version \"}"
  fi
  version="${version%%[!0-9]*}"
  [ "${version:-0}" -ge 21 ] && java="$1"
}

find_java() {
  if [ -n "${JAVA_HOME:-}" ] && use_java "$JAVA_HOME/bin/java"; then return; fi
  if use_java "$(command -v java || true)"; then return; fi
  # Agents that start from a desktop do not get the PATH of the user's shell.
  for folder in /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk* /usr/local/opt/openjdk* /usr/lib/jvm/*; do
    if use_java "$folder/bin/java"; then return; fi
  done
  fail "no Java 21 or newer found; install one (https://adoptium.net), or name it in HOLDPOINT_JAVA_HOME"
}

if [ -n "${HOLDPOINT_JAVA_HOME:-}" ]; then
  use_java "$HOLDPOINT_JAVA_HOME/bin/java" || fail "HOLDPOINT_JAVA_HOME=$HOLDPOINT_JAVA_HOME is no Java 21 or newer"
else
  find_java
fi

# On Windows, Java passes quotes in a program's arguments intact only without "ambiguous commands".
exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmn16m -Xlog:disable \
  -Djdk.lang.Process.allowAmbiguousCommands=false -Dholdpoint.home="$home" \
  -cp "$home/lib/holdpoint.jar" dev.holdpoint.app.main.Holdpoint "$@"
