"""HTML rendering for Jupyter notebooks."""

from __future__ import annotations

from collections.abc import Iterable
from html import escape
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .lifecycle_types import Plan


def plan(plan: Plan) -> str:
    """Renders a plan as HTML: the totals, then the steps with their times and reasons, then the risks."""
    peak = ", ".join(f"{pool} {count}" for pool, count in plan.peak_machines.items())
    least = ", ".join(f"{pool} {count}" for pool, count in plan.min_available.items())
    figures = {
        "estimated time": f"{plan.duration_p50_s // 60}m (90th percentile: {plan.duration_p90_s // 60}m)",
        "peak machines": peak,
        "minimum available nodes": least,
    }
    notes = [("blocker", finding) for finding in plan.blockers] + [("risk", finding) for finding in plan.risks]
    start = plan.steps[0].at_ms if plan.steps else 0
    rows = []
    for step in plan.steps:
        minutes, seconds = divmod((step.at_ms - start) // 1000, 60)
        for action in step.actions:
            why = next((explain.message for explain in step.why if action.id.startswith(explain.subject)), "")
            rows.append(_row([f"+{minutes}:{seconds:02}", action.id, getattr(action, "system_id", ""), why]))
    return (
        f"<p><b>{'Feasible' if plan.feasible else 'NOT feasible'}</b></p>"
        f"<table>{''.join(_row([name, value]) for name, value in figures.items())}</table>"
        f"<table><thead>{_row(['time', 'action', 'machine', 'reason'], 'th')}</thead><tbody>{''.join(rows)}</tbody></table>"
        f"<ul>{''.join(f'<li>{kind}: {escape(str(finding))}</li>' for kind, finding in notes)}</ul>"
    )


def _row(cells: Iterable[str], kind: str = "td") -> str:
    return "<tr>" + "".join(f'<{kind} style="text-align: left">{escape(cell)}</{kind}>' for cell in cells) + "</tr>"
