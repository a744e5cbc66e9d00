//! YAML text into a tree with positions.
//!
//! Built on the parser's events rather than on its loader: the loader keeps the last of two equal names without a word and expands aliases
//! without a bound.

use std::collections::{HashMap, HashSet};

use lifecycle_core::spec::tree::{Entry, Node, Position, Value};
use saphyr::Scalar;
use saphyr_parser::{Event, Parser, ScalarStyle};
use sdk_transport::file::size_text;

use super::fault::{Fault, Limits, fault, position};
use super::{aliases, mistakes};

/// A document of a cluster, a gateway or pools, which a person wrote.
const DOCUMENT: Limits = Limits {
    bytes: 1 << 20,
    depth: 32,
    values: 20_000,
    copies: 20_000,
    texts: 1,
    hint: "this is no document of a cluster, a gateway or pools: check the name of the file",
};

/// Objects of Kubernetes: definitions of kinds among them are long and deep.
const OBJECTS: Limits = Limits {
    bytes: 32 << 20,
    depth: 100,
    values: 2_000_000,
    copies: 200_000,
    texts: 10_000,
    hint: "divide it into several files",
};

/// What programs write into one file, such as a kubeconfig.
const FILE: Limits = Limits {
    texts: 1,
    ..OBJECTS
};

/// A list or group that has begun and not yet ended.
struct Open {
    position: Position,
    anchor: usize,
    content: Content,
}

enum Content {
    List(Vec<Node>),
    Map {
        entries: Vec<Entry>,
        key: Option<(String, Position)>,
    },
}

struct Builder {
    limits: Limits,
    open: Vec<Open>,
    /// The values that aliases refer to.
    anchors: HashMap<usize, Node>,
    /// How many values an alias of each of these copies; counted as soon as there is an anchor.
    copied: Option<HashMap<usize, usize>>,
    values: usize,
    roots: Vec<Node>,
}

/// Reads the one document of a cluster, a gateway or pools that `text` holds.
pub(super) fn read_document(text: &str) -> Result<Node, Fault> {
    read_one(text, DOCUMENT, "examples/cluster.yaml shows one")
}

/// Reads the one document that `text` holds, whatever it is about.
pub(super) fn read(text: &str) -> Result<Node, Fault> {
    read_one(text, FILE, "")
}

fn read_one(text: &str, limits: Limits, hint_if_empty: &str) -> Result<Node, Fault> {
    read_within(text, limits)?.pop().ok_or_else(|| {
        fault(
            Some(Position { line: 1, column: 1 }),
            "the document is empty",
            hint_if_empty,
        )
    })
}

/// Reads all objects that `text` holds, with `---` between them.
pub(super) fn read_all(text: &str) -> Result<Vec<Node>, Fault> {
    read_within(text, OBJECTS)
}

fn read_within(text: &str, limits: Limits) -> Result<Vec<Node>, Fault> {
    if text.len() > limits.bytes {
        return Err(fault(
            None,
            format!(
                "the text has {} bytes, more than {} (the limit of {})",
                text.len(),
                limits.bytes,
                size_text(limits.bytes)
            ),
            limits.hint,
        ));
    }
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let text = mistakes::without_fence(text);
    let mut builder = Builder {
        limits,
        open: Vec::new(),
        anchors: HashMap::new(),
        copied: None,
        values: 0,
        roots: Vec::new(),
    };
    for event in Parser::new_from_str(&text) {
        let (event, span) = event.map_err(|error| {
            let fault = fault(Some(position(error.marker())), error.info(), "");
            mistakes::in_syntax(&text, fault)
        })?;
        if builder.copied.is_none() && has_anchor(&event) {
            builder.copied = Some(aliases::copied(&text, limits)?);
        }
        let read = builder.on(event, position(&span.start));
        read.map_err(|fault| mistakes::in_value(&text, fault))?;
    }
    Ok(builder.roots)
}

impl Builder {
    fn on(&mut self, event: Event<'_>, at: Position) -> Result<(), Fault> {
        match event {
            Event::DocumentStart(_) if self.roots.len() >= self.limits.texts => {
                Err(self.limits.too_many_documents(Some(at)))
            }
            Event::DocumentStart(_)
            | Event::DocumentEnd
            | Event::Nothing
            | Event::StreamStart
            | Event::StreamEnd => Ok(()),
            Event::SequenceStart(anchor, _) => self.begin(anchor, at, Content::List(Vec::new())),
            Event::MappingStart(anchor, _) => self.begin(
                anchor,
                at,
                Content::Map {
                    entries: Vec::new(),
                    key: None,
                },
            ),
            Event::SequenceEnd | Event::MappingEnd => self.end(),
            Event::Scalar(text, style, anchor, tag) => {
                let node = Node {
                    position: Some(at),
                    value: scalar(&text, style, tag.as_ref(), at)?,
                };
                self.add(node, anchor, at)
            }
            Event::Alias(anchor) => match self.anchors.get(&anchor) {
                Some(node) => {
                    let node = Node {
                        position: Some(at),
                        value: node.value.clone(),
                    };
                    let copied = self.copied.as_ref().and_then(|copied| copied.get(&anchor));
                    self.values += copied.copied().unwrap_or_default();
                    self.add(node, 0, at)
                }
                None => Err(fault(
                    Some(at),
                    "this alias refers to a value that contains it",
                    "write the value out",
                )),
            },
        }
    }

