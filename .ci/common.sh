# What .ci/run and .ci/nightly share. They source this file.
set -euo pipefail
cd "$(dirname "$0")/.."

work=$(mktemp -d)
trap 'for job in $(jobs -p); do kill -- -$job || kill $job || true; done 2>/dev/null; rm -rf "$work"' EXIT

# Most of a run on a fresh machine is compiling and linking. Debugging information is left out.
export GOFLAGS="$(go env GOFLAGS) -buildvcs=false -trimpath -gcflags=all=-dwarf=false"
# The compiler, the linters and the tests spend less time on garbage.
export GOGC=400 GOMEMLIMIT=4GiB

step() { printf 'ci: %d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"; }

# report reads the events of go test, and fails if a test failed or was skipped without a reason that is allowed.
report() { go run ./internal/dev/testreport "$@"; }

# allowed_skips prints the name of a file with those reasons, and with its arguments. The public inputs are not a part of the
# repository, and can't be installed.
allowed_skips() {
  { cat .ci/skips; printf '%s\n' "$@"; } >"$work/skips"
  if [ ! -d "${HEADWATER_INPUTS:-../shared/inputs}" ]; then
    echo 'no inputs|no corpus|shared.inputs' >>"$work/skips"
  fi
  echo "$work/skips"
}

# vet is a step of its own. With the race detector, a larger heap costs more than it saves.
test_flags=(-json -vet=off -timeout 40m)
race_flags=(-exec 'env -u GOGC')
