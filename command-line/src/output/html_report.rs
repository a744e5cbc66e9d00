//! Renders plans and runs as a self-contained HTML page, with a timeline of the nodes and a graph of ready nodes.

use std::fmt::Write;

use jiff::{Timestamp, tz::TimeZone};
use lifecycle_core::{Millis, Plan, Verb, duration_text};
use lifecycle_driver::progress::{Detail, ProgressLog};
use lifecycle_driver::stepwise::RunEstimate;
use lifecycle_driver::{Event, EventKind, NodeEventState, Status};

/// Minimum time for which a number of ready nodes must last to appear in the graph.
const MIN_GRAPH_STEP_S: f64 = 2.0;

/// The state of a node during part of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Deploying,
    Ready,
    NotReady,
    Draining,
    Failed,
}

impl Phase {
    const ALL: [Self; 5] = [
        Self::Deploying,
        Self::Ready,
        Self::NotReady,
        Self::Draining,
        Self::Failed,
    ];

    /// Returns `None` for a node that has been removed.
    fn from_node_state(state: &str, is_ready: bool) -> Option<Self> {
        Some(match NodeEventState::from_name(state) {
            NodeEventState::Gone => return None,
            NodeEventState::Deleting => Self::Draining,
            NodeEventState::Failed => Self::Failed,
            _ if is_ready => Self::Ready,
            NodeEventState::NotReady => Self::NotReady,
            _ => Self::Deploying,
        })
    }

    fn css_class(self) -> String {
        self.name().replace(' ', "-")
    }

    fn name(self) -> &'static str {
        match self {
            Self::Deploying => "deploying",
            Self::Ready => "ready",
            Self::NotReady => "not ready",
            Self::Draining => "draining",
            Self::Failed => "failed",
        }
    }
}

#[derive(Debug)]
struct Node {
    name: String,
    pool: String,
    /// The phase changes, with times in seconds from the start. `None` means that the node does not exist.
    phases: Vec<(f64, Option<Phase>)>,
}

impl Node {
    fn set_phase(&mut self, now: f64, phase: Option<Phase>) {
        if self.phases.last().is_none_or(|(_, last)| *last != phase) {
            self.phases.push((now, phase));
        }
    }
}

/// The part of a page for one document.
#[derive(Debug)]
pub(crate) struct Section {
    pub(crate) title: String,
    pub(crate) summary: String,
    pub(crate) timeline: Timeline,
}

/// The phases of all nodes over time, and the steps of a plan or run.
#[derive(Debug)]
pub(crate) struct Timeline {
    start_ms: Millis,
    nodes: Vec<Node>,
    steps: Vec<(f64, String)>,
    end: f64,
}

impl Timeline {
    fn new(start_ms: Option<Millis>, before: Option<&Status>) -> Self {
        let observed_ms = before.map(|snapshot| snapshot.at_ms);
        let now_ms = || Timestamp::now().as_millisecond();
        let nodes = before.into_iter().flat_map(|snapshot| &snapshot.nodes);
        let nodes = nodes.map(|node| Node {
            name: node.name.clone(),
            pool: node.pool.clone(),
            phases: vec![(0.0, Phase::from_node_state(&node.state, node.ready))],
        });
        Self {
            start_ms: start_ms.or(observed_ms).unwrap_or_else(now_ms),
            nodes: nodes.collect(),
            steps: Vec::new(),
            end: 0.0,
        }
    }

    fn get_or_insert_node(&mut self, pool: &str, name: &str) -> &mut Node {
        let index = self
            .nodes
            .iter()
            .position(|node| node.name == name && node.pool == pool);
        let index = index.unwrap_or_else(|| {
            self.nodes.push(Node {
                name: name.to_owned(),
                pool: pool.to_owned(),
                phases: Vec::new(),
            });
            self.nodes.len() - 1
        });
        &mut self.nodes[index]
    }

