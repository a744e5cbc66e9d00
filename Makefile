# The targets are thin wrappers, so you can also run their commands directly.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.PHONY: help prerequisites demo cluster-api kubernetes helm generate test test-long test-matrix lint lint-scripts lint-benchmarks rust rust-quick rust-long python python-hosts node node-hosts compatibility docs doctests doc-links manual site live prove explore mutants bench packages image licences clean

share_test_build = demo lint lint-benchmarks rust-quick rust-long test-matrix python python-hosts node node-hosts compatibility doctests doc-links
# Compiling with clippy-driver lints the code and produces runnable programs, so `make test` compiles everything only once.
# A separate `cargo clippy` would check every dependency and crate a second time.
$(share_test_build): export RUSTC_WORKSPACE_WRAPPER = clippy-driver
# A newer Clippy adds lints, so only CI and `DENY_WARNINGS=1` fail on them.
$(share_test_build): export CLIPPY_ARGS = $(if $(CI)$(DENY_WARNINGS),-Dwarnings,--cap-lints=warn)
# Huge pages make the compiler about 10% faster.
ifneq ($(wildcard /sys/kernel/mm/transparent_hugepage),)
export MALLOC_CONF ?= thp:always,metadata_thp:always
endif

programs = $(or $(CARGO_TARGET_DIR),target)/debug

help: ## List these targets.
	@grep -E '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:[^#]*## /\t/' | expand -t12

demo: ## Plan, create, upgrade and delete a cluster on the simulator. Needs only Rust.
	@bash tools/build/demo.sh

# The suites run side by side, so a failure can be far from the end of the output.
test: prerequisites lint-scripts lint ## Run the linters and the test suites of all languages.
	@set -o pipefail; $(MAKE) --no-print-directory --assume-old=lint -j $(if $(filter output-sync,$(.FEATURES)),--output-sync=target) rust-quick python node doctests manual 2>&1 \
		| tee $(programs)/test.log || { echo 'Failed suites:'; grep -a -B40 '\*\*\* \[' $(programs)/test.log; exit 2; }

prerequisites:
	@bash tools/build/prerequisites.sh

test-long: rust-long python-hosts node-hosts doc-links ## Run the long searches, the exhaustive tables, the host programs, rustdoc and `make compatibility`, which `make test` leaves out.
	@# Not a prerequisite, because it reinstalls the packages that the host suites use.
	@$(MAKE) --no-print-directory --assume-old=lint compatibility

generate: ## Update the generated files: schemas, bindings, reference pages and the command output in the manual.
	@cargo build --quiet --locked -p generate -p command-line
	@$(programs)/generate
	@$(or $(PYTHON),python3) -B tools/manual/capture.py --binary $(programs)/palette-maas

lint: ## Check formatting and run Clippy.
	cargo fmt --all --check
	bash tools/build/compile.sh

lint-scripts: ## Run Ruff, ESLint and ShellCheck. Needs no Rust build.
	bash tools/lint/run.sh

lint-benchmarks: ## Build the benchmarks with Clippy. `make test` omits them.
	cargo --config tools/build/optimised.toml build --locked --workspace --bench '*'

cargo_test = cargo --config tools/build/optimised.toml test --locked --quiet --no-fail-fast --workspace
long = $(shell grep '^[a-z_:]' tests/long-tests.txt)
# The long tests that repeat every edit of a document: in other documents, with interruptions, and with a revert.
matrix = _apply_matches_preview_ _takes_down_only_the_machines_ document_edits::revert_

# These tests are reported as ignored, and then run if what they need is there.
optional = $(if $(VENDOR_SPECS),conformance::) \
	$(if $(REQUIRE_KUBECTL)$(shell command -v kubectl),kubectl_can_drain_a_node_of_the_fake_cluster)

rust: rust-quick rust-long test-matrix ## Run all Rust tests, and check that the generated files are up to date.

# Some tests wait for child processes or real time, so run two per core.
rust-quick: export RUST_TEST_THREADS ?= $(shell echo $$((2 * $$(getconf _NPROCESSORS_ONLN))))
rust-quick: lint
	$(cargo_test) --tests -- $(long:%=--skip %)
	$(if $(strip $(optional)),$(cargo_test) --test it -- --ignored $(optional))
	$(if $(shell command -v helm),$(cargo_test) --test helm -- --ignored)

rust-long test-matrix: export TEST_TIME_LIMIT ?= 2400
rust-long: lint
	tools/build/targets.sh & $(cargo_test) --tests -- $(long) $(matrix:%=--skip %); tests=$$?; wait $$! && exit $$tests

test-matrix: lint ## Run every document edit in every variant, and build every Cargo feature, which `make test-long` leaves out.
	tools/build/features.sh & $(cargo_test) --test it -- $(matrix); tests=$$?; wait $$! && exit $$tests

python: ## Run pytest, the Python examples, mypy, stubtest and pyright.
	bash bindings-python/test.sh

python-hosts: ## Run the Python package under Ansible, Gunicorn, Celery and pytest-xdist, and its other long tests.
	bash bindings-python/test.sh --hosts

node: ## Run node:test, the Node.js examples and tsc.
	bash bindings-node/test.sh

