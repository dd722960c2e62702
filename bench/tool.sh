# Sourced by the benchmarks that measure another program beside ours. Needs `here` and `cache`.

# Builds a Go module of devtools/tools, once.
go_tool() { # FOLDER PACKAGE BINARY
  [ ! -x "$3" ] || return 0
  local PATH="$cache/tools/go/bin:$PATH"
  command -v go >/dev/null || { echo "Go 1.26 or newer is needed to build $1 (https://go.dev/dl)" >&2; exit 6; }
  echo "building $1 from its Go module, once" >&2
  mkdir -p "$(dirname "$3")"
  (cd "$here/devtools/tools/$1" && CGO_ENABLED=0 GOTOOLCHAIN=local go build -mod=readonly -trimpath -ldflags '-s -w' -o "$3.unfinished" "$2")
  mv "$3.unfinished" "$3"
}
