#!/bin/sh
# Starts the Holdpoint CLI on the Java runtime of its archive. A link to this file from a folder of the PATH works.
set -eu

# The runtime's dynamic loader is missing on another system, on other processors under Linux, and with musl.
if [ ! -e '@LOADER@' ]; then
  echo "holdpoint: this archive needs @PLATFORM@; take the archive for this machine, or the portable one" >&2
  exit 6
fi

# macOS before 12.3 has no readlink -f.
case "$0" in */*) script="$0" ;; *) script="./$0" ;; esac
while [ -L "$script" ]; do
  target="$(readlink "$script")"
  case "$target" in /*) script="$target" ;; *) script="${script%/*}/$target" ;; esac
done
home="$(CDPATH='' cd -P "${script%/*}/.." && pwd -P)"
if [ ! -x "$home/runtime/bin/java" ]; then
  echo "holdpoint: $home/runtime/bin/java is missing; keep the unpacked archive together, and link to bin/holdpoint instead of copying it" >&2
  exit 6
fi

# Without -Xmn the JVM of a large machine fills hundreds of megabytes before its first collection.
exec "$home/runtime/bin/java" @FLAGS@ -Xmn16m -Xlog:disable \
  -Xshare:auto -XX:SharedArchiveFile="$home/lib/holdpoint.jsa" -Dholdpoint.home="$home" \
  -cp "$home/lib/holdpoint.jar" dev.holdpoint.app.main.Holdpoint "$@"
