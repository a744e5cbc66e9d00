//! Instructions for installing a gateway with the vendor's own installers.

use std::fmt;

use lifecycle_core::spec::{GatewayDocument, SecretSource};
use sdk_transport::write_line;

use crate::document::secrets::printable_location;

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

impl VendorInstaller {
    fn new(title: &'static str, commands: Vec<String>) -> Self {
        Self {
            title,
            commands,
            answers: Vec::new(),
        }
    }

    fn answer(&mut self, prompt: &'static str, answer: &str) {
        self.answers.push((prompt, answer.to_owned()));
    }

    fn optional(&mut self, prompt: &'static str, answer: Option<impl ToString>) {
        let answer = answer
            .map(|answer| answer.to_string())
            .filter(|answer| !answer.is_empty());
        self.answer(prompt, answer.as_deref().unwrap_or("(leave blank)"));
    }

    fn yes_no(&mut self, prompt: &'static str, is_yes: bool) {
        self.answer(prompt, if is_yes { "y" } else { "n" });
    }

    fn secret(&mut self, prompt: &'static str, source: Option<&SecretSource>) {
        let answer = source.map(|source| match (source, printable_location(source)) {
            (SecretSource::Env(_), Some(name)) => format!("(the value of ${name})"),
            (SecretSource::File(_), Some(path)) => format!("(the contents of {path})"),
            _ => "(enter the secret)".to_owned(),
        });
        self.optional(prompt, answer);
    }

    fn answer_network_and_account(&mut self, gateway: &GatewayDocument) {
        let proxy = gateway.proxy.as_ref();
        let maas = gateway.maas.as_ref();
        self.optional("HTTPS Proxy", proxy.map(|proxy| &proxy.https_proxy));
        self.optional("HTTP Proxy", proxy.map(|proxy| &proxy.http_proxy));
        self.optional("No Proxy", proxy.map(|proxy| proxy.no_proxy.join(",")));
        self.optional("Pod CIDR", gateway.network.pod_cidr);
        self.optional("Service IP Range", gateway.network.service_cidr);
        self.optional("MAAS API Endpoint", maas.map(|maas| &maas.url));
        self.secret("MAAS API Key", maas.map(|maas| &maas.api_key));
    }

    fn answer_placement(&mut self, gateway: &GatewayDocument) {
        let zones = gateway.machines.availability_zones.join(", ");
        self.optional("Availability Zones", Some(zones));
        self.answer("Resource Pool", &gateway.machines.resource_pool);
        self.answer("Number of Nodes", &gateway.size.to_string());
    }
}

/// Returns instructions for both vendor installers: the current Palette CLI and the container from 2021.
#[must_use]
pub fn vendor_installers(gateway: &GatewayDocument) -> [VendorInstaller; 2] {
    [cli_install_guide(gateway), container_install_guide(gateway)]
}

fn cli_install_guide(gateway: &GatewayDocument) -> VendorInstaller {
    let commands = vec!["palette login".to_owned(), "palette pcg install".to_owned()];
    let title = "With the Palette CLI (requires Linux and Docker):";
    let mut guide = VendorInstaller::new(title, commands);

    guide.answer("Management Plane Type", "Palette");
    guide.yes_no("Enable Ubuntu Pro", gateway.ubuntu_pro_token.is_some());

    if let Some(registry) = &gateway.image_registry {
        guide.answer("Image Registry Type", "Custom");
        guide.answer("Registry Name", &registry.name);
        guide.answer("Registry Endpoint", &registry.url);
        guide.optional("Registry Base Content Path", registry.base_path.as_ref());
        guide.optional("Registry Username", registry.user.as_ref());
        guide.secret("Registry Password", registry.password.as_ref());
    } else {
        guide.answer("Image Registry Type", "Default");
    }

    let shares = gateway
        .maas
        .as_ref()
        .is_some_and(|maas| maas.share_with_projects);
    guide.yes_no("Share PCG Cloud Account across platform Projects", shares);
    guide.answer("Cloud Type", "MAAS");
    guide.answer("Private Cloud Gateway Name", &gateway.name);
    guide.answer_network_and_account(gateway);
    guide.answer("MAAS Domain", &gateway.domain);

    let patching = gateway.machine_management.as_ref();
    let patches = patching.is_some_and(|patching| patching.patch_on_boot);
    let reboots = patching.is_some_and(|patching| patching.reboot_if_required);
    guide.yes_no("Patch OS on boot", patches);
    guide.yes_no("Reboot nodes once OS patch is applied", reboots);

    guide.answer_placement(gateway);
    guide.yes_no("Node Affinity", gateway.node_affinity);
    guide
}

fn container_install_guide(gateway: &GatewayDocument) -> VendorInstaller {
    const RUN: &str = "docker run -it --rm --net=host -v /var/run/docker.sock:/var/run/docker.sock -v /tmp:/opt/spectrocloud gcr.io/spectro-images-public/release/spectro-installer:1.0.9";
    let commands = vec![
        format!("{RUN} -o true"),
        format!("{RUN} -s true -c /opt/spectrocloud/NAME-OF-THE-RUN/pcg.yaml"),
    ];
    let title = "With the legacy installer from 2021 (requires Docker):";
    let mut guide = VendorInstaller::new(title, commands);
    guide.answer("Install Type", "Private Cloud Gateway");
    guide.answer("Cloud Type", "MAAS");
    guide.answer("Name", &gateway.name);
    let palette = gateway.palette.as_ref();
    guide.optional("Endpoint", palette.map(|palette| &palette.url));
    guide.optional(
        "Username",
        palette.and_then(|palette| palette.user.as_ref()),
    );
    guide.secret(
        "Password",
        palette.and_then(|palette| palette.password.as_ref()),
    );
    guide.answer("Private Cloud Gateway", "(the pairing code from Palette)");
    guide.answer_network_and_account(gateway);
    guide.answer_placement(gateway);
    guide
}
