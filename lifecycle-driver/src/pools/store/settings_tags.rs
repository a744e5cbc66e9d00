//! Tags without machines, whose comments hold a setting of a whole document: its pause, or the sizes that `scale` set.
//!
//! The members have these settings as annotations too. Annotations alone would be lost when the members that have them
//! leave, or if the other members are locked. A user who may not edit tags stores the value in a MAAS file of the same
//! name, which is private to that user.

use maas_client::{CreateTag, UpdateTag};
use sdk_transport::{Error, ErrorKind};

use super::annotations::pause_tag_name;
use super::read_tag_comment;
use crate::pools::context::Context;
use crate::problem::{ignore_error_kinds, none_if_not_found};

/// Tags are shared by all MAAS users, and two users can have machine pools of the same name.
const OWNER: &str = "Owner: ";
const VALUE: &str = "Value: ";

#[derive(Clone, Copy)]
pub(crate) enum Setting {
    Pause,
    Sizes,
}

/// The content of a setting's tag.
pub(crate) struct StoredSetting {
    /// A stored pause tag without an owner applies only to pools without members.
    pub(crate) has_owner: bool,
    pub(crate) value: String,
}

impl Setting {
    pub(crate) const ALL: [Self; 2] = [Self::Pause, Self::Sizes];

    pub(crate) fn tag(self, name: &str) -> String {
        match self {
            Self::Pause => pause_tag_name(name),
            Self::Sizes => format!("palette-maas-sizes_{name}"),
        }
    }

    /// Returns whether a tag's comment starts with a description, an owner and a value.
    pub(super) fn is_stored_in(comment: &str) -> bool {
        let lines: Vec<&str> = comment.lines().collect();
        matches!(*lines, [description, owner, value, ..]
            if Self::ALL.iter().any(|setting| setting.description() == description)
                && owner.starts_with(OWNER)
                && value.starts_with(VALUE))
    }

    const fn description(self) -> &'static str {
        match self {
            Self::Pause => "Marks machine pools as paused. Managed by palette-maas.",
            Self::Sizes => "Holds the sizes of scaled machine pools. Managed by palette-maas.",
        }
    }

    /// Returns the setting, unless it is absent or belongs to another user.
    pub(crate) async fn read(
        self,
        ctx: &Context,
        name: &str,
    ) -> Result<Option<StoredSetting>, Error> {
        match self.read_file(ctx, name).await? {
            Some(value) => Ok(Some(StoredSetting {
                has_owner: true,
                value,
            })),
            None => self.read_tag(ctx, name).await,
        }
    }

    async fn read_file(self, ctx: &Context, name: &str) -> Result<Option<String>, Error> {
        let filename = self.tag(name);
        if ctx.identity.is_file_absent(&filename) {
            return Ok(None);
        }

        let content = none_if_not_found(Box::pin(ctx.maas.files().read(&filename)).await)?;
        ctx.identity.record_file(filename, content.is_some());
        Ok(content.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
    }

    async fn read_tag(self, ctx: &Context, name: &str) -> Result<Option<StoredSetting>, Error> {
        let Some(comment) = read_tag_comment(ctx, &self.tag(name)).await? else {
            return Ok(None);
        };
        let field = |prefix: &str| comment.lines().find_map(|line| line.strip_prefix(prefix));
        if let Some(owner) = field(OWNER)
            && owner != ctx.identity.username().await?
        {
            return Ok(None);
        }
        Ok(Some(StoredSetting {
            has_owner: field(OWNER).is_some(),
            value: field(VALUE).unwrap_or_default().to_owned(),
        }))
    }

    /// Stores the setting. Returns false if another user has the tag.
    pub(crate) async fn write(self, ctx: &Context, name: &str, value: &str) -> Result<bool, Error> {
        // An existing file takes precedence over the tag, even if the user has been promoted since.
        if self.read_file(ctx, name).await?.is_none()
            && let Some(is_own) = ignore_error_kinds(
                &[ErrorKind::Forbidden],
                self.write_tag(ctx, name, value).await,
            )?
        {
            return Ok(is_own);
        }

        ctx.identity.record_file(self.tag(name), true);
        Box::pin(ctx.maas.files().create(&self.tag(name), value.into())).await?;
        Ok(true)
    }

    async fn write_tag(self, ctx: &Context, name: &str, value: &str) -> Result<bool, Error> {
        let tags = ctx.maas.tags();
        let tag = self.tag(name);
        let owner = ctx.identity.username().await?;
        let comment = format!("{}\n{OWNER}{owner}\n{VALUE}{value}", self.description());
        let created = tags
            .create(&tag, &CreateTag::new().comment(&*comment))
            .await;
        if ignore_error_kinds(&[ErrorKind::AlreadyExists], created)?.is_some() {
            return Ok(true);
        }
        let is_own = self.read_tag(ctx, name).await?.is_some();
        if is_own {
            tags.update(&tag, &UpdateTag::new().comment(comment))
                .await?;
        }
        Ok(is_own)
    }

    /// Deletes the caller's setting. Returns whether there was one.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the caller has created the tag, and may no longer edit tags.
    pub(crate) async fn delete(self, ctx: &Context, name: &str) -> Result<bool, Error> {
        let had_file = self.read_file(ctx, name).await?.is_some()
            && Box::pin(ctx.maas.files().delete(&self.tag(name))).await?;
        let Some(stored) = self.read_tag(ctx, name).await? else {
            return Ok(had_file);
        };

        match ctx.maas.tags().delete(&self.tag(name)).await {
            // The tag must be an administrator's.
            Err(error) if error.kind() == ErrorKind::Forbidden && !stored.has_owner => Ok(had_file),
            deleted => deleted.map(|_| true),
        }
    }
}
