#!/usr/bin/env bash
# The compiler wrapper of `make test`. Plain Cargo commands do not use it.
#
# Unoptimised code spends most of its time calling small functions of the standard library. This wrapper makes LLVM
# inline them in libraries, without any other optimisation. `opt-level = 1` would take four times as long to compile.
# docs/performance.md gives the measured effect.
case " $* " in
    # A crate is optimised for its users. Its own unit tests finish sooner than optimising them would take.
    *" -C opt-level="*" --test "* | *" --test "*" -C opt-level="*) exec "$@" -Copt-level=0 -Cdebug-assertions=off ;;
    *" -C opt-level="*) exec "$@" ;;
    *" --crate-type lib "*) ;;
    *) exec "$@" ;;
esac
# Large crates in which the tests spend little time.
case ${CARGO_PKG_NAME:-} in
    syn | napi* | pyo3* | jsonschema* | *regex* | num-* | zerocopy | axum* | h2) exec "$@" ;;
    aho-corasick | cargo_metadata | cc | encoding_rs | indicatif | insta | rcgen | referencing | rustix | rustls* | similar | tiny_http) exec "$@" ;;
esac
exec "$@" '-Cpasses=cgscc(inline,function(sroa,instsimplify,simplifycfg,memcpyopt))' '-Cllvm-args=-inline-threshold=30 -inlinehint-threshold=100'
