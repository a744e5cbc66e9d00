//! Lets callers use names: of calls in the bindings, and of objects in arguments.

use sdk_transport::{
    Error,
    definition::{
        Answer, Answered, Api, Block, CallArgs, Definition, LookUp, NameCache, Record, Type,
        normal, normal_element,
    },
};

use super::{Client, is_uid};

impl Api for Client {
    const BLOCKS: &'static [&'static Block<Self>] = crate::CALLS;

    const MODELS_WITH_SETTINGS: &'static [&'static str] =
        &["AttachedProfile", "ClusterProfileTemplate"];

    fn explain_error(call: &str, error: Error) -> Error {
        crate::replacing::explain(call, crate::guesses::explain(error))
    }

    fn is_key(key: &str, text: &str) -> bool {
        key != "uid" || is_uid(text)
    }

    fn remembered(&self) -> &NameCache {
        &self.name_cache
    }

    fn look_up<'a>(&'a self, record: &'static Record, names: &'a [String]) -> Option<LookUp<'a>> {
        match record.name {
            "Cluster" => Some(Box::pin(self.resolve_cluster_names(names))),
            "CloudConfig" => Some(Box::pin(self.resolve_cloud_config_names(names))),
            "ClusterProfile" => Some(Box::pin(self.resolve_profile_names(names))),
            _ => None,
        }
    }

    async fn send(&self, call: &'static Definition, mut args: CallArgs) -> Result<Answer, Error> {
        match call.answer {
            Type::Nothing => {
                self.done(call, args).await?;
                Answer::of(&())
            }
            Type::Elements(kind) | Type::Pages(kind) => {
                let token = args.page.take();
                let read = |index, text: &[u8]| normal_element(kind, "items", index, text);
                let page = self
                    .fetch_and_decode_page(call, args, token, read, |json| json.len())
                    .await?;
                let next = page.next;
                Ok(Answer::elements(page.items.into_iter().collect(), next))
            }
            Type::Bytes => self.bytes(call, args).await?.answer(),
            _ => {
                let response = self.send_resolving_names(call, args).await?;
                self.decode_response(call, response.as_ref(), |body| normal(&call.answer, body))
                    .map(Answer::Value)
            }
        }
    }
}
