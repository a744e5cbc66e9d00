//! Generic names that do not identify a region or its operator, and that anonymization keeps.

const ARCHITECTURES: [&str; 8] = [
    "amd64", "arm64", "armhf", "i386", "ppc64el", "riscv64", "s390x", "generic",
];

pub(super) const BOND_MODES: [&str; 7] = [
    "active-backup",
    "balance-rr",
    "balance-xor",
    "broadcast",
    "802.3ad",
    "balance-tlb",
    "balance-alb",
];

pub(super) const BOOT_METHODS: [&str; 8] = [
    "pxe",
    "uefi",
    "powernv",
    "powervm",
    "open-firmware-ppc64el",
    "s390x",
    "s390x_partition",
    "windows",
];

pub(super) const FILE_SYSTEMS: [&str; 16] = [
    "ext4",
    "ext2",
    "fat32",
    "vfat",
    "xfs",
    "btrfs",
    "zfsroot",
    "swap",
    "ramfs",
    "tmpfs",
    "lvm-pv",
    "raid",
    "raid-spare",
    "bcache-backing",
    "bcache-cache",
    "vmfs6",
];

pub(super) const MOUNT_POINTS: [&str; 13] = [
    "",
    "/",
    "/boot",
    "/boot/efi",
    "/home",
    "/opt",
    "/srv",
    "/tmp",
    "/usr",
    "/var",
    "/var/lib",
    "/var/log",
    "none",
];

pub(super) const POWER_TYPES: [&str; 26] = [
    "",
    "manual",
    "amt",
    "apc",
    "dli",
    "eaton",
    "fence_cdu",
    "hmc",
    "hmcz",
    "ipmi",
    "lxd",
    "moonshot",
    "mscm",
    "msftocs",
    "nova",
    "openbmc",
    "proxmox",
    "raritan",
    "recs_box",
    "redfish",
    "sm15k",
    "ucsm",
    "virsh",
    "vmware",
    "webhook",
    "wedge",
];

/// The Ubuntu and CentOS series that MAAS offers publicly.
const SERIES: [&str; 26] = [
    "trusty",
    "xenial",
    "bionic",
    "cosmic",
    "disco",
    "eoan",
    "focal",
    "groovy",
    "hirsute",
    "impish",
    "jammy",
    "kinetic",
    "lunar",
    "mantic",
    "noble",
    "oracular",
    "plucky",
    "questing",
    "resolute",
    "centos6",
    "centos66",
    "centos7",
    "centos70",
    "centos8",
    "centos8-stream",
    "centos9-stream",
];

/// The disk tags that MAAS assigns automatically.
const DISK_TAGS: [&str; 9] = [
    "ssd", "rotary", "sata", "nvme", "5400rpm", "7200rpm", "10000rpm", "15000rpm", "virtual",
];

/// Names of interfaces, disks and kernels, with a `#` for each number.
const GENERIC_PATTERNS: [&str; 24] = [
    "eth#",
    "eno#",
    "eno#np#",
    "ens#",
    "ens#f#",
    "ens#np#",
    "ens#f#np#",
    "enp#s#",
    "enp#s#f#",
    "enp#s#np#",
    "enp#s#f#np#",
    "bond#",
    "br#",
    "lo",
    "nvme#n#",
    "mmcblk#",
    "md#",
    "ga-#.#",
    "ga-#.#-lowlatency",
    "hwe-#.#",
    "hwe-#.#-edge",
    "hwe-#.#-lowlatency",
    "hwe-#.#-lowlatency-edge",
    "vmbr#",
];

/// Whether any region could have this name for an object of this kind.
pub(super) fn is_non_identifying_name(kind: &str, name: &str) -> bool {
    match kind {
        "zone" | "pool" => name == "default",
        "domain" => name == "maas",
        "vlan" => name == "untagged",
        "space" => name == "undefined",
        "tag" => ["virtual", "maintenance"].contains(&name),
        "disk-tag" => DISK_TAGS.contains(&name),
        "system" => ["ubuntu", "centos", "custom"].contains(&name),
        "image" => SERIES.contains(&name),
        "nic" | "disk" => matches_non_identifying_name_pattern(name) || is_disk_name(name),
        _ => false,
    }
}

/// Whether this is an architecture or a kernel of Ubuntu, such as `amd64`, `ga-22.04` or `hwe-w`.
pub(super) fn is_architecture_or_kernel_name(word: &str) -> bool {
    let character = word.strip_prefix("hwe-").unwrap_or_default();
    let is_old = character.len() == 1 && character.bytes().all(|byte| byte.is_ascii_lowercase());
    ARCHITECTURES.contains(&word) || is_old || matches_non_identifying_name_pattern(word)
}

/// Matches names such as `sda` and `vdb`.
fn is_disk_name(name: &str) -> bool {
    let letters = ["sd", "vd", "xvd"]
        .iter()
        .find_map(|prefix| name.strip_prefix(prefix));
    letters.is_some_and(|letters| {
        (1..=2).contains(&letters.len()) && letters.bytes().all(|byte| byte.is_ascii_lowercase())
    })
}

fn matches_non_identifying_name_pattern(name: &str) -> bool {
    let mut shape = String::new();
    let mut digits = 0;
    for character in name.chars() {
        digits = if character.is_ascii_digit() {
            digits + 1
        } else {
            0
        };
        match digits {
            0 => shape.push(character),
            1 => shape.push('#'),
            2 | 3 => {}
            // No NIC has such a long number, but it could be a phone number.
            _ => return false,
        }
    }
    GENERIC_PATTERNS.contains(&&*shape)
}
