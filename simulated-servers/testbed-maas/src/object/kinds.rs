//! The table of all generic object types. Types that others refer to come first.

pub(crate) use super::address::ADDRESS;
pub(crate) use super::boot_resource::{BOOT_RESOURCE, SYNC_PROGRESS, UPLOAD, has_complete_version};
pub(crate) use super::boot_source::{BOOT_SOURCE, SELECTION};
pub(crate) use super::commissioning_script::COMMISSIONING_SCRIPT;
pub(crate) use super::credential::{SSH_KEY, SSL_KEY, TOKEN};
pub(crate) use super::dhcp_snippet::DHCP_SNIPPET;
pub(crate) use super::discovery::DISCOVERY;
pub(crate) use super::dns::{DNS_RECORD, DNS_RESOURCE};
pub(crate) use super::domain::DOMAIN;
pub(crate) use super::fabric::FABRIC;
pub(crate) use super::ip_range::{IP_RANGE, STATIC_ROUTE};
use super::kind::Kind;
pub(crate) use super::legacy_network::NETWORK;
pub(crate) use super::license_key::LICENSE_KEY;
pub(crate) use super::notification::NOTIFICATION;
pub(crate) use super::package_repository::PACKAGE_REPOSITORY;
pub(crate) use super::placement::{POOL, ZONE};
pub(crate) use super::reserved_ip::RESERVED_IP;
pub(crate) use super::script::SCRIPT;
pub(crate) use super::setting::SETTING;
pub(crate) use super::space::SPACE;
pub(crate) use super::subnet::SUBNET;
pub(crate) use super::tag::TAG;
pub(crate) use super::user::USER;
pub(crate) use super::user_file::FILE;
pub(crate) use super::vlan::VLAN;
pub(crate) use super::vm_host::{VM_CLUSTER, VM_HOST};

pub(crate) static KINDS: &[&Kind] = &[
    &USER,
    &ZONE,
    &POOL,
    &TAG,
    &DOMAIN,
    &SPACE,
    &FABRIC,
    &VLAN,
    &SUBNET,
    &IP_RANGE,
    &STATIC_ROUTE,
    &RESERVED_IP,
    &ADDRESS,
    &DNS_RESOURCE,
    &DNS_RECORD,
    &BOOT_RESOURCE,
    &UPLOAD,
    &SYNC_PROGRESS,
    &BOOT_SOURCE,
    &SELECTION,
    &DISCOVERY,
    &NETWORK,
    &SETTING,
    &PACKAGE_REPOSITORY,
    &DHCP_SNIPPET,
    &FILE,
    &SCRIPT,
    &COMMISSIONING_SCRIPT,
    &VM_HOST,
    &VM_CLUSTER,
    &NOTIFICATION,
    &LICENSE_KEY,
    &TOKEN,
    &SSH_KEY,
    &SSL_KEY,
];
