//! Property tests that apply random descriptions in a simulated region. `apply` must succeed whenever `plan` does, a
//! rejected description must change nothing, and every change must appear in the plan.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;

use maas_client::{
    BcacheDescription, BlockDevice, BondDescription, BridgeDescription, Client, DiskDescription,
    FilesystemDescription, InterfaceDescription, LinkDescription, LinkMode, Machine,
    MachineDescription, PartitionDescription, RaidDescription, RaidLevel, StorageLayout,
    StorageLayoutOptions, VlanDescription, VolumeDescription, VolumeGroupDescription,
};
use proptest::{collection::vec, option, prelude::*, sample::select, test_runner::TestRunner};
use testbed::Testbed;

use crate::operations::client_with_key;

const GB: u64 = 1_000_000_000;
const DEVICE_NAMES: [&str; 9] = [
    "sda",
    "sda-part1",
    "sda-part2",
    "sda-part3",
    "sdb",
    "sdb-part1",
    "sdb-part2",
    "md0",
    "vg0-a",
];

fn arbitrary_filesystem() -> impl Strategy<Value = FilesystemDescription> {
    let place = select(vec!["/", "/srv", "/var", "/boot/efi", ""]);
    let fstype = select(vec!["ext4", "xfs", "fat32", "swap"]);
    (
        fstype,
        option::of(place),
        option::weighted(0.2, Just("data")),
    )
        .prop_map(|(fstype, place, label)| {
            let mut filesystem = FilesystemDescription::new().fstype(fstype);
            filesystem.mount_point = place.map(str::to_owned);
            filesystem.label = label.map(str::to_owned);
            filesystem
        })
}

fn arbitrary_size() -> impl Strategy<Value = Option<u64>> {
    select(vec![
        None,
        None,
        Some(GB / 2),
        Some(20 * GB),
        Some(45 * GB),
        Some(500 * GB),
    ])
}

fn arbitrary_disk(name: &'static str) -> impl Strategy<Value = DiskDescription> {
    let partition = (
        arbitrary_size(),
        any::<bool>(),
        option::of(arbitrary_filesystem()),
    )
        .prop_map(|(size, bootable, filesystem)| {
            let mut partition = PartitionDescription::new().bootable(bootable);
            (partition.size, partition.filesystem) = (size, filesystem);
            partition
        });
    (
        vec(partition, 0..4),
        option::weighted(0.2, arbitrary_filesystem()),
        prop::bool::weighted(0.3),
    )
        .prop_map(move |(partitions, filesystem, boot)| {
            let mut disk = DiskDescription::new()
                .name(name)
                .boot(boot)
                .partitions(partitions);
            disk.filesystem = filesystem;
            disk
        })
}

fn arbitrary_device_names(
    count: impl Into<prop::collection::SizeRange>,
) -> impl Strategy<Value = Vec<String>> {
    vec(select(DEVICE_NAMES.to_vec()).prop_map(str::to_owned), count)
}

fn arbitrary_storage() -> impl Strategy<Value = MachineDescription> {
    let raid = (
        select(vec![RaidLevel::Raid0, RaidLevel::Raid1, RaidLevel::Raid5]),
        arbitrary_device_names(1..4),
        option::of(arbitrary_filesystem()),
    )
        .prop_map(|(level, devices, filesystem)| {
            let mut raid = RaidDescription::new()
                .name("md0")
                .level(level)
                .devices(devices);
            raid.filesystem = filesystem;
            raid
        });
    let volume = |name| {
        (arbitrary_size(), option::of(arbitrary_filesystem())).prop_map(
            move |(size, filesystem)| {
                let mut volume = VolumeDescription::new().name(name);
                (volume.size, volume.filesystem) = (size, filesystem);
                volume
            },
        )
    };
    let volumes = (option::of(volume("a")), option::of(volume("b")));
    let group = (arbitrary_device_names(1..3), volumes).prop_map(|(devices, (a, b))| {
        let volumes: Vec<_> = a.into_iter().chain(b).collect();
        VolumeGroupDescription::new()
            .name("vg0")
            .devices(devices)
            .volumes(volumes)
    });
    let bcache = arbitrary_device_names(2..=2).prop_map(|devices| {
        BcacheDescription::new()
            .name("bcache0")
            .backing_device(devices[0].as_str())
            .cache_device(devices[1].as_str())
    });
    (
        (
            option::of(arbitrary_disk("sda")),
            option::of(arbitrary_disk("sdb")),
        ),
        option::weighted(0.3, raid),
        option::weighted(0.3, group),
        option::weighted(0.1, bcache),
        vec(
            select(vec!["sda", "sdb", "md0", "vg0", "vg0-a", "vgroot"]),
            0..3,
        ),
        prop::bool::weighted(0.3),
    )
        .prop_map(|((sda, sdb), raid, group, bcache, remove, only)| {
            let mut wanted = MachineDescription::new().remove(remove).only(only);
            wanted.disks = Some(sda.into_iter().chain(sdb).collect());
            wanted.raids = raid.into_iter().collect();
            wanted.volume_groups = group.into_iter().collect();
            wanted.bcaches = bcache.into_iter().collect();
            wanted
        })
}

