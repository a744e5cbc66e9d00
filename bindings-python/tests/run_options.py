"""The options of `apply`, each with a document whose result it changes."""

from driver_methods import DOCUMENTS

CLUSTER = DOCUMENTS["cluster"]
POOLS = DOCUMENTS["pools"]
UPGRADE = CLUSTER | {"cluster_profile": {"name": "maas-infra", "version": "1.1.0"}}
TOO_LARGE = CLUSTER | {"workers": [{"name": "web", "size": 99, "machines": CLUSTER["control_plane"]["machines"]}]}
APPROVED = {"approve_repave": True}
# The document, the options and the result. Without its option, each has another result.
CLUSTER_CASES = {
    "approve_repave": (UPGRADE, APPROVED, "ok"),
    "wait_for_approval": (UPGRADE, {"wait_for_approval": True}, "TIMEOUT"),
    "max_lost": (UPGRADE, APPROVED | {"max_lost": 0}, "TOO_MANY_LOST"),
    "timeout": (UPGRADE, APPROVED | {"timeout": 60}, "TIMEOUT"),
    "ignore_blockers": (TOO_LARGE, {"ignore_blockers": True}, "TIMEOUT"),
}
