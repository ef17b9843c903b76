# Installs what the tests need beside Go, if it is missing. .ci/run and .ci/nightly source this file.

# The programs of Debian that tests need, each with its package.
PATH="$PATH:/usr/sbin:$(compgen -G '/usr/lib/postgresql/*/bin' | tail -1 || true)"
PATH="${PATH%:}"
missing=()
while read -r program package; do
  command -v "$program" >/dev/null || missing+=($package)
done <<'END'
cc gcc libc6-dev
java default-jre-headless
mvn maven
chromium chromium
krb5kdc krb5-kdc
kadmin.local krb5-admin-server
initdb postgresql
mariadbd mariadb-server
prometheus-alertmanager prometheus-alertmanager
python3 python3 python3-venv
END

install_debian() {
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qqy --no-install-recommends "$@" >/dev/null
}

if [ ${#missing[@]} -gt 0 ]; then
  echo "ci: installing ${missing[*]}"
  install_debian "${missing[@]}"
fi

# Debian's Node.js is too old for the web UI's build.
if ! node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null; then
  echo "ci: installing Node.js"
  micromamba create -qy -p "$work/node" -c conda-forge 'nodejs=26' >/dev/null
  PATH="$work/node/bin:$PATH"
fi

# DuckDB runs reduced SQL, networkx judges heat, and jsonschema the forwarded events. OpenLineage's client sends during failovers.
# chdb is ClickHouse's engine.
if ! command -v duckdb >/dev/null || ! python3 -c 'import chdb, jsonschema, networkx, openlineage.client, scipy' 2>/dev/null; then
  echo "ci: installing DuckDB, chdb, networkx, jsonschema and OpenLineage's client"
  python3 -m venv "$work/python" || { install_debian python3-venv; python3 -m venv "$work/python"; }
  "$work/python/bin/pip" install -q --disable-pip-version-check chdb duckdb-cli jsonschema networkx openlineage-python scipy
  PATH="$work/python/bin:$PATH"
fi

# Helm renders the chart. Debian has no package of it, and compiling it takes minutes.
if ! command -v helm >/dev/null; then
  echo "ci: installing Helm"
  micromamba create -qy -p "$work/helm" -c conda-forge kubernetes-helm >/dev/null ||
    GOBIN="$work/helm/bin" go install helm.sh/helm/v4/cmd/helm@v4.2.0
  PATH="$PATH:$work/helm/bin"
fi