/// Generates links to the simulated region's subnets. Two subnets share a VLAN, and the third is on another VLAN.
fn arbitrary_links() -> impl Strategy<Value = Option<Vec<LinkDescription>>> {
    let subnet = select(vec!["10.10.0.0/24", "10.20.0.0/24", "2001:db8::/64"]);
    let address = select(vec![
        None,
        None,
        Some("10.10.0.77"),
        Some("10.10.0.201"),
        Some("10.20.0.9"),
    ]);
    let mode = select(vec![
        LinkMode::Auto,
        LinkMode::Static,
        LinkMode::Dhcp,
        LinkMode::LinkUp,
    ]);
    let link = (
        mode,
        option::weighted(0.9, subnet),
        address,
        prop::bool::weighted(0.1),
    )
        .prop_map(|(mode, subnet, address, is_gateway)| {
            let mut link = LinkDescription::new()
                .mode(mode.clone())
                .default_gateway(is_gateway);
            link.subnet = subnet.map(str::to_owned);
            link.ip_address = address
                .filter(|_| mode == LinkMode::Static)
                .map(str::to_owned);
            link
        });
    option::of(vec(link, 0..3))
}

fn arbitrary_network(vlans: Vec<i64>) -> impl Strategy<Value = MachineDescription> {
    let vlan = select(vlans);
    let mtu = || option::weighted(0.2, select(vec![1400_u32, 1500, 9000]));
    let nic = |name| {
        (
            option::weighted(0.4, vlan.clone()),
            mtu(),
            arbitrary_links(),
        )
            .prop_map(move |(vlan, mtu, links)| {
                let mut nic = InterfaceDescription::new().name(name);
                (nic.vlan, nic.mtu, nic.links) = (vlan, mtu, links);
                nic
            })
    };
    let parents = select(vec![
        vec!["eth0", "eth1"],
        vec!["eth1"],
        vec!["eth0"],
        vec!["br0"],
    ]);
    let updelay = option::of(select(vec![0_u32, 200]));
    let bond =
        (parents, mtu(), arbitrary_links(), updelay).prop_map(|(parents, mtu, links, updelay)| {
            let mut bond = BondDescription::new().name("bond0").parents(parents);
            bond.updelay = updelay;
            (bond.mtu, bond.links) = (mtu, links);
            bond
        });
    let below = || select(vec!["eth0", "eth1", "bond0", "br0"]);
    let tagged = (below(), vlan.clone(), arbitrary_links()).prop_map(|(parent, vlan, links)| {
        let mut tagged = VlanDescription::new().parent(parent).vlan(vlan);
        tagged.links = links;
        tagged
    });
    let bridge = (below(), arbitrary_links()).prop_map(|(parent, links)| {
        let mut bridge = BridgeDescription::new().name("br0").parent(parent);
        bridge.links = links;
        bridge
    });
    (
        (option::of(nic("eth0")), option::of(nic("eth1"))),
        option::weighted(0.4, bond),
        option::weighted(0.3, tagged),
        option::weighted(0.3, bridge),
        vec(select(vec!["bond0", "br0"]), 0..2),
        prop::bool::weighted(0.3),
    )
        .prop_map(|((eth0, eth1), bond, vlan, bridge, remove, only)| {
            let mut wanted = MachineDescription::new().remove(remove).only(only);
            wanted.interfaces = Some(eth0.into_iter().chain(eth1).collect());
            wanted.bonds = bond.into_iter().collect();
            wanted.vlans = vlan.into_iter().collect();
            wanted.bridges = bridge.into_iter().collect();
            wanted
        })
}