    /// Builds the timeline of a plan. `described` is the same plan with readable action names.
    pub(crate) fn from_plan(plan: &Plan, described: &Plan, before: Option<&Status>) -> Self {
        let mut timeline = Self::new(plan.steps.first().map(|step| step.at_ms), before);
        let start = timeline.start_ms;
        let seconds = |at_ms: i64| at_ms.saturating_sub(start) as f64 / 1000.0;
        timeline.end = f64::from(plan.duration_p50_s);

        for (index, step) in plan.steps.iter().enumerate() {
            let now = seconds(step.at_ms);
            // A step ends when the next step starts.
            let next = plan
                .steps
                .get(index + 1)
                .map_or(timeline.end, |next| seconds(next.at_ms));
            for action in &step.actions {
                let path = action.path();
                let (Some(pool), Some(name)) = (path.pool(), path.node()) else {
                    continue;
                };
                match &action.verb {
                    Verb::Deploy { .. } => {
                        let node = timeline.get_or_insert_node(pool, name);
                        node.set_phase(now, Some(Phase::Deploying));
                        node.set_phase(next, Some(Phase::Ready));
                    }
                    Verb::Drain { .. } => timeline
                        .get_or_insert_node(pool, name)
                        .set_phase(now, Some(Phase::Draining)),
                    Verb::Release { .. } => timeline
                        .get_or_insert_node(pool, name)
                        .set_phase(next, None),
                    _ => {}
                }
            }
        }

        timeline.steps = described
            .steps
            .iter()
            .map(|step| {
                let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
                (seconds(step.at_ms), actions.join(", "))
            })
            .collect();
        timeline
    }

    /// Builds the timeline of a run from its events.
    pub(crate) fn from_events(events: &[Event], before: Option<&Status>) -> Self {
        let mut timeline = Self::new(events.first().map(|event| event.at_ms), before);
        let start = timeline.start_ms;
        let mut log = ProgressLog::new(Detail::Normal);
        for event in events {
            let now = event.at_ms.saturating_sub(start) as f64 / 1000.0;
            timeline.end = now;
            let line = log.line(event);
            timeline.steps.extend(line.map(|line| (now, line.text)));
            if let EventKind::Node {
                node,
                pool,
                state,
                ready,
                ..
            } = &event.kind
            {
                let phase = Phase::from_node_state(state, *ready);
                timeline
                    .get_or_insert_node(pool, node)
                    .set_phase(now, phase);
            }
        }
        timeline
    }

    /// Returns the number of ready nodes at each phase change.
    fn ready_node_counts_over_time(&self) -> Vec<(f64, usize)> {
        let is_ready = |node: &Node, at: f64| {
            let phase = node.phases.iter().rfind(|(since, _)| *since <= at);
            phase.is_some_and(|(_, phase)| *phase == Some(Phase::Ready))
        };
        let phases = self.nodes.iter().flat_map(|node| &node.phases);
        let mut timestamps: Vec<f64> = phases.map(|(since, _)| *since).collect();
        timestamps.push(0.0);
        timestamps.sort_unstable_by(f64::total_cmp);
        timestamps.dedup();
        // The events of one poll are moments apart. Count only after the last one, or the graph would have spikes.
        let next = timestamps.iter().skip(1).chain([&f64::INFINITY]);
        let lasting = timestamps
            .iter()
            .zip(next)
            .filter(|(at, next)| *next - *at >= MIN_GRAPH_STEP_S);
        let counted = lasting.map(|(&at, _)| {
            let ready = self.nodes.iter().filter(|node| is_ready(node, at));
            (at, ready.count())
        });
        counted.collect()
    }

