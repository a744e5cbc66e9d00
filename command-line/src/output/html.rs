//! Plans or runs as one HTML page that needs nothing else: nodes over time, and how many are ready.

use std::fmt::Write;

use jiff::{Timestamp, tz::TimeZone};
use lifecycle_core::{Millis, Plan, Verb, duration_text};
use lifecycle_driver::{Event, EventKind, Look};

/// What a node does for a while.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Coming,
    Ready,
    Leaving,
    Failed,
}

impl Phase {
    const ALL: [Self; 4] = [Self::Coming, Self::Ready, Self::Leaving, Self::Failed];

    fn name(self) -> &'static str {
        match self {
            Self::Coming => "coming",
            Self::Ready => "ready",
            Self::Leaving => "leaving",
            Self::Failed => "failed",
        }
    }
}

#[derive(Debug)]
struct Node {
    name: String,
    pool: String,
    /// Since when it does what, or is not there; times are seconds from the beginning.
    phases: Vec<(f64, Option<Phase>)>,
}

impl Node {
    fn turns(&mut self, now: f64, phase: Option<Phase>) {
        if self.phases.last().is_none_or(|(_, last)| *last != phase) {
            self.phases.push((now, phase));
        }
    }
}

/// What a page says of one document.
#[derive(Debug)]
pub(crate) struct Chapter {
    pub(crate) title: String,
    /// Text for people.
    pub(crate) summary: String,
    pub(crate) timeline: Timeline,
}

/// Nodes over time.
#[derive(Debug)]
pub(crate) struct Timeline {
    start_ms: Millis,
    nodes: Vec<Node>,
    steps: Vec<(f64, String)>,
    end: f64,
}

impl Timeline {
    fn new(start_ms: Option<Millis>, before: Option<&Look>) -> Self {
        let seen_ms = before.map(|look| look.at_ms);
        let now_ms = || Timestamp::now().as_millisecond();
        let nodes = before.into_iter().flat_map(|look| &look.nodes);
        let nodes = nodes.map(|node| Node {
            name: node.name.clone(),
            pool: node.pool.clone(),
            phases: vec![(
                0.0,
                Some(if node.ready {
                    Phase::Ready
                } else {
                    Phase::Coming
                }),
            )],
        });
        Self {
            start_ms: start_ms.or(seen_ms).unwrap_or_else(now_ms),
            nodes: nodes.collect(),
            steps: Vec::new(),
            end: 0.0,
        }
    }

    fn node(&mut self, pool: &str, name: &str) -> &mut Node {
        let place = self
            .nodes
            .iter()
            .position(|it| it.name == name && it.pool == pool);
        let place = place.unwrap_or_else(|| {
            self.nodes.push(Node {
                name: name.to_owned(),
                pool: pool.to_owned(),
                phases: Vec::new(),
            });
            self.nodes.len() - 1
        });
        &mut self.nodes[place]
    }

    /// What is to happen; `words` is the same plan in words.
    pub(crate) fn of_plan(plan: &Plan, words: &Plan, before: Option<&Look>) -> Self {
        let mut line = Self::new(plan.steps.first().map(|step| step.at_ms), before);
        let start = line.start_ms;
        let seconds = |at_ms: i64| at_ms.saturating_sub(start) as f64 / 1000.0;
        line.end = f64::from(plan.duration_p50_s);
        for (place, step) in plan.steps.iter().enumerate() {
            let now = seconds(step.at_ms);
            // The next step begins when this one has done its work.
            let next = plan
                .steps
                .get(place + 1)
                .map_or(line.end, |next| seconds(next.at_ms));
            for action in &step.actions {
                let mut parts = action.id.split('/').skip(1);
                let (Some(pool), Some(name)) = (parts.next(), parts.next()) else {
                    continue;
                };
                match &action.verb {
                    Verb::Deploy { .. } => {
                        let node = line.node(pool, name);
                        node.turns(now, Some(Phase::Coming));
                        node.turns(next, Some(Phase::Ready));
                    }
                    Verb::Drain { .. } => line.node(pool, name).turns(now, Some(Phase::Leaving)),
                    Verb::Release { .. } => line.node(pool, name).turns(next, None),
                    _ => {}
                }
            }
        }
        line.steps = words
            .steps
            .iter()
            .map(|step| {
                let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
                (seconds(step.at_ms), actions.join(", "))
            })
            .collect();
        line
    }

    /// What has happened.
    pub(crate) fn of_events(events: &[Event], before: Option<&Look>) -> Self {
        let mut line = Self::new(events.first().map(|event| event.at_ms), before);
        let start = line.start_ms;
        for event in events {
            let now = event.at_ms.saturating_sub(start) as f64 / 1000.0;
            line.end = now;
            match &event.kind {
                EventKind::Node {
                    node,
                    pool,
                    state,
                    ready,
                    ..
                } => {
                    let phase = match state.as_str() {
                        "Gone" => None,
                        "Deleting" => Some(Phase::Leaving),
                        "Failed" => Some(Phase::Failed),
                        _ if *ready => Some(Phase::Ready),
                        _ => Some(Phase::Coming),
                    };
                    line.node(pool, node).turns(now, phase);
                }
                EventKind::Progress { .. } => {}
                kind => line.steps.push((now, kind.to_string())),
            }
        }
        line
    }

