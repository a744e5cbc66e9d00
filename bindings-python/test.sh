#!/usr/bin/env bash
# pytest, the examples and, where their sources have changed, the type checkers: mypy, stubtest and (where there is Node) pyright.
# With --hosts, runs only the tests marked `long`, which include those under Ansible, Gunicorn, Celery and pytest-xdist.
# With --install, only installs the package.
# Needs Python 3.10 or newer with venv, and Rust. Everything is kept in target/python.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
python=${PYTHON:-python3}
packages=("ansible-core>=2.17" pytest==9.2.0 pytest-asyncio==1.5.0 pytest-timeout==2.4.0 mypy==2.4.1 pyright==1.1.414 rich==15.0.0
    # What people use beside this package.
    "pandas==3.1.2; python_version >= '3.11'" "pandas==2.3.3; python_version < '3.11'" pydantic==2.14.4 fastapi==0.168.3 httpx==0.29.0)
native=$(bash tools/build/compile.sh _native)
# Hundreds of processes would compile the same modules.
unset PYTHONDONTWRITEBYTECODE
mkdir -p target/python
cd target/python

# Whether FILE says that what is named on standard input was done already.
is_done() { # FILE
    cmp --silent - "$1"
}

environment=$("$python" -VV; printf '%s\n' "$root" "${packages[@]}")
if ! is_done environment.done <<<"$environment"; then
    rm -rf venv
    "$python" -m venv venv
    venv/bin/pip install --quiet --no-compile --disable-pip-version-check "${packages[@]}"
    echo "$PWD/installed" >"$(venv/bin/python -c 'import sysconfig; print(sysconfig.get_path("purelib"))')/palette-maas.pth"
    echo "$environment" >environment.done
fi

# As a wheel installs it: outside of the sources, the native module beside the rest. `make packages` tries the wheel itself.
rm -rf installed
mkdir installed
cp -r "$root/bindings-python/python/palette_maas" installed/
ln -s "$native" installed/palette_maas/_native.abi3.so

[ "${1:-}" = --install ] && exit

tests=(-m "not long" "$root/bindings-python/tests")
if [ "${1:-}" = --hosts ]; then
    tests=(-m long "$root"/bindings-python/{tests,host_tests})
    venv/bin/pip install --quiet --no-compile --disable-pip-version-check celery==5.7.0 gunicorn==27.0.1 pytest-xdist==3.9.0
fi
PYTEST_PLUGINS=palette_maas._pytest venv/bin/python -m pytest -c "$root/bindings-python/pyproject.toml" --rootdir "$PWD" -p no:cacheprovider \
    --timeout "${TEST_TIME_LIMIT:-1200}" "${tests[@]}"
[ "${1:-}" = --hosts ] && exit
for example in "$root"/examples/python/*.py; do
    echo "== $example"
    venv/bin/python "$example"
done

typed=("$root"/bindings-python/{test.sh,bench_plans.py,bench_waits.py,pyproject.toml,src,python,type_tests} "$root/examples/python")
sources=$(find "${typed[@]}" -type f ! -name '*.pyc' -exec cksum {} + | sort)
is_done types.done <<<"$sources" && exit
checked=("$root/bindings-python/type_tests" "$root/examples/python")
venv/bin/python -m mypy --cache-dir mypy --strict "${checked[@]}" "$root"/bindings-python/bench_{plans,waits}.py
venv/bin/python -m mypy --cache-dir mypy --strict "$root/bindings-python/python/palette_maas"
venv/bin/python -m mypy.stubtest palette_maas._native
if command -v node >/dev/null; then
    rm -rf types
    mkdir types
    for folder in "${checked[@]}"; do cp "$folder"/*.py types/; done
    echo '{"typeCheckingMode": "strict", "reportUnnecessaryTypeIgnoreComment": "error"}' >types/pyrightconfig.json
    venv/bin/pyright --pythonpath venv/bin/python -p types
fi
echo "$sources" >types.done
