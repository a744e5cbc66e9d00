//! Lets callers use names: of calls in the bindings, and of objects in arguments.

use std::sync::{Mutex, PoisonError};

use sdk_transport::{
    Error, Message, Suggestion,
    definition::{
        Answer, Answered, Api, Block, CallArgs, Definition, LookUp, NameCache, Record, Type,
        normal, normal_element,
    },
    list_size::ListSize,
    message,
};

use super::Client;
use crate::{
    missing_nodes,
    node_names::{self, SYSTEM_ID_FIELD, looks_like_system_id},
};

impl Api for Client {
    const BLOCKS: &'static [&'static Block<Self>] = crate::CALLS;

    async fn send(&self, call: &'static Definition, given: CallArgs) -> Result<Answer, Error> {
        match call.answer {
            Type::Nothing => {
                self.done(call, given).await?;
                Answer::of(&())
            }
            // Return the secrets unmasked. The caller masks them again.
            Type::Secrets => {
                let raw = self.send_for_raw_json(call, given).await?;
                Ok(Answer::Value(raw.get().to_owned()))
            }
            Type::Bytes => Answered::answer(self.bytes(call, given).await?),
            Type::Elements(element) => {
                let size = Mutex::new(ListSize::default());
                let read = |index, text: &[u8]| {
                    let mut size = size.lock().unwrap_or_else(PoisonError::into_inner);
                    // A retry starts the list again.
                    if index == 0 {
                        *size = ListSize::default();
                    }
                    let json = normal_element(element, "", index, text)?;
                    size.add_decoded(json.len(), self.http.limits())?;
                    Ok(json)
                };
                let list = self.execute_list(call, given, read).await?;
                Ok(Answer::elements(list, None))
            }
            _ => {
                let raw = self.send_for_raw_json(call, given).await?;
                normal(&call.answer, raw.get().as_bytes())
                    .map(Answer::Value)
                    .map_err(|error| self.http.unreadable(call.name, &error))
            }
        }
    }

    fn is_key(key: &str, text: &str) -> bool {
        match key {
            SYSTEM_ID_FIELD => node_names::may_be_system_id(text),
            "token_key" => crate::api_key::looks_like_token_key(text),
            "discovery_id" => crate::discovery::looks_like_discovery_id(text),
            _ => true,
        }
    }

    fn reads_like_name(text: &str) -> bool {
        looks_like_system_id(text)
    }

    fn is_about_key(error: &Error) -> bool {
        let kinds = [
            "Machine",
            "Node",
            "Device",
            "RackController",
            "RegionController",
        ];
        let subject = error.message().strip_prefix("No ");
        missing_nodes::is_unknown_nodes_error(error)
            // MAAS 2.9 does not say what is missing.
            || error.message() == "Not Found"
|| error.message().starts_with("Unknown machine(s)")
            || error.message().ends_with("objects match the given query.")
            || subject.is_some_and(|subject| {
                kinds
                    .iter()
                    .any(|kind| subject.starts_with(&format!("{kind} matches")))
            })
    }

    fn remembered(&self) -> &NameCache {
        &self.remembered
    }

    fn without_cached_names(&self) -> Self {
        self.for_handle()
    }

    fn look_up<'a>(&'a self, record: &'static Record, names: &'a [String]) -> Option<LookUp<'a>> {
        (record.key == Some(SYSTEM_ID_FIELD))
            .then(|| Box::pin(node_names::look_up_hostnames(self, names)) as LookUp<'a>)
    }

    fn numbers_may_be_names(&self) -> bool {
        self.for_people
    }

    fn names_similar(&self, record: &'static Record) -> bool {
        self.for_people || record.key != Some(SYSTEM_ID_FIELD)
    }

    fn where_to_look(operation: &str) -> Option<Message> {
        (operation == "machine.allocate").then(|| {
            message![
                "before you retry, check whether a machine was allocated: run ",
                Suggestion::call_on("machines", "list"),
                " and filter by ",
                Suggestion::argument("agent_name"),
                " or `owner`"
            ]
        })
    }
}