    fn begin(&mut self, anchor: usize, position: Position, content: Content) -> Result<(), Fault> {
        if self.open.len() >= self.limits.depth {
            return Err(self.limits.too_deep(Some(position)));
        }
        // A list or group cannot be a name.
        if let Some(Open {
            content: Content::Map { key: None, .. },
            ..
        }) = self.open.last()
        {
            return Err(fault(Some(position), "a name must be text", ""));
        }
        self.open.push(Open {
            position,
            anchor,
            content,
        });
        Ok(())
    }

    fn end(&mut self) -> Result<(), Fault> {
        let Some(Open {
            position,
            anchor,
            content,
        }) = self.open.pop()
        else {
            return Ok(());
        };
        let value = match content {
            Content::List(items) => Value::List(items),
            Content::Map { entries, .. } => Value::Map(merged(entries)?),
        };
        self.add(
            Node {
                position: Some(position),
                value,
            },
            anchor,
            position,
        )
    }

    fn add(&mut self, node: Node, anchor: usize, at: Position) -> Result<(), Fault> {
        self.values = self.values.saturating_add(1);
        if self.values > self.limits.values {
            return Err(fault(
                Some(at),
                format!(
                    "the document has more than {} values, aliases counted in full",
                    self.limits.values
                ),
                self.limits.hint,
            ));
        }
        let copied = self.copied.as_ref();
        if copied.is_some_and(|copied| copied.contains_key(&anchor)) {
            self.anchors.insert(anchor, node.clone());
        }
        match self.open.last_mut().map(|open| &mut open.content) {
            None => self.roots.push(node),
            Some(Content::List(items)) => items.push(node),
            Some(Content::Map { entries, key }) => match key.take() {
                Some((name, key_position)) => entries.push(Entry {
                    key: name,
                    key_position: Some(key_position),
                    value: node,
                }),
                None => {
                    let name =
                        name(&node).ok_or_else(|| fault(Some(at), "a name must be text", ""))?;
                    *key = Some((name, at));
                }
            },
        }
        Ok(())
    }
}

/// Takes in what `<<: *base` refers to. What the group says itself stays, and of several bases the first one is right.
fn merged(entries: Vec<Entry>) -> Result<Vec<Entry>, Fault> {
    if entries.iter().all(|entry| entry.key != "<<") {
        return Ok(entries);
    }
    let (merges, mut own): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.key == "<<");
    let mut known: HashSet<String> = own.iter().map(|entry| entry.key.clone()).collect();
    for merge in merges {
        let at = merge.value.position;
        let bases = match merge.value.value {
            Value::List(bases) => bases.into_iter().map(|base| base.value).collect(),
            base => vec![base],
        };
        for base in bases {
            let Value::Map(base) = base else {
                return Err(fault(
                    at,
                    "`<<` takes a group of fields",
                    "write `<<: *name`, where `&name` marks the group",
                ));
            };
            own.extend(
                base.into_iter()
                    .filter(|entry| known.insert(entry.key.clone())),
            );
        }
    }
    Ok(own)
}

fn name(node: &Node) -> Option<String> {
    match &node.value {
        Value::Null => Some("null".to_owned()),
        Value::Bool(b) => Some(b.to_string()),
        Value::Integer(n) => Some(n.to_string()),
        Value::Number(text) | Value::String(text) => Some(text.clone()),
        Value::List(_) | Value::Map(_) => None,
    }
}

fn scalar(
    text: &str,
    style: ScalarStyle,
    tag: Option<&std::borrow::Cow<'_, saphyr::Tag>>,
    at: Position,
) -> Result<Value, Fault> {
    if tag.is_none() && style == ScalarStyle::Plain {
        if mistakes::has_odd_end(text) {
            return Err(fault(
                Some(at),
                "an invisible character beside the value",
                "",
            ));
        }
        match text {
            "True" | "TRUE" => return Ok(Value::Bool(true)),
            "False" | "FALSE" => return Ok(Value::Bool(false)),
            _ => {}
        }
    }
    let tag = tag.map(|tag| std::borrow::Cow::Owned(saphyr::Tag::clone(tag)));
    match Scalar::parse_from_cow_and_metadata(text.into(), style, tag.as_ref()) {
        Some(Scalar::Null) => Ok(Value::Null),
        Some(Scalar::Boolean(b)) => Ok(Value::Bool(b)),
        Some(Scalar::Integer(n)) => Ok(Value::Integer(n)),
        Some(Scalar::FloatingPoint(_)) => Ok(Value::Number(text.to_owned())),
        Some(Scalar::String(text)) => Ok(Value::String(text.into_owned())),
        None => Err(fault(
            Some(at),
            "the value does not have the type that its tag says",
            "remove the tag",
        )),
    }
}

fn has_anchor(event: &Event<'_>) -> bool {
    match event {
        Event::SequenceStart(anchor, _)
        | Event::MappingStart(anchor, _)
        | Event::Scalar(_, _, anchor, _) => *anchor > 0,
        _ => false,
    }
}