fn arbitrary_settings() -> impl Strategy<Value = MachineDescription> {
    let tags = vec(select(vec!["ssd", "database", "with space"]), 0..3);
    let gone = vec(select(vec!["gpu", "rack1", "database"]), 0..2);
    (
        option::of(select(vec!["zone-a", "zone-b", "nowhere"])),
        option::of(select(vec!["pool-a", "nothing"])),
        option::weighted(0.2, select(vec!["node01", "node12", "web-1", "-x"])),
        (option::of(tags), gone),
        prop::bool::weighted(0.2),
    )
        .prop_map(|(zone, pool, hostname, (tags, gone), only)| {
            let mut wanted = MachineDescription::new().remove_tags(gone).only(only);
            wanted.zone = zone.map(str::to_owned);
            wanted.pool = pool.map(str::to_owned);
            wanted.hostname = hostname.map(str::to_owned);
            wanted.tags = tags.map(|tags| tags.into_iter().map(str::to_owned).collect());
            wanted
        })
}

/// Returns the state of each component of a machine, independently of the description code under test.
fn component_states(machine: &Machine) -> BTreeMap<String, String> {
    let mut seen = BTreeMap::new();
    let mut add = |name: &str, what: String| seen.insert(name.to_owned(), what);
    let name = |name: Option<String>| name.unwrap_or_default();
    add("hostname", machine.hostname.clone());
    add(
        "zone",
        name(machine.zone.as_ref().map(|zone| zone.name.clone())),
    );
    add(
        "pool",
        name(machine.pool.as_ref().map(|pool| pool.name.clone())),
    );
    add("tags", format!("{:?}", machine.tag_names));
    add(
        "boot_disk",
        name(machine.boot_disk.as_ref().map(|disk| disk.name.clone())),
    );
    let on = |found: &Option<maas_client::Filesystem>| {
        // Other filesystem types only mark a device as a member of another.
        let own = ["ext4", "xfs", "fat32", "swap"];
        let found = found
            .as_ref()
            .filter(|it| own.contains(&it.fstype.as_str()));
        found.map(|it| {
            (
                it.fstype.clone(),
                it.label.clone().unwrap_or_default(),
                it.mount_point.clone(),
            )
        })
    };
    let of_disk = |disk: &BlockDevice| format!("{} {:?}", disk.size, on(&disk.filesystem));
    for disk in &machine.blockdevice_set {
        add(&disk.name, of_disk(disk));
        let mut partitions: Vec<_> = disk.partitions.iter().collect();
        partitions.sort_by_key(|partition| partition.number());
        for (index, part) in partitions.into_iter().enumerate() {
            let what = format!("{} {} {:?}", part.size, part.bootable, on(&part.filesystem));
            add(&format!("{}-part{}", disk.name, index + 1), what);
        }
    }
    for interface in &machine.interface_set {
        let links: Vec<_> = interface
            .links
            .iter()
            .filter(|link| link.mode != LinkMode::LinkUp)
            .map(|link| (&link.mode, link.subnet.as_ref().map(|subnet| subnet.id)))
            .collect();
        let vlan = interface.vlan.as_ref().map(|vlan| vlan.id);
        let what = format!(
            "{vlan:?} {:?} {:?} {links:?}",
            interface.parents,
            interface.params.get("mtu")
        );
        add(&interface.name, what);
    }
    seen
}

struct Fixture {
    testbed: Testbed,
    maas: Client,
}

impl Fixture {
    async fn start() -> Self {
        let testbed = Testbed::builder()
            .speed(2000.0)
            .seed(1)
            .healthy(true)
            .start()
            .await
            .unwrap();
        let maas = client_with_key(&testbed, testbed.maas_api_key());
        Self { testbed, maas }
    }

