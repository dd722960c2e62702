# `./holdpoint test` and `./holdpoint lint`; the launcher sources this file. pom.xml and e2e/suites.txt select the tests.

test_help() {
  cat <<'EOF'
Usage: holdpoint test [-h] [--fast | --integration | --release | --exhaustive |
                      --full | --suite NAME | --only GLOB] [--keep]
Checks the format, and tests every promise, the path from a change to its merge,
and the attacks on a real API server. Fetches missing tools into the cache, and
needs no root. A test that this machine cannot run is skipped with the reason;
with CI=true it fails the run.
      --fast        Only the quick tests that need no server, with a tenth of
                      the fuzz inputs and no format check.
      --integration The other tests that CI runs. The journeys on pods need
                      root on a disposable Linux machine.
      --release     What a release needs besides CI: upgrade, recovery, kills
                      and the AWS provider.
      --exhaustive  All remaining tests, which take hours.
      --full        The default run and the three above. Started again on the
                      same commit, --release, --exhaustive and --full leave out
                      what passed.
      --suite NAME  The tests of one subject, from any run.
      --list-suites Print the names of the suites.
      --only GLOB   Only the test classes whose names match, long tests included,
                      with no format check. Examples: MainJobTest,
                      'Kube*Test', 'policies/*', 'CorpusTest,QueueTest',
                      'VotesTest#a_reject*' (methods).
      --keep        Leave the journeys' installation running, and use it again
                      while the product is unchanged.
  -h, --help        Show this help message and exit.
Exit codes: 0 every test passed or was skipped; 1 one failed or nothing ran;
2 bad input; 6 something is missing on this machine.
EOF
}

# On a cluster of its own, so that a demo which somebody left running stays as it is.
play_demo() {
  local held=true
  say "playing the demo first"
  (run_devtools demo --containers --name=full --estate=plain) || held=false
  (run_devtools dev down --name=full)
  "$held" || { say "the demo failed; no test of its suite was run"; return 1; }
}

list_suites() {
  echo default
  { echo integration,release-modules; awk '/^[+a-z]/ && $2 != "-" { print $2 }' "$here/e2e/suites.txt"; } | tr , '\n' | sort -u
}

# The folder where the long runs record what passed on this commit. Empty if something is not committed.
passed_folder() {
  local tree
  [ -z "$(git -C "$here" status --porcelain 2>&1)" ] && tree="$(git -C "$here" rev-parse 'HEAD^{tree}')" || return 0
  mkdir -p "$cache/passed/$tree"
  find "$cache/passed" -mindepth 1 -maxdepth 1 ! -name "$tree" -mtime +30 -exec rm -r {} +
  printf '%s' "$cache/passed/$tree"
}

# Prints each module, a count of classes every 20 seconds, each class of e2e, and each failure with its message.
# A line of Maven's can follow output that has no line end.
test_progress() {
  local line classes=0 next=0 quoted=0
  while IFS= read -r line; do
    case "$line" in
      '[INFO] Building '*']') [ -n "${part:-}" ] || build_progress <<<"$line" ;;
      *'[INFO] Running '*)
        classes=$((classes + 1))
        [[ "$SECONDS" -ge "$next" || "$line" == *.e2e.* ]] || continue
        next=$((SECONDS + 20))
        say "${part:+$part: }class $classes: ${line##*dev.holdpoint.} ($SECONDS s)"
        ;;
      *'[ERROR] '*'<<< '*) say "failed: ${line#*'[ERROR] '}"; quoted=20 ;;
      *'[INFO] '*) quoted=0 ;;
      *) [ "$quoted" = 0 ] || { printf '%s\n' "$line"; quoted=$((quoted - 1)); } ;;
    esac
  done
}

# One failed test hides no other module's; the summary decides. A test process that dies still ends the build.
play() {
  nice -n "${niceness:-0}" "$(type -P mvn || echo "$here/mvnw")" -B -ntp -fae -T2 -Dmaven.test.failure.ignore=true \
    -Dholdpoint.keep="$keep" -Dholdpoint.passed="${passed_tests:-}" \
    -f "$here/pom.xml" "$@" 2>&1 | tee -a "$here/target/test${part:+-$part}.log" | test_progress
}

tests_stamp="$here/e2e/target/.tests-stamp"