    fn to_svg(&self) -> String {
        const LEFT: f64 = 190.0;
        const WIDTH: f64 = 800.0;
        const ROW: f64 = 22.0;
        const GRAPH: f64 = 60.0;

        let end = self.end.max(1.0);
        let x = |at: f64| LEFT + WIDTH * at.min(end) / end;
        let top = GRAPH + 30.0;
        let height = top + ROW * self.nodes.len() as f64 + 24.0;

        let mut svg = format!(
            "<svg viewBox=\"0 0 {:.0} {height:.0}\">",
            LEFT + WIDTH + 30.0
        );
        for at in axis_ticks(end) {
            let x = x(at);
            let bottom = height - 18.0;
            let _ = write!(
                svg,
                "<line class=\"grid\" x1=\"{x:.1}\" x2=\"{x:.1}\" y1=\"10\" y2=\"{bottom:.0}\"/>\
                 <text x=\"{x:.1}\" y=\"{:.0}\" text-anchor=\"middle\">{}</text>",
                height - 4.0,
                format_elapsed_time(at)
            );
        }

        let ready = self.ready_node_counts_over_time();
        let most = ready.iter().map(|(_, count)| *count).max().unwrap_or(0);
        let y = |count: usize| 10.0 + GRAPH * (1.0 - count as f64 / most.max(1) as f64);
        let mut path = format!("M{:.1} {:.1}", x(0.0), y(0));
        for (index, (at, count)) in ready.iter().enumerate() {
            let until = ready.get(index + 1).map_or(end, |(next, _)| *next);
            let _ = write!(
                path,
                "L{:.1} {y:.1}L{:.1} {y:.1}",
                x(*at),
                x(until),
                y = y(*count)
            );
        }
        let _ = write!(
            svg,
            "<path class=\"count\" d=\"{path}L{:.1} {:.1}Z\"/>\
             <text x=\"0\" y=\"44\">Ready nodes</text>\
             <text x=\"{scale}\" y=\"14\" text-anchor=\"end\">{}</text>\
             <text x=\"{scale}\" y=\"{:.0}\" text-anchor=\"end\">0</text>",
            x(end),
            y(0),
            most.max(1),
            y(0) + 4.0,
            scale = LEFT - 8.0,
        );

        for (row, node) in self.nodes.iter().enumerate() {
            let y = top + ROW * row as f64;
            let name = escape_html(&format!("{} ({})", node.name, node.pool));
            let _ = write!(svg, "<text x=\"0\" y=\"{:.0}\">{name}</text>", y + 12.0);
            for (index, (since, phase)) in node.phases.iter().enumerate() {
                let Some(phase) = phase else { continue };
                let next = node.phases.get(index + 1);
                let until = next.map_or(end, |(next, _)| *next);
                let class = phase.css_class();
                let phase = phase.name();
                let from = x(*since);
                let to = x(until);
                let _ = write!(
                    svg,
                    "<rect class=\"{class}\" x=\"{from:.1}\" y=\"{y:.0}\" width=\"{:.1}\" height=\"15\" rx=\"2\">\
                     <title>{name}: {phase} from {} to {}</title></rect>",
                    (to - from).max(1.0),
                    format_elapsed_time(*since),
                    format_elapsed_time(until)
                );
            }
        }

        svg + "</svg>"
    }
}

impl Section {
    fn to_html(&self) -> String {
        let title = escape_html(&self.title);
        let summary = escape_html(&self.summary);
        let start = Timestamp::from_millisecond(self.timeline.start_ms).unwrap_or_default();
        let start = start.to_zoned(TimeZone::system());
        let steps = self.timeline.steps.iter();
        let steps = steps.map(|(at, what)| {
            format!(
                "<tr><td>{}<td>{}",
                format_elapsed_time(*at),
                escape_html(what)
            )
        });
        let steps: Vec<String> = steps.collect();
        let key = Phase::ALL.map(|phase| {
            let class = phase.css_class();
            let name = phase.name();
            format!("<span style=\"background: var(--{class})\"></span>{name}")
        });
        if self.timeline.steps.is_empty() {
            return format!("<h1>{title}</h1>\n<pre>{summary}</pre>\n");
        }

        let chart = if self.timeline.nodes.is_empty() {
            String::new()
        } else {
            format!(
                "<p class=\"key\">Node states:{}</p>\n{}\n",
                key.concat(),
                self.timeline.to_svg()
            )
        };
        format!(
            "<h1>{title}</h1>\n<p>Start time: {}</p>\n<pre>{summary}</pre>\n{chart}\
             <h2>Steps</h2>\n<table>\n<tr><th>Elapsed<th>Step\n{}\n</table>\n",
            start.strftime("%Y-%m-%d %H:%M:%S %:z"),
            steps.join("\n"),
        )
    }
}

/// Moves each plan to the time at which its document starts. Without an estimate, they follow each other.
pub(crate) fn schedule_sections(sections: &mut [Section], estimate: Option<&RunEstimate>) {
    let mut serial_ms = 0;
    for (index, section) in sections.iter_mut().enumerate() {
        let start_s = estimate.and_then(|estimate| estimate.start_s(index));
        section.timeline.start_ms += start_s.map_or(serial_ms, lifecycle_core::ms_of);
        serial_ms += (section.timeline.end * 1000.0) as Millis;
    }
}

