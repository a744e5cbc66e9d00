//! `FromStr` and `Display` for the public enums, with the names of their JSON form.

use std::fmt;
use std::str::FromStr;

use lifecycle_core::{ValueError, from_str, from_str_and_display};

use crate::any::DocumentKind;
use crate::{
    CheckName, CheckOutcome, HolderKind, ProfileAction, Purpose, ResourceKind, Risk, Unfinished,
    WorkKind, WorkState,
};

from_str_and_display! {
    DocumentKind { Cluster = "cluster", Gateway = "gateway", Pools = "pools", Profile = "profile" }
    CheckName {
        Document = "document", MaasServer = "maas_server", PaletteServer = "palette_server", MaasKey = "maas_key",
        PaletteKey = "palette_key", Project = "project", Gateway = "gateway", CloudAccount = "cloud_account",
        ClusterProfile = "cluster_profile", Name = "name", Dns = "dns", Clocks = "clocks",
        Backups = "backups", Domain = "domain", Image = "image", Placement = "placement",
        Machines = "machines", Network = "network", Plan = "plan", BootstrapCluster = "bootstrap_cluster"
    }
    CheckOutcome { Passed = "passed", Warned = "warned", Failed = "failed", Skipped = "skipped" }
    ProfileAction { Add = "add", Update = "update", Remove = "remove" }
    Purpose { Apply = "apply", Delete = "delete", Service = "service" }
    Risk { DataLoss = "data_loss", NoDrain = "no_drain", Replacement = "replacement" }
    Unfinished { Creation = "creation", Change = "change", Recovery = "recovery" }
    WorkKind {
        ReplaceNode = "replace_node", ReleaseMachine = "release_machine", RunHook = "run_hook", InstallPack = "install_pack",
        DeleteNode = "delete_node", AddSuccessor = "add_successor", KeepMachineOut = "keep_machine_out"
    }
    WorkState { Open = "open", Unknown = "unknown" }
}

from_str! {
    HolderKind {
        PaletteCluster = "palette_cluster", Gateway = "gateway", ClusterApiCluster = "cluster_api_cluster", MachinePool = "machine_pool",
        DeletedCluster = "deleted_cluster", None = "none", None = "nothing known", Unknown = "unknown"
    }
    ResourceKind {
        Cluster = "cluster", Machine = "machine", CloudAccount = "cloud_account", Gateway = "gateway",
        DnsName = "dns_name", Object = "object", ClusterProfile = "cluster_profile"
    }
}