# Plays a Maven run that packages every module, and records that, so that neither the launcher nor --integration builds again.
play_whole_build() {
  local pom stamp start="$here/target/.build-start" app="$here/operator/app/target"
  # As in the launcher's build: no folder may get a target later, and no jar of an earlier version may stay.
  for pom in "$here"/{operator/*,devtools,e2e}/pom.xml; do mkdir -p "${pom%pom.xml}target"; done
  if changed_since "$app/.launcher-stamp"; then rm -f "$app"/holdpoint-app-*-all.jar; fi
  rm -f "$tests_stamp"
  touch "$start"
  play "$@" || return
  for stamp in "$app/.launcher-stamp" "$here/devtools/target/.launcher-stamp" "$tests_stamp"; do touch -r "$start" "$stamp"; done
}

tests_are_built() {
  ! changed_since "$tests_stamp" && [ -z "$(find "$here"/{crds,e2e/pom.xml,e2e/src} -newer "$tests_stamp" -print -quit)" ]
}

build_tests() { tests_are_built || play_whole_build package -Dholdpoint.quick -DskipTests; }

# Takes a PART of the integration tests (see pom.xml) and its NICENESS.
play_part() {
  local part="$1" niceness="$2" status=0
  : >"$here/target/test-$part.log"
  say "$part: its log is $here/target/test-$part.log"
  play test -Dholdpoint.quick -Dholdpoint.suite=integration -Dholdpoint.part="$part" || status=$?
  say "$part: finished ($SECONDS s)"
  return "$status"
}

# The tests on clusters wait for much of their time, so the others compute beside them. Those have timeouts too, and so yield
# only a little. A pipeline runs both parts, and Ctrl-C reaches both.
play_integration() {
  local status=0
  build_tests || return
  { play_part clusters 0 >&3 | play_part others 5; } 3>&1 || status=$?
  cat "$here"/target/test-{clusters,others}.log >>"$here/target/test.log"
  return "$status"
}

# Without one of these programs, its tests are skipped.
provide_test_tools() {
  provide terraform terraform 1.11
  provide gpg gnupg 2.4
  provide npm nodejs 22
  provide python3 python 3.12
}

play_suite() {
  case "$1" in
    default) play_whole_build verify ;;
    fast) play test -Dholdpoint.quick -Dholdpoint.suite=fast ;;
    release-modules) play test -pl '!e2e' -Dholdpoint.quick -Dholdpoint.suite="$1" ;;
    integration) play_integration ;;
    demo-anywhere) build_tests && play test -Dholdpoint.quick -Dholdpoint.suite="$1" -Dholdpoint.part=clusters ;;
    release-run) play verify -Dholdpoint.quick -Dholdpoint.suite="$1" ;;
    *) { [[ "$1" != demo && "$1" != exhaustive-run ]] || play_demo; } && play verify -Dholdpoint.quick -Dholdpoint.full=true -Dholdpoint.suite="$1" ;;
  esac
}

# Runs a play_ function, and sums up the reports that it wrote.
summarized() {
  local status=0
  find "$here" -path '*/target/surefire-reports/*' -name 'TEST-*.xml' -delete
  rm -f "$here/e2e/target/crash-report.md"
  mkdir -p "$here/target"
  : >"$here/target/test.log"
  "$@" || status=$?
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$here/devtools/src/main/java/dev/holdpoint/devtools/dev/TestSummary.java" "$here" "$status"
}

# Plays these selections. Of a long run in e2e, the classes that passed are recorded; of the others, the whole.
play_resumably() {
  local passed passed_tests suite log result results=() status=0
  passed="$(passed_folder)"
  [ -n "$passed" ] || say "something is not committed, so this run cannot be resumed"
  mkdir -p "$here/target/suites"
  for suite in "$@"; do
    if [ -n "$passed" ] && [ -e "$passed/$suite" ]; then
      results+=("$suite: passed earlier on this commit")
      continue
    fi
    passed_tests=""
    if [ -n "$passed" ] && [[ "$suite" == *-run ]]; then passed_tests="$passed/$suite.tests"; fi
    say "running $suite"
    [ ! -s "$passed_tests" ] || say "leaving out $(grep -c . "$passed_tests") tests that passed on this commit"
    log="$here/target/suites/$suite.log"
    summarized play_suite "$suite" | tee "$log" || status=1
    cp "$here/target/test.log" "$here/target/suites/$suite.maven.log"
    result="$(tail -n 1 "$log")"
    results+=("$suite: $result ($log)")
    # A skip that no machine could avoid leaves nothing to resume.
    if [ -n "$passed" ] && [[ "$result" == *' 0 failed, '* ]] && ! grep '^skipped: ' "$log" | grep -v 'not applicable:' >/dev/null; then
      touch "$passed/$suite"
    fi
  done
  printf '%s\n' "${results[@]}"
  return "$status"
}

# The test sources that one GLOB names, as Surefire would match them.
test_sources() {
  local glob="${1%%#*}"
  find "$here"/operator/*/src/test/java "$here/e2e/src/test/java" -name '*Test.java' -path "*/${glob%.java}.java"
}

# Builds only the modules with a match and their dependencies, and the jar only for e2e, whose clusters run it.
play_only() {
  local globs glob found class methods selected=() modules=() phase=test
  IFS=, read -ra globs <<<"$1"
  for glob in "${globs[@]}"; do
    methods="${glob#"${glob%%#*}"}"
    while read -r found; do
      class="${found#*/src/test/java/}"
      selected+=("${class%.java}$methods")
      found="${found#"$here"/}"
      modules+=("${found%%/src/test/java/*}")
      case "$found" in e2e/*) phase=verify ;; esac
    done < <(test_sources "$glob")
  done
  play "$phase" -pl "$(IFS=,; echo "${modules[*]}")" -am -Dholdpoint.quick -Dholdpoint.full=true \
    -Dtest="$(IFS=,; echo "${selected[*]}")"
}

check_globs() {
  local globs glob
  IFS=, read -ra globs <<<"$1"
  for glob in "${globs[@]}"; do
    [ -z "$(test_sources "$glob")" ] || continue
    say "no test class matches '$glob'; give a class name such as MainJobTest, or a quoted glob such as 'Kube*Test'"
    exit 2
  done
}

check_suite() {
  local suite
  for suite in fast $(list_suites); do
    [ "$suite" != "$1" ] || return 0
  done
  say "no suite is named '$1'; the suites are: $(list_suites | xargs)"
  exit 2
}

run_test() {
  local mode=default keep=false word
  if asks_for_help "$@"; then
    test_help
    return
  fi
  for word in "$@"; do
    shift
    if [ "$word" = --keep ]; then keep=true; else set -- "$@" "$word"; fi
  done
  case "$#:${1:-}" in
    0:) ;;
    1:--fast | 1:--full | 1:--integration) mode="${1#--}" ;;
    1:--release | 1:--exhaustive) mode="${1#--}-run" ;;
    1:--only=?*) mode=only; set -- --only "${1#*=}" ;;
    2:--only) mode=only ;;
    1:--suite=?*) mode="${1#*=}"; check_suite "$mode" ;;
    2:--suite) mode="$2"; check_suite "$mode" ;;
    1:--list-suites) list_suites; return ;;
    *) say "test takes --fast, --full, --only GLOB (in quotes), --integration, --release, --exhaustive, --suite NAME, --list-suites or nothing, found: $*"; exit 2 ;;
  esac
  [ "$mode" != only ] || check_globs "${2:-,}"
  case "$mode" in
    default | fast) ;;
    *) provide_test_tools ;;
  esac
  find_jdk
  find_maven
  find_git
  find_openssh
  [ "$mode" = fast ] || find_cluster_tools || say "the tests that need programs from conda-forge will be skipped"
  say "running tests ($mode); the whole log is $here/target/test.log"
  case "$mode" in
    release-run) play_resumably release-modules release-run ;;
    exhaustive-run) play_resumably fuzz exhaustive-run ;;
    full) play_resumably default integration release-modules release-run fuzz exhaustive-run ;;
    only) summarized play_only "$2" ;;
    *) summarized play_suite "$mode" ;;
  esac
}

run_lint() {
  if asks_for_help "$@"; then
    echo 'Usage: holdpoint lint [-h]'
    echo 'Checks the format, and compiles all Java with Error Prone. Warnings are errors.'
    return
  fi
  [ "$#" = 0 ] || { say "lint takes no arguments, found: $*"; exit 2; }
  find_jdk
  find_maven
  # Unlike a build, Error Prone runs long enough for the optimizing JIT, which .mvn/jvm.config turns off.
  MAVEN_OPTS="-XX:TieredStopAtLevel=4 ${MAVEN_OPTS:-}" mvn -B -ntp -fae -T2 -f "$here/pom.xml" -Plint test-compile 2>&1 | build_progress
  say "lint passed ($SECONDS s)"
}