    /// How many nodes are ready, from each moment at which that changes.
    fn ready(&self) -> Vec<(f64, usize)> {
        let is_ready = |node: &Node, at: f64| {
            let phase = node.phases.iter().rfind(|(since, _)| *since <= at);
            phase.is_some_and(|(_, phase)| *phase == Some(Phase::Ready))
        };
        let phases = self.nodes.iter().flat_map(|node| &node.phases);
        let mut moments: Vec<f64> = phases.map(|(since, _)| *since).collect();
        moments.push(0.0);
        moments.sort_by(f64::total_cmp);
        moments.dedup();
        let counted = moments.into_iter().map(|at| {
            let ready = self.nodes.iter().filter(|node| is_ready(node, at));
            (at, ready.count())
        });
        counted.collect()
    }

    fn drawing(&self) -> String {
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
            LEFT + WIDTH + 20.0
        );
        for part in 0..=4 {
            let at = end * f64::from(part) / 4.0;
            let (x, bottom) = (x(at), height - 18.0);
            let anchor = ["start", "middle", "middle", "middle", "end"][part as usize];
            let _ = write!(
                svg,
                "<line class=\"grid\" x1=\"{x:.1}\" x2=\"{x:.1}\" y1=\"10\" y2=\"{bottom:.0}\"/>\
                 <text x=\"{x:.1}\" y=\"{:.0}\" text-anchor=\"{anchor}\">{}</text>",
                height - 4.0,
                after(at)
            );
        }
        let ready = self.ready();
        let most = ready.iter().map(|(_, count)| *count).max().unwrap_or(0);
        let y = |count: usize| 10.0 + GRAPH * (1.0 - count as f64 / most.max(1) as f64);
        let mut path = format!("M{:.1} {:.1}", x(0.0), y(0));
        for (place, (at, count)) in ready.iter().enumerate() {
            let until = ready.get(place + 1).map_or(end, |(next, _)| *next);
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
             <text x=\"0\" y=\"22\">{most} ready nodes</text><text x=\"0\" y=\"{:.0}\">none</text>",
            x(end),
            y(0),
            GRAPH + 10.0
        );
        for (row, node) in self.nodes.iter().enumerate() {
            let y = top + ROW * row as f64;
            let name = escaped(&format!("{} ({})", node.name, node.pool));
            let _ = write!(svg, "<text x=\"0\" y=\"{:.0}\">{name}</text>", y + 12.0);
            for (place, (since, phase)) in node.phases.iter().enumerate() {
                let Some(phase) = phase else { continue };
                let next = node.phases.get(place + 1);
                let until = next.map_or(end, |(next, _)| *next);
                let (phase, from, to) = (phase.name(), x(*since), x(until));
                let _ = write!(
                    svg,
                    "<rect class=\"{phase}\" x=\"{from:.1}\" y=\"{y:.0}\" width=\"{:.1}\" height=\"15\" rx=\"2\">\
                     <title>{name}: {phase} from {} to {}</title></rect>",
                    (to - from).max(1.0),
                    after(*since),
                    after(until)
                );
            }
        }
        svg + "</svg>"
    }
}

impl Chapter {
    fn html(&self) -> String {
        let (title, summary) = (escaped(&self.title), escaped(&self.summary));
        let begins = Timestamp::from_millisecond(self.timeline.start_ms).unwrap_or_default();
        let begins = begins.to_zoned(TimeZone::system());
        let steps = self.timeline.steps.iter();
        let steps = steps.map(|(at, what)| format!("<tr><td>{}<td>{}", after(*at), escaped(what)));
        let steps: Vec<String> = steps.collect();
        let key = Phase::ALL.map(|phase| {
            let name = phase.name();
            format!("<span style=\"background: var(--{name})\"></span>{name}")
        });
        format!(
            "<h1>{title}</h1>\n<p>{}</p>\n<pre>{summary}</pre>\n<p class=\"key\">Nodes:{}</p>\n{}\n\
             <h2>Steps</h2>\n<table>\n{}\n</table>\n",
            begins.strftime("%Y-%m-%d %H:%M:%S %:z"),
            key.concat(),
            self.timeline.drawing(),
            steps.join("\n"),
        )
    }
}

/// The page.
pub(crate) fn page(chapters: &[Chapter]) -> String {
    let titles: Vec<&str> = chapters.iter().map(|chapter| &*chapter.title).collect();
    let chapters: Vec<String> = chapters.iter().map(Chapter::html).collect();
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{}</style>\n{}</html>\n",
        escaped(&titles.join(", ")),
        include_str!("html.css"),
        chapters.concat(),
    )
}

fn after(seconds: f64) -> String {
    duration_text(seconds.round() as u32)
}

fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(at_ms: i64, name: &str, state: &str, ready: bool) -> Event {
        let kind = EventKind::Node {
            node: name.to_owned(),
            pool: "workers".to_owned(),
            state: state.to_owned(),
            ready,
            zone: None,
        };
        Event {
            at_ms,
            left_s: None,
            kind,
        }
    }

    #[test]
    fn a_page_counts_the_nodes_that_are_ready_and_keeps_text_as_text() {
        let events = [
            node(0, "old", "Running", true),
            node(60_000, "<new>", "Provisioning", false),
            node(120_000, "<new>", "Running", true),
            node(180_000, "old", "Deleting", false),
            node(240_000, "old", "Gone", false),
            node(300_000, "<new>", "Running", true),
        ];
        let timeline = Timeline::of_events(&events, None);
        let ready = [(0.0, 1), (60.0, 1), (120.0, 2), (180.0, 1), (240.0, 1)];
        assert_eq!(timeline.ready(), ready);
        let page = page(&[Chapter {
            title: "a & b".to_owned(),
            summary: "done".to_owned(),
            timeline,
        }]);
        assert!(
            page.contains("&lt;new&gt; (workers): coming from 60 s to 2 min"),
            "{page}"
        );
        assert!(page.contains("<h1>a &amp; b</h1>") && !page.contains("<new>"));
    }
}
