//! Instructions for installing a gateway with the vendor's own installers.

use std::fmt;

use lifecycle_core::spec::{GatewayDocument, SecretSource};
use sdk_transport::write_line;

/// The commands and answers for one of the vendor's installers.
///
/// The installer writes its own configuration file, because the format is unpublished and contains encrypted secrets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VendorInstaller {
    /// A description of the installer.
    pub title: &'static str,
    /// The commands to run, in order.
    pub commands: Vec<String>,
    /// The installer's prompts in order, with the answers from the document. Secrets are shown by their source.
    pub answers: Vec<(&'static str, String)>,
}

impl fmt::Display for VendorInstaller {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_line!(f, "{}", self.title)?;
        for command in &self.commands {
            write_line!(f, "  $ {command}")?;
        }
        let width = self.answers.iter().map(|(prompt, _)| prompt.len()).max();
        let width = width.unwrap_or_default();
        for (prompt, answer) in &self.answers {
            write_line!(f, "    {prompt:<width$}  {answer}")?;
        }
        Ok(())
    }
}

/// Returns instructions for both vendor installers: the current Palette CLI and the container from 2021.
#[must_use]
pub fn vendor_installers(gateway: &GatewayDocument) -> [VendorInstaller; 2] {
    [cli_install_guide(gateway), container_install_guide(gateway)]
}

fn cli_install_guide(gateway: &GatewayDocument) -> VendorInstaller {
    let maas = gateway.maas.as_ref();
    let registry = gateway.image_registry.as_ref();
    let patching = gateway.machine_management.as_ref();
    let mut answers = vec![
        ("Management Plane Type", "Palette".to_owned()),
        (
            "Enable Ubuntu Pro",
            format_yes_no(gateway.ubuntu_pro_token.is_some()),
        ),
        (
            "Image Registry Type",
            registry.map_or("Default", |_| "Custom").to_owned(),
        ),
    ];
    if let Some(registry) = registry {
        answers.extend([
            ("Registry Name", registry.name.clone()),
            ("Registry Endpoint", registry.url.clone()),
            (
                "Registry Base Content Path",
                format_answer(registry.base_path.as_deref()),
            ),
            ("Registry Username", format_answer(registry.user.as_deref())),
            (
                "Registry Password",
                format_secret_source(registry.password.as_ref()),
            ),
        ]);
    }
    answers.extend([
        (
            "Share PCG Cloud Account across platform Projects",
            format_yes_no(maas.is_some_and(|maas| maas.share_with_projects)),
        ),
        ("Cloud Type", "MAAS".to_owned()),
        ("Private Cloud Gateway Name", gateway.name.clone()),
    ]);
    answers.extend(network_prompt_answers(gateway));
    answers.extend(account_prompt_answers(gateway));
    answers.extend([
        ("MAAS Domain", gateway.domain.clone()),
        (
            "Patch OS on boot",
            format_yes_no(patching.is_some_and(|patching| patching.patch_on_boot)),
        ),
        (
            "Reboot nodes once OS patch is applied",
            format_yes_no(patching.is_some_and(|patching| patching.reboot_if_required)),
        ),
    ]);
    answers.extend(placement_prompt_answers(gateway));
    answers.push(("Node Affinity", format_yes_no(gateway.node_affinity)));
    VendorInstaller {
        title: "With Palette's command line, on Linux with Docker:",
        commands: vec!["palette login".to_owned(), "palette pcg install".to_owned()],
        answers,
    }
}

fn container_install_guide(gateway: &GatewayDocument) -> VendorInstaller {
    const RUN: &str = "docker run -it --rm --net=host -v /var/run/docker.sock:/var/run/docker.sock -v /tmp:/opt/spectrocloud gcr.io/spectro-images-public/release/spectro-installer:1.0.9";
    let palette = gateway.palette.as_ref();
    let mut answers = vec![
        ("Install Type", "Private Cloud Gateway".to_owned()),
        ("Cloud Type", "MAAS".to_owned()),
        ("Name", gateway.name.clone()),
        (
            "Endpoint",
            format_answer(palette.map(|palette| palette.url.as_str())),
        ),
        (
            "Username",
            format_answer(palette.and_then(|palette| palette.user.as_deref())),
        ),
        (
            "Password",
            format_secret_source(palette.and_then(|palette| palette.password.as_ref())),
        ),
        (
            "Private Cloud Gateway",
            "the pairing code that Palette gives".to_owned(),
        ),
    ];
    answers.extend(network_prompt_answers(gateway));
    answers.extend(account_prompt_answers(gateway));
    answers.extend(placement_prompt_answers(gateway));
    VendorInstaller {
        title: "With the installer of 2021, on a machine with Docker:",
        commands: vec![
            format!("{RUN} -o true"),
            format!("{RUN} -s true -c /opt/spectrocloud/NAME-OF-THE-RUN/pcg.yaml"),
        ],
        answers,
    }
}

fn network_prompt_answers(gateway: &GatewayDocument) -> Vec<(&'static str, String)> {
    let proxy = gateway.proxy.as_ref();
    let range = |range: Option<ipnet::IpNet>| {
        range.map_or_else(|| format_answer(None), |range| range.to_string())
    };
    vec![
        (
            "HTTPS Proxy",
            format_answer(proxy.map(|proxy| proxy.https_proxy.as_str())),
        ),
        (
            "HTTP Proxy",
            format_answer(proxy.map(|proxy| proxy.http_proxy.as_str())),
        ),
        (
            "No Proxy",
            format_answer(proxy.map(|proxy| proxy.no_proxy.join(",")).as_deref()),
        ),
        ("Pod CIDR", range(gateway.network.pod_cidr)),
        ("Service IP Range", range(gateway.network.service_cidr)),
    ]
}

fn account_prompt_answers(gateway: &GatewayDocument) -> Vec<(&'static str, String)> {
    let maas = gateway.maas.as_ref();
    vec![
        (
            "MAAS API Endpoint",
            format_answer(maas.map(|maas| maas.url.as_str())),
        ),
        (
            "MAAS API Key",
            format_secret_source(maas.map(|maas| &maas.api_key)),
        ),
    ]
}

fn placement_prompt_answers(gateway: &GatewayDocument) -> Vec<(&'static str, String)> {
    let zones = gateway.machines.availability_zones.join(", ");
    vec![
        ("Availability Zones", format_answer(Some(&zones))),
        ("Resource Pool", gateway.machines.resource_pool.clone()),
        ("Number of Nodes", gateway.size.to_string()),
    ]
}

fn format_yes_no(value: bool) -> String {
    if value { "y" } else { "n" }.to_owned()
}

fn format_answer(text: Option<&str>) -> String {
    match text {
        None | Some("") => "(leave it blank)".to_owned(),
        Some(text) => text.to_owned(),
    }
}

fn format_secret_source(source: Option<&SecretSource>) -> String {
    match source {
        None => format_answer(None),
        Some(SecretSource::Env(name)) => format!("what {name} holds"),
        Some(SecretSource::File(path)) => format!("what the file {path} holds"),
        Some(SecretSource::Prompt) => "(type it)".to_owned(),
    }
}
