# Thin on purpose: each target is one command that can also be typed.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.PHONY: help demo cluster-api generate test lint rust rust-quick rust-long python node docs live prove bench packages image licences clean

# Clippy is the compiler with more lints: what it builds is linted and can be run, so that `make test` compiles everything once.
lint rust-quick rust-long python node docs: export RUSTC_WORKSPACE_WRAPPER = clippy-driver
lint rust-quick rust-long python node docs: export CLIPPY_ARGS = -Dwarnings
# With large pages of memory the compiler takes a tenth less time.
ifneq ($(wildcard /sys/kernel/mm/transparent_hugepage),)
export MALLOC_CONF ?= thp:always,metadata_thp:always
endif

help: ## This list.
	@grep -E '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:[^#]*## /\t/' | expand -t12

demo: ## Plan, create, roll and delete a cluster on simulated servers. Needs only a Rust toolchain.
	@CARGO_INCREMENTAL=0 cargo run --quiet --locked -p examples --bin cluster-lifecycle

test: lint ## Everything that CI runs, the languages side by side.
	@$(MAKE) --no-print-directory --assume-old=lint -j $(if $(filter output-sync,$(.FEATURES)),--output-sync=target) rust python node docs

generate: ## Writes everything that is generated: schemas, types, tables, expected decisions.
	@cargo run --quiet --locked -p generate

lint: ## Format and lints.
	cargo fmt --all --check
	bash tests/compile.sh

cargo_test = cargo --config tests/optimised.toml test --locked --quiet --no-fail-fast --workspace
# These never wait for a clock, and take minutes: they get the processors whenever the others wait.
long = every_edit:: several_programs::

rust: rust-quick rust-long ## The Rust tests, and whether what is generated is current.

# A third of their time tests wait for simulated servers.
rust-quick: export RUST_TEST_THREADS ?= $(shell echo $$((2 * $$(getconf _NPROCESSORS_ONLN))))
rust-quick: lint
	$(cargo_test) --tests -- $(long:%=--skip %)

rust-long: lint
	nice -n 5 $(cargo_test) --test it -- $(long)
	nice -n 5 tests/targets.sh

python: ## pytest, the examples, mypy, stubtest and pyright.
	bash bindings-python/test.sh

node: ## node:test, vitest, jest, the examples and tsc.
	bash bindings-node/test.sh

bench: ## Figures beside their targets: the engine, Python and Node against Rust, the MAAS clients against python-libmaas.
	cargo bench --locked -p lifecycle-core --bench engine --bench search
	cargo bench --locked -p lifecycle-driver --bench pools
	bash tests/bench.sh

# A program whose variables are set in part says itself what is missing.
maas = $(or $(MAAS_URL),$(MAAS_API_URL),$(MAAS_API_KEY),$(ARGS))
palette = $(or $(PALETTE_URL),$(SPECTROCLOUD_HOST),$(PALETTE_API_KEY),$(SPECTROCLOUD_APIKEY),$(PALETTE_ARGS))

live: ## The main calls against your MAAS and your Palette; ARGS="--machine NAME" and PALETTE_ARGS="--cluster NAME" let it use these.
	@$(if $(maas)$(palette),,echo 'Set MAAS_URL and MAAS_API_KEY, or PALETTE_URL and PALETTE_API_KEY, or all of them' >&2; exit 2;) \
	failed=0; \
	$(if $(maas),cargo run --quiet --locked -p examples --bin maas-live -- $(ARGS) || failed=1;) \
	$(if $(palette),cargo run --quiet --locked -p examples --bin palette-live -- $(PALETTE_ARGS) || failed=1;) \
	exit $$failed

prove: export PROVE = 1
prove: ## The engine's searches, random fleets and growth, a hundred clusters at once, machine pools in a hundred storms, a month of broken servers, every edit of every field, fifty lives of clusters with several programs, another client on the simulated region, the page of a plan in a browser.
	cargo test --locked --release -p lifecycle-core --test it -- --nocapture search:: fleets:: hostile_json:: golden::
	cargo test --locked --release -p lifecycle-core --test growth -- --nocapture
	cargo test --locked --release -p testbed --test it soak::
	cargo test --locked --release -p lifecycle-driver --test it -- machine_pools_proof:: every_edit:: several_programs:: whoever_can_be_mended
	cargo test --locked --release -p lifecycle-driver --test it -- --ignored several_programs_restart
	bash tests/libmaas.sh
	bash tests/page.sh

cluster-api: ## Clusters through Cluster API's real controllers. Needs Go 1.25 or newer; building them takes 11 minutes of processor time once.
	tests/management-cluster/management-cluster build
	cargo test --locked -p lifecycle-driver --test it -- --ignored --nocapture cluster_api

docs: lint ## The examples in the documentation of the crates, and its pages without warnings, in target/doc.
	RUSTDOC=tests/rustdoc.sh nice -n 5 $(cargo_test) --doc

packages: ## Everything that is published, for this machine: packed, installed, run, and measured, in target/packages. PLATFORM=linux-arm64 packs for another one.
	bash tests/packages.sh

image: ## A container image of the command, in target/packages/palette-maas-image.tar. PLATFORM=linux-arm64 is for the other processor.
	bash tests/packages/image.sh

licences: ## THIRD-PARTY.txt anew: the licences of all libraries in the packages, on every platform. Takes minutes.
	@cargo about --version >/dev/null 2>&1 || { echo 'cargo-about is missing: cargo install --locked cargo-about --features cli' >&2; exit 2; }
	cargo about generate --offline --locked --workspace --manifest-path Cargo.toml --config tests/packages/licences.toml --output-file THIRD-PARTY.txt tests/packages/licences.hbs
	sed -i 's/[[:blank:]]*$$//' THIRD-PARTY.txt

clean: ## Removes what the targets made.
	rm -rf target .venv
