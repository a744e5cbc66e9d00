#!/usr/bin/env bash
# The compiler as `make test` calls it. Code that is not optimised spends its time calling small functions of the standard library: in libraries LLVM inlines
# these and does nothing else. That takes a sixth longer to compile; `opt-level = 1` would take four times as long.
case " $* " in
    # A crate is optimised for those that use it: its own tests take less time than that would.
    *" -C opt-level="*" --test "* | *" --test "*" -C opt-level="*) exec "$@" -Copt-level=0 -Cdebug-assertions=off ;;
    *" -C opt-level="*) exec "$@" ;;
    *" --crate-type lib "*) ;;
    *) exec "$@" ;;
esac
# Large ones in which tests spend little time.
case ${CARGO_PKG_NAME:-} in
    syn | napi* | pyo3* | jsonschema* | *regex* | num-* | zerocopy | axum* | h2) exec "$@" ;;
    aho-corasick | cargo_metadata | cc | encoding_rs | indicatif | insta | rcgen | referencing | rustix | rustls* | similar | tiny_http) exec "$@" ;;
esac
exec "$@" '-Cpasses=cgscc(inline,function(sroa,instsimplify,simplifycfg,memcpyopt))' '-Cllvm-args=-inline-threshold=30 -inlinehint-threshold=100'
