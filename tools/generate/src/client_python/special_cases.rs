//! What the Python packages need beyond the definitions of the calls.

/// The documentation and settings that are specific to one Python package.
pub(super) struct PackageInfo {
    /// The overview and example in the docstring of the blocking client.
    pub(super) overview: &'static str,
    pub(super) title: &'static str,
    pub(super) client: &'static str,
    pub(super) from_env: &'static str,
    /// Client-specific settings, each as name, type, default and documentation.
    pub(super) settings: &'static [[&'static str; 4]],
}

const CLOCK_SETTING: [&str; 4] = [
    "clock",
    "Clock | None",
    "None",
    "The clock that waits and timeouts use. Pass the simulator's clock in tests.",
];

pub(super) const MAAS_PACKAGE: PackageInfo = PackageInfo {
    overview: r#"Collections such as `client.machines` list and create objects. Handles such as `client.machine("node02")` act on one
object. `call()` sends a raw request to any endpoint. Use `AsyncClient` for asyncio.

```python
from palette_maas import maas

with maas.Client.from_env() as client:  # Reads MAAS_URL and MAAS_API_KEY.
    for machine in client.machines.list(status="Ready"):
        print(machine.hostname, machine.cpu_count)
```"#,
    title: "Clients for the Canonical MAAS API.",
    client: "MAAS. It takes a URL, such as `http://10.11.12.13:5240/MAAS`, and an API key of the form `consumer:token:secret`",
    from_env: "Creates a client from the environment variables `MAAS_URL` and `MAAS_API_KEY`.",
    settings: &[CLOCK_SETTING],
};

pub(super) const PALETTE_PACKAGE: PackageInfo = PackageInfo {
    overview: r#"Collections such as `client.clusters` list and create objects. Handles such as `client.cluster("edge-lab")` act on
one object. Calls apply to a project or to the tenant; `project()` and `tenant()` change the scope. `call()` sends a
raw request to any endpoint. Use `AsyncClient` for asyncio.

```python
from palette_maas import palette

with palette.Client.from_env() as client:  # Reads PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT.
    for profile in client.cluster_profiles.list():
        print(profile.metadata.name)
```"#,
    title: "Clients for the Spectro Cloud Palette API.",
    client: "Palette. It takes a URL, such as `https://api.spectrocloud.com`, and an API key",
    from_env: "Creates a client from the environment variables `PALETTE_URL`, `PALETTE_API_KEY` and, optionally, `PALETTE_PROJECT`.",
    settings: &[
        [
            "project",
            "str | Project | ProjectDetails | None",
            "None",
            "The project, or the name or UID of the project, that calls apply to. By default, calls apply to the tenant.",
        ],
        CLOCK_SETTING,
    ],
};

/// The models that inherit extra members from a class in the package's `_by_hand.py`.
pub(super) const EXTENDED_MODELS: &[(&str, &str)] = &[
    ("maas", "Event"),
    ("maas", "EventPage"),
    ("palette", "NodePool"),
];

/// Enums that also get a class of constants for comparisons, each as enum name and class name.
pub(super) const ENUM_CONSTANT_CLASSES: &[[&str; 2]] = &[["NodeStatus", "MachineStatus"]];

/// The members that every model inherits. Fields must not use these names.
pub(super) const MODEL_MEMBERS: &[&str] = &[
    "extra",
    "from_dict",
    "from_json",
    "get",
    "items",
    "keys",
    "to_dict",
    "to_json",
];

/// The options whose type says that `None` clears them, although the server cannot.
pub(super) const NEVER_CLEARED: &[&str] = &["forward_dns_servers"];

/// The calls that need a filter, which may be an explicit `ANY`.
pub(super) const NEED_A_FILTER: &[&str] = &["apply_each"];
