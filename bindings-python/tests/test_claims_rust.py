"""The manual's rules for Rust hold for every signature in the clients' `#[calls]` blocks."""

import re
from functools import cache
from typing import NamedTuple

from test_claims_calls import ROOT

SOURCE = "\n".join(
    re.sub(r"(?m)^\s*//.*\n", "", path.read_text(encoding="utf-8"))
    for api in ("maas", "palette")
    for path in sorted((ROOT / f"{api}-client/src").rglob("*.rs"))
)


class Signature(NamedTuple):
    name: str
    is_async: bool
    arguments: dict
    result: str


@cache
def list_signatures():
    signatures = []
    blocks = re.findall(r"(?ms)^#\[calls\b.*?^impl (\w+) \{(\}|.*?^\})", SOURCE)
    assert len(blocks) == SOURCE.count("#[calls")
    for owner, block in blocks:
        text = re.sub(r"#\[.*?\]", "", block)
        found = re.findall(r"(?s)pub (async )?fn (\w+)[^(]*\(([^{;]*)\)\s+-> ([^{;]+)", text)
        assert len(found) == len(re.findall(r"pub (async )?fn ", text)), owner
        for prefix, name, arguments, result in found:
            types = dict(re.findall(r"(?s)(\w+): (.+?),?\s*(?=\b\w+: |$)", arguments))
            signatures.append(Signature(f"{owner}::{name}", bool(prefix), types, result.strip()))
    assert len(signatures) > 700
    return signatures


def test_options_are_the_last_argument():
    options = set(re.findall(r"(?ms)^#\[options\b.*?^pub struct (\w+)", SOURCE))
    uses = [(it, name) for it in list_signatures() for name, kind in it.arguments.items() if kind[1:] in options]
    assert len(uses) > 200
    # The options of a wait follow the call's own options.
    assert {it.name for it, name in uses if name != [key for key in it.arguments if key != "wait"][-1]} == {
        "BasicOciRegistries::create",
        "EcrRegistries::create",
        "Machines::apply_each",
        "Machines::borrow",
        "Machines::plan_each",
    }


def test_every_call_returns_a_pager_or_a_future_that_fails_with_error():
    """`#[calls]` turns an `async fn` into a function that returns a `Call<T>`."""
    others = [it for it in list_signatures() if not it.result.startswith(("Pager<", "Call<"))]
    # `borrow` returns the error of its closure.
    assert [it.name for it in others if not (it.is_async and it.result.endswith(", Error>"))] == ["Machines::borrow"]


def test_every_ip_address_in_a_call_or_a_field_is_a_string():
    values = re.findall(r"(?m)^ +pub (\w+): (.+),$", SOURCE)
    values += [value for it in list_signatures() for value in [*it.arguments.items(), (it.name, it.result)]]
    assert sum(bool(re.search(r"(^|_)(ips?|cidr)(_|$)", name)) for name, _ in values) > 40
    assert [name for name, kind in values if re.search(r"\b(Ip|Socket)(v4|v6)?(Addr|Net)\b", kind)] == []