/// `totals` ends the page, unless it is empty.
pub(crate) fn render_page(sections: &[Section], totals: &str) -> String {
    let titles: Vec<&str> = sections.iter().map(|section| &*section.title).collect();
    let mut sections: Vec<String> = sections.iter().map(Section::to_html).collect();
    if !totals.is_empty() {
        sections.push(format!(
            "<h1>All documents</h1>\n<pre>{}</pre>\n",
            escape_html(totals.trim_end())
        ));
    }
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{}</style>\n{}</html>\n",
        escape_html(&titles.join(", ")),
        include_str!("html_report.css"),
        sections.concat(),
    )
}

/// Returns the times of the axis labels in seconds: the multiples of a round interval up to `end`.
fn axis_ticks(end: f64) -> impl Iterator<Item = f64> {
    const MAX_INTERVALS: u32 = 8;
    const MINUTE: f64 = 60.0;
    const HOUR: f64 = 60.0 * MINUTE;
    const DAY: f64 = 24.0 * HOUR;
    let shortest = end / f64::from(MAX_INTERVALS);
    let counts = [1.0, 2.0, 5.0, 10.0, 15.0, 30.0];
    let hours = [1.0, 2.0, 3.0, 6.0, 12.0].map(|count| count * HOUR);
    let minutes = counts.map(|count| count * MINUTE);
    let mut intervals = counts.into_iter().chain(minutes).chain(hours);
    let interval = intervals.find(|interval| *interval >= shortest);
    let interval = interval.unwrap_or((shortest / DAY).ceil() * DAY);
    let ticks = (0..=MAX_INTERVALS).map(move |index| f64::from(index) * interval);
    ticks.take_while(move |at| *at <= end)
}

fn format_elapsed_time(seconds: f64) -> String {
    duration_text(seconds.round() as u32)
}

fn escape_html(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn build_test_node_event(at_ms: i64, name: &str, state: &str, ready: bool) -> Event {
        let kind = EventKind::Node {
            node: name.to_owned(),
            pool: "workers".to_owned(),
            state: state.to_owned(),
            ready,
            zone: None,
        };
        Event::new(at_ms, kind)
    }

    #[test]
    fn time_axis_has_round_ticks() {
        let minutes = |end: f64| Vec::from_iter(axis_ticks(end * 60.0).map(|at| at / 60.0));
        assert_eq!(
            minutes(111.0),
            [0.0, 15.0, 30.0, 45.0, 60.0, 75.0, 90.0, 105.0]
        );
        assert_eq!(minutes(17.0), [0.0, 5.0, 10.0, 15.0]);
        assert_eq!(minutes(30.0 * 1440.0)[1], 4.0 * 1440.0);
        assert_eq!(Vec::from_iter(axis_ticks(1.0)), [0.0, 1.0]);
    }

    #[test]
    fn html_report_renders_the_node_timeline_with_escaped_names() {
        let events = [
            build_test_node_event(0, "old", "Running", true),
            build_test_node_event(60_000, "<new>", "Provisioning", false),
            build_test_node_event(120_000, "<new>", "Running", true),
            build_test_node_event(180_000, "old", "Deleting", false),
            build_test_node_event(240_000, "old", "Gone", false),
            build_test_node_event(299_990, "<new>", "NotReady", false),
            build_test_node_event(300_000, "<new>", "Running", true),
        ];

        let timeline = Timeline::from_events(&events, None);
        let ready = [
            (0.0, 1),
            (60.0, 1),
            (120.0, 2),
            (180.0, 1),
            (240.0, 1),
            (300.0, 1),
        ];
        assert_eq!(timeline.ready_node_counts_over_time(), ready);

        let page = render_page(
            &[Section {
                title: "a & b".to_owned(),
                summary: "done".to_owned(),
                timeline,
            }],
            "",
        );
        assert!(
            page.contains("&lt;new&gt; (workers): deploying from 1m to 2m"),
            "{page}"
        );
        assert!(page.contains("<h1>a &amp; b</h1>") && !page.contains("<new>"));
    }
}