    /// Changes the order of the partitions. MAAS lists the most recently written partition last.
    async fn shuffle_partitions(&self, handle: &maas_client::MachineHandle) {
        let disks = handle.get().await.unwrap().physicalblockdevice_set;
        for disk in disks.iter().filter(|disk| disk.partitions.len() > 1) {
            let partitions = self.maas.partitions(handle.system_id(), disk.id);
            let first = disk.partitions[0].id;
            partitions.add_tag(first, "moved").await.unwrap();
        }
    }

    /// Applies the descriptions to one machine in sequence, and returns how many were accepted.
    async fn apply_and_verify(
        &self,
        layout: &StorageLayout,
        descriptions: &[MachineDescription],
    ) -> Result<usize, TestCaseError> {
        self.testbed.reset();
        let handle = self
            .maas
            .machine(&self.maas.machines().find("node12").await.unwrap());
        let options = StorageLayoutOptions::new();
        handle
            .set_storage_layout(layout.clone(), &options)
            .await
            .unwrap();
        let mut accepted = 0;
        for description in descriptions {
            self.shuffle_partitions(&handle).await;
            let before = component_states(&handle.get().await.unwrap());
            let planned = handle.plan(description).await;
            let applied = handle.apply(description).await;
            let after = component_states(&handle.get().await.unwrap());
            let planned = match planned {
                Ok(planned) => planned,
                Err(refusal) => {
                    let error = applied.unwrap_err();
                    prop_assert_eq!(error.message(), refusal.message());
                    prop_assert_eq!(before, after, "refused, and changed: {}", refusal);
                    continue;
                }
            };
            accepted += 1;
            if let Err(error) = &applied {
                let steps: Vec<_> = planned.iter().flat_map(|it| &it.steps).collect();
                return Err(TestCaseError::fail(format!(
                    "accepted as {steps:#?}, and failed: {error}\n{:?}",
                    error.details()
                )));
            }
            for name in before.keys().chain(after.keys()) {
                let is_named = planned.iter().any(|difference| difference.name == *name);
                prop_assert!(
                    is_named || before.get(name) == after.get(name),
                    "{name} changed without being named: {:?} -> {:?}; {planned:#?}",
                    before.get(name),
                    after.get(name)
                );
            }
            let again = handle.plan(description).await.unwrap();
            prop_assert!(again.is_empty(), "still different: {again:#?}");
        }
        Ok(accepted)
    }
}

fn paused_runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .start_paused(true)
        .build()
        .unwrap()
}

/// Runs the property test. Only a case with an accepted description counts, so that it cannot pass vacuously.
fn run_property_test(strategy: impl Strategy<Value = MachineDescription>) {
    let runtime = paused_runtime();
    let fixture = runtime.block_on(Fixture::start());
    let layouts = select(vec![
        StorageLayout::Flat,
        StorageLayout::Lvm,
        StorageLayout::Blank,
    ]);
    let cases = std::env::var("PROVE").map_or(10, |cases| cases.parse().unwrap_or(1000));
    let config = ProptestConfig {
        cases,
        max_global_rejects: cases * 100,
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let outcome =
        TestRunner::new(config).run(&(layouts, vec(strategy, 1..4)), |(layout, descriptions)| {
            let accepted = runtime.block_on(fixture.apply_and_verify(&layout, &descriptions))?;
            prop_assume!(accepted > 0);
            Ok(())
        });
    if let Err(error) = outcome {
        panic!("{error}");
    }
}

#[test]
fn storage_description_is_fully_applied_or_changes_nothing() {
    run_property_test(arbitrary_storage());
}

#[test]
fn network_description_is_fully_applied_or_changes_nothing() {
    let runtime = paused_runtime();
    let vlans = runtime.block_on(async {
        let fixture = Fixture::start().await;
        let fabrics = fixture
            .maas
            .fabrics()
            .list()
            .await
            .unwrap()
            .complete()
            .unwrap();
        fabrics
            .into_iter()
            .flat_map(|fabric| fabric.vlans)
            .map(|vlan| vlan.id)
            .collect()
    });
    run_property_test(arbitrary_network(vlans));
}

#[test]
fn settings_description_is_fully_applied_or_changes_nothing() {
    run_property_test(arbitrary_settings());
}
