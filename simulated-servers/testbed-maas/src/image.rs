//! Selects the image and kernel for a deployment.

use serde_json::Value;

use super::node::Node;
use super::object::kinds::{BOOT_RESOURCE, has_complete_version};
use super::reply::Reply;
use super::state::State;
use super::storage::layout::invalid_choice_message;

/// An image that can be deployed: operating system, series and kernel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Image {
    pub(crate) osystem: String,
    pub(crate) series: String,
    pub(crate) kernel: String,
}

fn string_field<'v>(value: &'v Value, field: &str) -> &'v str {
    value[field].as_str().unwrap_or_default()
}

/// The `os/series` name of an image. A name without an OS gets the prefix `custom/`.
fn full_name(resource: &Value) -> String {
    let name = string_field(resource, "name");
    if name.contains('/') {
        name.to_owned()
    } else {
        format!("custom/{name}")
    }
}

impl State {
    /// The default base image, whose kernel boots the installer for non-Ubuntu images.
    pub(crate) fn base_image(&self) -> String {
        format!(
            "ubuntu/{}",
            self.setting_text("commissioning_distro_series")
        )
    }

    /// The kernels with which a machine is commissioned.
    pub(crate) fn commissioning_kernels(&self) -> impl Iterator<Item = &str> {
        let base = self.base_image();
        let images = self.objects_of(&BOOT_RESOURCE).iter();
        let images = images.filter(move |image| string_field(image, "name") == base);
        images.filter_map(|image| Some(string_field(image, "architecture").split_once('/')?.1))
    }

    /// Whether some image has this kernel.
    pub(crate) fn has_kernel(&self, kernel: &str) -> bool {
        let mut images = self.objects_of(&BOOT_RESOURCE).iter();
        images.any(|image| {
            let (_, own) = string_field(image, "architecture")
                .split_once('/')
                .unwrap_or_default();
            let mut supported = string_field(image, "subarches").split(',');
            own == kernel || supported.any(|name| name == kernel)
        })
    }

    /// The image with this name for an architecture.
    fn find_boot_resource(&self, name: &str, architecture: &str) -> Option<&Value> {
        let mut resources = self.objects_of(&BOOT_RESOURCE).iter();
        resources.find(|resource| {
            full_name(resource) == name
                && string_field(resource, "architecture").split('/').next() == Some(architecture)
        })
    }

    /// Whether the machine's image is listed without a complete version, so that its installer never starts.
    pub(crate) fn has_incomplete_image(&self, node: &Node) -> bool {
        let name = ["osystem", "distro_series"].map(|field| node.text_field(field));
        let architecture = node.text_field("architecture").split('/').next();
        let resource = self.find_boot_resource(&name.join("/"), architecture.unwrap_or_default());
        resource.is_some_and(|resource| !has_complete_version(resource))
    }

    /// Resolves a series, full name, version or OS name to an image name.
    fn resolve_image_name(&self, wanted: &str) -> Option<String> {
        if wanted.is_empty() {
            return Some(format!(
                "{}/{}",
                self.setting_text("default_osystem"),
                self.setting_text("default_distro_series")
            ));
        }

        // The series may be prefixed with an operating system. An operating system alone selects its newest series, and
        // so does a prefix of a series name, except for Ubuntu.
        let (of_system, wanted) = wanted
            .split_once('/')
            .map_or((None, wanted), |(system, series)| (Some(system), series));

        let mut newest: Option<String> = None;
        for resource in self.objects_of(&BOOT_RESOURCE) {
            let name = full_name(resource);
            let (system, series) = name.split_once('/').unwrap_or_default();
            if series.is_empty() || of_system.is_some_and(|wanted| wanted != system) {
                continue;
            }
            if series == wanted || string_field(resource, "title").split(' ').next() == Some(wanted)
            {
                return Some(name);
            }
            let is_close = system == wanted || (system != "ubuntu" && series.starts_with(wanted));
            if is_close && newest.as_ref().is_none_or(|newest| *newest < name) {
                newest = Some(name);
            }
        }
        newest
    }

    /// Selects the image and kernel for an architecture, or returns MAAS's error.
    pub(crate) fn select_image(
        &self,
        architecture: &str,
        series: &str,
        kernel: &str,
        least: &str,
    ) -> Result<Image, Reply> {
        let short = architecture.split('/').next().unwrap_or_default();
        let Some(name) = self.resolve_image_name(series) else {
            let mut known: Vec<String> = self
                .objects_of(&BOOT_RESOURCE)
                .iter()
                .map(full_name)
                .collect();
            known.push(String::new());
            known.sort_unstable();
            known.dedup();
            let message = invalid_choice_message("distro_series", series, known.into_iter());
            return Err(Reply::field_error("distro_series", &message));
        };
        let Some(resource) = self.find_boot_resource(&name, short) else {
            let message =
                format!("Deployment operating system {name} is unavailable for {architecture}.");
            return Err(Reply::error(400, &message));
        };

        // Non-Ubuntu images are installed from an Ubuntu base image.
        let fallback = self.base_image();
        let base = if name.starts_with("ubuntu/") {
            name.as_str()
        } else {
            resource["base_image"].as_str().unwrap_or(&fallback)
        };
        let own = self
            .find_boot_resource(base, short)
            .map(|base| string_field(base, "architecture"));
        let own = own
            .and_then(|own| own.split_once('/'))
            .map_or("", |(_, kernel)| kernel);

        let (osystem, series) = name.split_once('/').unwrap_or_default();
        // A value that is not a kernel name is ignored.
        let is_kernel = kernel.split('-').any(|part| part == "ga" || part == "hwe");
        if is_kernel && kernel != own {
            let message = format!("{kernel} is not available for {base} on {architecture}.");
            return Err(Reply::field_error("hwe_kernel", &message));
        }
        // Kernel names contain the release, so they sort chronologically.
        if !least.is_empty() && own < least {
            let message =
                format!("{series} has no kernels available which meet min_hwe_kernel({least}).");
            return Err(Reply::field_error("hwe_kernel", &message));
        }

        Ok(Image {
            osystem: osystem.to_owned(),
            series: series.to_owned(),
            kernel: own.to_owned(),
        })
    }
}