node-hosts: ## Run the Node.js package under bundlers, vitest and jest, and publish it to a local registry.
	bash bindings-node/test.sh --hosts

compatibility: lint ## Check this build against the manual of the last release. Set ALL=1 to include the unchanged examples.
	bash tools/compatibility/run.sh $(if $(ALL),--all)

bench: ## Run the benchmarks and compare the results with their targets. Needs Valgrind.
	bash tools/bench.sh

# If only some of the variables are set, the program runs and reports which are missing.
maas = $(or $(MAAS_URL),$(MAAS_API_URL),$(MAAS_API_KEY),$(ARGS))
palette = $(or $(PALETTE_URL),$(SPECTROCLOUD_HOST),$(PALETTE_API_KEY),$(SPECTROCLOUD_APIKEY),$(PALETTE_ARGS))

live: ## Test against your own MAAS and Palette. To allow changes, set ARGS="--machine NAME" or PALETTE_ARGS="--cluster NAME".
	@$(if $(maas)$(palette),,echo 'Set MAAS_URL and MAAS_API_KEY, or PALETTE_URL and PALETTE_API_KEY, or all of them' >&2; exit 2;) \
	failed=0; \
	$(if $(maas),cargo run --quiet --locked -p examples --bin maas-live -- $(ARGS) || failed=1;) \
	$(if $(palette),cargo run --quiet --locked -p examples --bin palette-live -- $(PALETTE_ARGS) || failed=1;) \
	exit $$failed

simulation = cargo test --locked --release -p lifecycle-driver --test simulation -- --nocapture --test-threads 1

prove explore: export PROVE = 1
prove: ## Run the long tests with fixed seeds: exhaustive searches, soak tests, fault injection, python-libmaas compatibility and a browser check.
	cargo test --locked --release -p lifecycle-core --test it -- --nocapture search:: fleets:: hostile_json:: golden:: large_pools::
	cargo test --locked --release -p lifecycle-core --test repair -- --nocapture --test-threads 2
	cargo test --locked --release -p lifecycle-core --test growth -- --ignored --nocapture
	cargo test --locked --release -p testbed --test it soak::
	cargo test --locked --release -p lifecycle-driver --test it -- unrelated_settings:: document_edits:: concurrent_controllers:: repair_soak adoption::
	bash tests/libmaas.sh
	bash tests/page.sh
	$(simulation)

explore: export PROPTEST_RNG_SEED := $(or $(PROPTEST_RNG_SEED),$(shell echo $$RANDOM$$RANDOM))
explore: ## Run the property tests, the random fleets and the whole-system simulation with fresh seeds.
	@echo "To repeat the property tests, set PROPTEST_RNG_SEED=$$PROPTEST_RNG_SEED"
	env -u PROVE $(MAKE) --no-print-directory rust-quick
	cargo test --locked --release -p lifecycle-core --test it -- fleets:: large_pools::
	SEEDS=fresh $(simulation) random_histories

mutants: ## Check that the engine's quick tests catch a sample of its mutants. Set SEED, COUNT or MATCH. Needs cargo-mutants.
	bash tools/mutants.sh

cluster-api: ## Test against Cluster API's real controllers. Needs Go 1.25 or later; the first build takes 11 minutes of CPU time.
	tests/management-cluster/management-cluster build
	cargo test --locked -p lifecycle-driver --test it -- --ignored --nocapture cluster_api

kubernetes: ## Test drains, fencing and gateway manifests against a real Kubernetes control plane. Needs its programs on PATH, or micromamba.
	cargo build --locked -p command-line
	bash tests/kubernetes/run.sh

helm: ## Compare patched pack values with the real `helm template`. Needs Helm on PATH.
	cargo test --locked -p pack-values --test helm -- --ignored

docs: doctests doc-links ## Run the Rust doctests, and check the doc links of public and private items.

doctests: lint
	nice -n 5 $(cargo_test) --doc

doc-links: lint
	RUSTDOC=tools/build/rustdoc.sh $(cargo_test) --doc

manual: lint ## Check the links in the Markdown files and the command output in the manual.
	bash tools/manual/test.sh

site: ## Build the documentation site in target/site. Needs Python 3.11 or later, Node.js and Rust.
	bash tools/manual/site.sh

packages: ## Build, install and test the release packages in target/packages. Set PLATFORM=linux-arm64 to cross-build.
	bash tools/packages.sh

image: ## Build the container image in target/packages/palette-maas-image.tar. Set PLATFORM=linux-arm64 to cross-build.
	bash tools/packages/image.sh

licences: ## Regenerate THIRD-PARTY.txt, which has the licences of all bundled libraries. Takes several minutes.
	@cargo about --version >/dev/null 2>&1 || { echo 'cargo-about is missing: cargo install --locked cargo-about --features cli' >&2; exit 2; }
	cargo about generate --offline --locked --workspace --manifest-path Cargo.toml --config tools/packages/licences.toml --output-file THIRD-PARTY.txt tools/packages/licences.hbs
	sed -i 's/[[:blank:]]*$$//' THIRD-PARTY.txt

clean: ## Remove target/ and .venv/.
	rm -rf target .venv
