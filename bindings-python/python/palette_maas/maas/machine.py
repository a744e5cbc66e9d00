# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any, Final, Literal

from .. import maas
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import ANY, KEEP, List, Secret, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


AfterFailure = Literal["release", "mark_broken", "keep"]
"""What becomes of a machine whose deployment failed.

A newer server may know more of them.

* `release`: It is given back.
* `mark_broken`: It is marked as broken, so that nobody gets it until it was repaired. That is for machines whose installation failed; those
that took too long, or that MAAS refused to deploy, are given back.
* `keep`: It stays as it is, for somebody to look at.
"""


ChangeKind = Literal["present", "added", "changed", "removed"]
"""What happened to a machine.

A newer server may know more of them.

* `present`: It was there when the watch began.
* `added`: The filter lets it through now.
* `changed`: It is another one than before.
* `removed`: The filter does not let it through any more, or it is gone.
"""


NodeStatus = Literal[
    "New",
    "Commissioning",
    "Failed commissioning",
    "Missing",
    "Ready",
    "Reserved",
    "Deployed",
    "Retired",
    "Broken",
    "Deploying",
    "Allocated",
    "Failed deployment",
    "Releasing",
    "Releasing failed",
    "Disk erasing",
    "Failed disk erasing",
    "Rescue mode",
    "Entering rescue mode",
    "Failed to enter rescue mode",
    "Exiting rescue mode",
    "Failed to exit rescue mode",
    "Testing",
    "Failed testing",
]
"""Where a machine stands in its life.

A newer server may know more of them.

* `New`: Enlisted, not commissioned yet.
* `Commissioning`: Being inspected.
* `Failed commissioning`: Inspection failed.
* `Missing`: Cannot be contacted.
* `Ready`: Free for use.
* `Reserved`: Set aside for a user.
* `Deployed`: Running an operating system for its owner.
* `Retired`: Taken out of service.
* `Broken`: Marked as broken.
* `Deploying`: Being installed.
* `Allocated`: Has an owner, not deployed.
* `Failed deployment`: Installation failed.
* `Releasing`: Being given back.
* `Releasing failed`: Giving back failed.
* `Disk erasing`: Disks are being erased.
* `Failed disk erasing`: Erasing failed.
* `Rescue mode`: In rescue mode.
* `Entering rescue mode`: Going into rescue mode.
* `Failed to enter rescue mode`: Did not get into rescue mode.
* `Exiting rescue mode`: Coming back from rescue mode.
* `Failed to exit rescue mode`: Did not come back from rescue mode.
* `Testing`: Hardware tests are running.
* `Failed testing`: Hardware tests failed.
"""

NodeStatusName = Literal[
    "Allocated",
    "Broken",
    "Commissioning",
    "Deployed",
    "Deploying",
    "Disk erasing",
    "Entering rescue mode",
    "Exiting rescue mode",
    "Failed commissioning",
    "Failed deployment",
    "Failed disk erasing",
    "Failed testing",
    "Failed to enter rescue mode",
    "Failed to exit rescue mode",
    "Missing",
    "New",
    "Ready",
    "Releasing",
    "Releasing failed",
    "Rescue mode",
    "Reserved",
    "Retired",
    "Testing",
    "allocated",
    "broken",
    "commissioning",
    "deployed",
    "deploying",
    "disk_erasing",
    "entering_rescue_mode",
    "exiting_rescue_mode",
    "failed_commissioning",
    "failed_deployment",
    "failed_disk_erasing",
    "failed_entering_rescue_mode",
    "failed_exiting_rescue_mode",
    "failed_releasing",
    "failed_testing",
    "missing",
    "new",
    "ready",
    "releasing",
    "rescue_mode",
    "reserved",
    "retired",
    "testing",
]
"""What calls take for a `NodeStatus`: what people see, or the server's own name."""


class MachineStatus:
    """Every `NodeStatus` by name, such as `MachineStatus.NEW`."""

    __slots__ = ()

    NEW: Final = "New"
    COMMISSIONING: Final = "Commissioning"
    FAILED_COMMISSIONING: Final = "Failed commissioning"
    MISSING: Final = "Missing"
    READY: Final = "Ready"
    RESERVED: Final = "Reserved"
    DEPLOYED: Final = "Deployed"
    RETIRED: Final = "Retired"
    BROKEN: Final = "Broken"
    DEPLOYING: Final = "Deploying"
    ALLOCATED: Final = "Allocated"
    FAILED_DEPLOYMENT: Final = "Failed deployment"
    RELEASING: Final = "Releasing"
    FAILED_RELEASING: Final = "Releasing failed"
    DISK_ERASING: Final = "Disk erasing"
    FAILED_DISK_ERASING: Final = "Failed disk erasing"
    RESCUE_MODE: Final = "Rescue mode"
    ENTERING_RESCUE_MODE: Final = "Entering rescue mode"
    FAILED_ENTERING_RESCUE_MODE: Final = "Failed to enter rescue mode"
    EXITING_RESCUE_MODE: Final = "Exiting rescue mode"
    FAILED_EXITING_RESCUE_MODE: Final = "Failed to exit rescue mode"
    TESTING: Final = "Testing"
    FAILED_TESTING: Final = "Failed testing"


PowerState = Literal["on", "off", "unknown", "error"]
"""Whether a machine is on, as far as MAAS knows.

A newer server may know more of them.

* `on`: On.
* `off`: Off.
* `unknown`: Not known.
* `error`: The power controller could not be asked.
"""


ScriptStatus = Literal[
    "Unknown",
    "Pending",
    "Running",
    "Passed",
    "Failed",
    "Timed out",
    "Aborted",
    "Degraded",
    "Installing dependencies",
    "Failed installing dependencies",
    "Skipped",
    "Applying custom network configuration",
    "Failed to apply custom network configuration",
]
"""How a set of scripts ended, or how far it is.

A newer server may know more of them.

* `Unknown`: There are no results.
* `Pending`: Not begun.
* `Running`: Under way.
* `Passed`: Good.
* `Failed`: Bad.
* `Timed out`: Took too long.
* `Aborted`: Stopped by somebody.
* `Degraded`: Works, but not well.
* `Installing dependencies`: Installing what the script needs.
* `Failed installing dependencies`: What the script needs could not be installed.
* `Skipped`: Left out.
* `Applying custom network configuration`: Applying a network configuration.
* `Failed to apply custom network configuration`: The network configuration could not be applied.
"""

ScriptStatusName = Literal[
    "Aborted",
    "Applying custom network configuration",
    "Degraded",
    "Failed",
    "Failed installing dependencies",
    "Failed to apply custom network configuration",
    "Installing dependencies",
    "Passed",
    "Pending",
    "Running",
    "Skipped",
    "Timed out",
    "Unknown",
    "aborted",
    "applying_netconf",
    "degraded",
    "failed",
    "failed_applying_netconf",
    "failed_installing",
    "installing",
    "passed",
    "pending",
    "running",
    "skipped",
    "timedout",
    "unknown",
]
"""What calls take for a `ScriptStatus`: what people see, or the server's own name."""


StorageLayout = Literal["flat", "lvm", "bcache", "vmfs6", "vmfs7", "custom", "blank"]
"""How MAAS divides the disks by itself.

A newer server may know more of them.

* `flat`: One partition for everything.
* `lvm`: One logical volume for everything.
* `bcache`: One partition behind a fast disk.
* `vmfs6`: VMware ESXi 6.
* `vmfs7`: VMware ESXi 7.
* `custom`: What a commissioning script reported.
* `blank`: Not at all.
"""


class ConstraintMatches(Model):
    """Which devices met the labelled constraints of an allocation."""

    __slots__ = ()

    @property
    def storage(self) -> dict[str, list[Any]]:
        """By the label of a storage constraint: numbers of block devices, or `partition:` and a number."""
        return self._get("storage")

    @property
    def interfaces(self) -> dict[str, list[int]]:
        """By the label of an interface constraint: numbers of interfaces."""
        return self._get("interfaces")


class DefaultGateways(Model):
    """The default gateways of a machine."""

    __slots__ = ()

    @property
    def ipv4(self) -> Gateway:
        """For IPv4."""
        return self._get("ipv4")

    @property
    def ipv6(self) -> Gateway:
        """For IPv6."""
        return self._get("ipv6")


class DeployCheck(Model):
    """Whether one machine can be deployed."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The machine's name."""
        return self._get("hostname")

    @property
    def deployable(self) -> bool:
        """Whether nothing stands in the way for certain."""
        return self._get("deployable")

    @property
    def problems(self) -> list[DeployProblem]:
        """What does, and what may."""
        return self._get("problems")

    @property
    def wiped_disks(self) -> list[str]:
        """The disks whose beginning the deployment clears: all that MAAS knows, with and without partitions. None if it runs from
        memory.
        """
        return self._get("wiped_disks")


class DeployOptions(TypedDict):
    """How to deploy a machine. Nothing set: the server's default operating system."""

    distro_series: NotRequired[str]
    """The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image."""
    hwe_kernel: NotRequired[str]
    """The kernel, e.g. `ga-22.04`."""
    user_data: NotRequired[str | bytes]
    """What cloud-init gets: plain text or bytes."""
    user_data_base64: NotRequired[str | Secret[str]]
    """The same if it is in base64 already."""
    agent_name: NotRequired[str]
    """A name of the caller's choice by which the machine is found again, if it is not allocated yet."""
    comment: NotRequired[str]
    """A comment for the event log."""
    bridge_all: NotRequired[bool]
    """Whether to make a bridge on each interface."""
    bridge_type: NotRequired[str]
    """`standard` or `ovs`."""
    bridge_stp: NotRequired[bool]
    """Whether the bridges run the spanning tree protocol."""
    bridge_fd: NotRequired[int]
    """The bridges' forward delay, in seconds."""
    ephemeral: NotRequired[bool]
    """Whether to run from memory and leave the disks alone."""
    keep_disks: NotRequired[str | maas.BlockDevice | Sequence[str | maas.BlockDevice]]
    """Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them alone; commissioning or
    hardware sync brings the entries back. The machine must be Ready. Needs an administrator.
    """
    wait: NotRequired[bool]
    """Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own, call
    `MachineHandle.wait_deployed` instead.
    """
    install_rackd: NotRequired[bool]
    """Whether to make it a rack controller. MAAS refuses that by now.
    Only versions up to 3.8 know it.
    """
    install_kvm: NotRequired[bool]
    """Whether to make it a KVM host. Needs an administrator.
    Only versions up to 3.8 know it.
    """
    register_vmhost: NotRequired[bool]
    """Whether to make it an LXD host. Needs an administrator.
    Only versions 3.0 to 3.8 know it.
    """
    enable_hw_sync: NotRequired[bool]
    """Whether hardware changes are reported while it is deployed.
    Needs version 3.2 or newer.
    """
    enable_kernel_crash_dump: NotRequired[bool]
    """Whether a kernel crash is dumped.
    Needs version 3.6 or newer.
    """
    vcenter_registration: NotRequired[bool]
    """Whether an ESXi host is registered with vCenter."""
    license_key: NotRequired[str | Secret[str]]
    """The licence key of a Windows image."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class DeployProblem(Model):
    """What stands in the way of a deployment."""

    __slots__ = ()

    @property
    def code(self) -> str:
        """What it is: `status`, `locked`, `owner`, `power`, `root_filesystem`, `storage`, `network`, `addresses`, `image`,
        `kernel`, `tests`, `right`, `reserved`, `user_data` or `unreadable`.
        """
        return self._get("code")

    @property
    def message(self) -> str:
        """The same in words, with what to do."""
        return self._get("message")

    @property
    def fatal(self) -> bool:
        """Whether the deployment fails for certain; else it may."""
        return self._get("fatal")


class Deployment(Model):
    """A deployment that succeeded, perhaps not with the first machine."""

    __slots__ = ()

    @property
    def machine(self) -> Machine:
        """The machine that is Deployed."""
        return self._get("machine")

    @property
    def failed(self) -> list[Diagnosis]:
        """The machines that failed before it, and why."""
        return self._get("failed")

    @property
    def skipped(self) -> list[DeployCheck]:
        """The machines that were free and could not be deployed, and why. Nothing was done with them."""
        return self._get("skipped")


class Deployments(Model):
    """Machines that were deployed by one call."""

    __slots__ = ()

    @property
    def machines(self) -> list[Machine]:
        """The machines that are Deployed."""
        return self._get("machines")

    @property
    def failed(self) -> list[Diagnosis]:
        """The machines that failed, and why. Others took their places."""
        return self._get("failed")

    @property
    def skipped(self) -> list[DeployCheck]:
        """The machines that were free and could not be deployed, and why. Nothing was done with them."""
        return self._get("skipped")


class Diagnosis(Model):
    """Why a machine is in the state that it is in, as far as the server tells."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The machine's name."""
        return self._get("hostname")

    @property
    def status_name(self) -> str:
        """Its status, as the server shows it."""
        return self._get("status_name")

    @property
    def reason(self) -> str:
        """The server's own words, or the end of the installer's log where these only refer to it; empty if there are none."""
        return self._get("reason")

    @property
    def failed_scripts(self) -> list[FailedScript]:
        """The scripts that failed last."""
        return self._get("failed_scripts")

    @property
    def events(self) -> list[maas.Event]:
        """The latest events, the newest first."""
        return self._get("events")


class FailedScript(Model):
    """A script that failed on a machine."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def status(self) -> ScriptStatus:
        """How it ended."""
        return self._get("status")

    @property
    def exit_status(self) -> int | None:
        """The exit status."""
        return self._get("exit_status")

    @property
    def output(self) -> str:
        """The end of what it wrote."""
        return self._get("output")


class Gateway(Model):
    """A default gateway."""

    __slots__ = ()

    @property
    def gateway_ip(self) -> str | None:
        """Its address."""
        return self._get("gateway_ip")

    @property
    def link_id(self) -> int | None:
        """The number of the link that leads to it, if one was chosen."""
        return self._get("link_id")


class HardwareInfo(Model):
    """What the firmware says about the hardware; `Unknown` where it says nothing."""

    __slots__ = ()

    @property
    def system_vendor(self) -> str:
        """The maker of the system."""
        return self._get("system_vendor")

    @property
    def system_product(self) -> str:
        """The system's product name."""
        return self._get("system_product")

    @property
    def system_family(self) -> str:
        """The system's family."""
        return self._get("system_family")

    @property
    def system_version(self) -> str:
        """The system's version."""
        return self._get("system_version")

    @property
    def system_sku(self) -> str:
        """The system's stock-keeping unit."""
        return self._get("system_sku")

    @property
    def system_serial(self) -> str:
        """The system's serial number."""
        return self._get("system_serial")

    @property
    def cpu_model(self) -> str:
        """The processor's model."""
        return self._get("cpu_model")

    @property
    def mainboard_vendor(self) -> str:
        """The maker of the mainboard."""
        return self._get("mainboard_vendor")

    @property
    def mainboard_product(self) -> str:
        """The mainboard's product name."""
        return self._get("mainboard_product")

    @property
    def mainboard_serial(self) -> str:
        """The mainboard's serial number."""
        return self._get("mainboard_serial")

    @property
    def mainboard_version(self) -> str:
        """The mainboard's version."""
        return self._get("mainboard_version")

    @property
    def mainboard_firmware_vendor(self) -> str:
        """The maker of the firmware."""
        return self._get("mainboard_firmware_vendor")

    @property
    def mainboard_firmware_date(self) -> str:
        """The firmware's date."""
        return self._get("mainboard_firmware_date")

    @property
    def mainboard_firmware_version(self) -> str:
        """The firmware's version."""
        return self._get("mainboard_firmware_version")

    @property
    def chassis_vendor(self) -> str:
        """The maker of the chassis."""
        return self._get("chassis_vendor")

    @property
    def chassis_type(self) -> str:
        """The chassis' type."""
        return self._get("chassis_type")

    @property
    def chassis_serial(self) -> str:
        """The chassis' serial number."""
        return self._get("chassis_serial")

    @property
    def chassis_version(self) -> str:
        """The chassis' version."""
        return self._get("chassis_version")


class HugePages(Model):
    """Memory pages of one size."""

    __slots__ = ()

    @property
    def total(self) -> int:
        """How much memory, in bytes."""
        return self._get("total")

    @property
    def page_size(self) -> int:
        """The size of a page, in bytes."""
        return self._get("page_size")


class Machine(Model):
    """A machine.

    Where the server sends `null` or nothing, text is empty, lists are empty and numbers are 0; a field that may
    have no value says so by its type.
    """

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The key: six characters that never change."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The name without domain."""
        return self._get("hostname")

    @property
    def fqdn(self) -> str:
        """The name with domain."""
        return self._get("fqdn")

    @property
    def description(self) -> str:
        """Free text."""
        return self._get("description")

    @property
    def domain(self) -> maas.Domain | None:
        """The DNS domain."""
        return self._get("domain")

    @property
    def hardware_uuid(self) -> str | None:
        """The UUID that the firmware tells."""
        return self._get("hardware_uuid")

    @property
    def hardware_info(self) -> HardwareInfo:
        """What the firmware says about the hardware."""
        return self._get("hardware_info")

    @property
    def status(self) -> NodeStatus:
        """The status."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The status as the server shows it."""
        return self._get("status_name")

    @property
    def status_action(self) -> str | None:
        """The type of the latest event."""
        return self._get("status_action")

    @property
    def status_message(self) -> str | None:
        """What the latest event says."""
        return self._get("status_message")

    @property
    def error_description(self) -> str:
        """Why the machine is broken."""
        return self._get("error_description")

    @property
    def owner(self) -> str | None:
        """The user to whom the machine is allocated."""
        return self._get("owner")

    @property
    def owner_data(self) -> dict[str, str]:
        """The same as `workload_annotations`, under its older name."""
        return self._get("owner_data")

    @property
    def workload_annotations(self) -> dict[str, str]:
        """Notes of the owner. They last until the machine is Ready again."""
        return self._get("workload_annotations")

    @property
    def locked(self) -> bool:
        """Whether it is protected from being released, deleted or switched."""
        return self._get("locked")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone."""
        return self._get("zone")

    @property
    def pool(self) -> maas.ResourcePool | None:
        """The resource pool; nodes that are not machines have none."""
        return self._get("pool")

    @property
    def tag_names(self) -> list[str]:
        """Tags."""
        return self._get("tag_names")

    @property
    def architecture(self) -> str:
        """The architecture, e.g. `amd64/generic`."""
        return self._get("architecture")

    @property
    def cpu_count(self) -> int:
        """Processor cores."""
        return self._get("cpu_count")

    @property
    def cpu_speed(self) -> int:
        """The processor's speed, in MHz; 0 if unknown."""
        return self._get("cpu_speed")

    @property
    def memory(self) -> int:
        """Memory, in MiB."""
        return self._get("memory")

    @property
    def swap_size(self) -> int | None:
        """Swap space, in bytes; `None` for the default."""
        return self._get("swap_size")

    @property
    def storage(self) -> float:
        """All disks, in MB (10⁶ bytes)."""
        return self._get("storage")

    @property
    def numanode_set(self) -> list[NumaNode]:
        """NUMA nodes."""
        return self._get("numanode_set")

    @property
    def power_type(self) -> str:
        """How it is switched, e.g. `ipmi`, `redfish`, `virsh`, `manual`; empty if not configured."""
        return self._get("power_type")

    @property
    def power_state(self) -> PowerState:
        """Whether it is on."""
        return self._get("power_state")

    @property
    def bios_boot_method(self) -> str | None:
        """`pxe`, `uefi`, …"""
        return self._get("bios_boot_method")

    @property
    def netboot(self) -> bool:
        """Whether it boots from the network next time."""
        return self._get("netboot")

    @property
    def osystem(self) -> str:
        """The operating system, e.g. `ubuntu`; empty until it is deployed."""
        return self._get("osystem")

    @property
    def distro_series(self) -> str:
        """The release, e.g. `jammy`; empty until it is deployed."""
        return self._get("distro_series")

    @property
    def hwe_kernel(self) -> str | None:
        """The kernel, e.g. `ga-22.04`."""
        return self._get("hwe_kernel")

    @property
    def min_hwe_kernel(self) -> str | None:
        """The oldest kernel that it may run."""
        return self._get("min_hwe_kernel")

    @property
    def ephemeral_deploy(self) -> bool:
        """Whether it runs from memory."""
        return self._get("ephemeral_deploy")

    @property
    def enable_kernel_crash_dump(self) -> bool:
        """Whether a kernel crash is dumped."""
        return self._get("enable_kernel_crash_dump")

    @property
    def enable_hw_sync(self) -> bool:
        """Whether hardware changes are reported while it is deployed."""
        return self._get("enable_hw_sync")

    @property
    def last_sync(self) -> str | None:
        """When hardware changes were last reported."""
        return self._get("last_sync")

    @property
    def next_sync(self) -> str | None:
        """When hardware changes are to be reported next."""
        return self._get("next_sync")

    @property
    def sync_interval(self) -> int | None:
        """The time between reports, in seconds."""
        return self._get("sync_interval")

    @property
    def ip_addresses(self) -> list[str]:
        """Its addresses."""
        return self._get("ip_addresses")

    @property
    def address_ttl(self) -> int | None:
        """The time to live of its DNS records, in seconds; `None` for the domain's."""
        return self._get("address_ttl")

    @property
    def interface_set(self) -> list[maas.Interface]:
        """Network interfaces."""
        return self._get("interface_set")

    @property
    def boot_interface(self) -> maas.Interface | None:
        """The interface that it boots from."""
        return self._get("boot_interface")

    @property
    def default_gateways(self) -> DefaultGateways:
        """Default gateways."""
        return self._get("default_gateways")

    @property
    def disable_ipv4(self) -> bool:
        """Whether IPv4 is off when deployed."""
        return self._get("disable_ipv4")

    @property
    def boot_disk(self) -> maas.BlockDevice | None:
        """The disk that it boots from."""
        return self._get("boot_disk")

    @property
    def blockdevice_set(self) -> list[maas.BlockDevice]:
        """All block devices."""
        return self._get("blockdevice_set")

    @property
    def physicalblockdevice_set(self) -> list[maas.BlockDevice]:
        """The disks among them."""
        return self._get("physicalblockdevice_set")

    @property
    def virtualblockdevice_set(self) -> list[maas.BlockDevice]:
        """Those among them that are made of others."""
        return self._get("virtualblockdevice_set")

    @property
    def iscsiblockdevice_set(self) -> list[maas.BlockDevice]:
        """iSCSI devices; only before MAAS 3.0."""
        return self._get("iscsiblockdevice_set")

    @property
    def volume_groups(self) -> list[maas.VolumeGroup]:
        """LVM volume groups."""
        return self._get("volume_groups")

    @property
    def raids(self) -> list[maas.Raid]:
        """Software RAIDs."""
        return self._get("raids")

    @property
    def bcaches(self) -> list[maas.Bcache]:
        """Bcaches."""
        return self._get("bcaches")

    @property
    def cache_sets(self) -> list[maas.CacheSet]:
        """The fast devices of bcaches."""
        return self._get("cache_sets")

    @property
    def special_filesystems(self) -> list[maas.Filesystem]:
        """Filesystems that need no device, e.g. `tmpfs`."""
        return self._get("special_filesystems")

    @property
    def current_commissioning_result_id(self) -> int | None:
        """The latest commissioning."""
        return self._get("current_commissioning_result_id")

    @property
    def current_installation_result_id(self) -> int | None:
        """The latest installation."""
        return self._get("current_installation_result_id")

    @property
    def current_testing_result_id(self) -> int | None:
        """The latest hardware tests."""
        return self._get("current_testing_result_id")

    @property
    def commissioning_status(self) -> ScriptStatus:
        """How commissioning ended."""
        return self._get("commissioning_status")

    @property
    def commissioning_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("commissioning_status_name")

    @property
    def testing_status(self) -> ScriptStatus:
        """How the hardware tests ended."""
        return self._get("testing_status")

    @property
    def testing_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("testing_status_name")

    @property
    def cpu_test_status(self) -> ScriptStatus:
        """How the processor's tests ended."""
        return self._get("cpu_test_status")

    @property
    def cpu_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("cpu_test_status_name")

    @property
    def memory_test_status(self) -> ScriptStatus:
        """How the memory's tests ended."""
        return self._get("memory_test_status")

    @property
    def memory_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("memory_test_status_name")

    @property
    def network_test_status(self) -> ScriptStatus:
        """How the network's tests ended."""
        return self._get("network_test_status")

    @property
    def network_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("network_test_status_name")

    @property
    def storage_test_status(self) -> ScriptStatus:
        """How the disks' tests ended."""
        return self._get("storage_test_status")

    @property
    def storage_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("storage_test_status_name")

    @property
    def interface_test_status(self) -> ScriptStatus:
        """How the interfaces' tests ended."""
        return self._get("interface_test_status")

    @property
    def interface_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("interface_test_status_name")

    @property
    def other_test_status(self) -> ScriptStatus:
        """How all other tests ended."""
        return self._get("other_test_status")

    @property
    def other_test_status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("other_test_status_name")

    @property
    def constraints_by_type(self) -> ConstraintMatches | None:
        """Which devices met the constraints; only in the answer to an allocation."""
        return self._get("constraints_by_type")

    @property
    def node_type(self) -> int:
        """What kind of node it is; 0 is a machine."""
        return self._get("node_type")

    @property
    def node_type_name(self) -> str:
        """The same as the server shows it."""
        return self._get("node_type_name")

    @property
    def is_dpu(self) -> bool:
        """Whether it is a data processing unit."""
        return self._get("is_dpu")

    @property
    def parent(self) -> maas.Reference | None:
        """The node that it is a part of."""
        return self._get("parent")

    @property
    def pod(self) -> maas.Reference | None:
        """The VM host on which it runs."""
        return self._get("pod")

    @property
    def virtualmachine_id(self) -> int | None:
        """The number of its virtual machine."""
        return self._get("virtualmachine_id")

    @property
    def version(self) -> str | None:
        """The version of MAAS that runs on it, if it is a controller."""
        return self._get("version")

    @property
    def service_set(self) -> list[maas.Service]:
        """What runs on it, if it is a rack controller."""
        return self._get("service_set")

    @property
    def unchanged(self) -> bool:
        """Whether a call that changes it found it as asked, so that nothing was done."""
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def memory_mib(self) -> int:
        """The same as `memory`."""
        return self.memory

    @other_name
    def interfaces(self) -> list[maas.Interface]:
        """The same as `interface_set`."""
        return self.interface_set

    @other_name
    def block_devices(self) -> list[maas.BlockDevice]:
        """The same as `blockdevice_set`."""
        return self.blockdevice_set


class MachineChange(Model):
    """Something that happened to a machine."""

    __slots__ = ()

    @property
    def kind(self) -> ChangeKind:
        """What happened."""
        return self._get("kind")

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """Its host name, as it was last."""
        return self._get("hostname")

    @property
    def machine(self) -> Machine | None:
        """The machine as it is now; `None` if it was removed."""
        return self._get("machine")


class MachineFilter(TypedDict):
    """Which machines to list. All conditions must hold; several values of one condition are alternatives, except tags,
    which must all be there. A machine of which the user may see nothing is left out.

    An unknown zone, pool or tag is an error; an unknown hostname or system id is an empty list.
    """

    hostname: NotRequired[str | Sequence[str]]
    """The name without domain, exact in case."""
    system_id: NotRequired[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned]]
    """The system id. A request holds some 250 of them."""
    mac_address: NotRequired[str | Sequence[str]]
    """The MAC address of any interface."""
    zone: NotRequired[str | maas.Zone | Sequence[str | maas.Zone]]
    """The availability zone, by name."""
    not_zone: NotRequired[str | maas.Zone | Sequence[str | maas.Zone]]
    """Not in these availability zones."""
    pool: NotRequired[str | maas.ResourcePool | Sequence[str | maas.ResourcePool]]
    """The resource pool, by name."""
    not_pool: NotRequired[str | maas.ResourcePool | Sequence[str | maas.ResourcePool]]
    """Not in these resource pools."""
    tags: NotRequired[str | Sequence[str]]
    """All of these tags."""
    not_tags: NotRequired[str | Sequence[str]]
    """None of these tags."""
    status: NotRequired[NodeStatusName | Sequence[NodeStatusName]]
    """The status."""
    owner: NotRequired[str | Sequence[str]]
    """The owner's user name.
    Needs version 3.3 or newer.
    """
    power_state: NotRequired[PowerState | Sequence[PowerState]]
    """Whether it is on.
    Needs version 3.3 or newer.
    """
    architecture: NotRequired[str | Sequence[str]]
    """The architecture, e.g. `amd64` or `amd64/generic`."""
    domain: NotRequired[str | maas.Domain | Sequence[str | maas.Domain]]
    """The DNS domain, by name."""
    agent_name: NotRequired[str | Sequence[str]]
    """The name that was given at allocation. It is forgotten as soon as a release begins."""
    not_hostname: NotRequired[str | Sequence[str]]
    """None of these names.
    Needs version 3.3 or newer.
    """
    not_system_id: NotRequired[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned]]
    """None of these system ids.
    Needs version 3.3 or newer.
    """
    not_status: NotRequired[NodeStatusName | Sequence[NodeStatusName]]
    """None of these statuses.
    Needs version 3.3 or newer.
    """
    not_owner: NotRequired[str | Sequence[str]]
    """None of these owners.
    Needs version 3.3 or newer.
    """
    not_domain: NotRequired[str | maas.Domain | Sequence[str | maas.Domain]]
    """Not in these DNS domains, by name.
    Needs version 3.3 or newer.
    """
    not_architecture: NotRequired[str | Sequence[str]]
    """None of these architectures.
    Needs version 3.3 or newer.
    """
    min_cpu: NotRequired[int]
    """At least so many processor cores."""
    min_memory_mib: NotRequired[int]
    """At least so much memory, in MiB."""
    disk_constraints: NotRequired[Sequence[maas.DiskConstraint | Mapping[str, Any]]]
    """Disks like these."""
    interface_constraints: NotRequired[Sequence[maas.InterfaceConstraint | Mapping[str, Any]]]
    """Interfaces like these."""
    storage: NotRequired[str]
    """The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`."""
    interfaces: NotRequired[str]
    """The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`."""
    subnets: NotRequired[str | Sequence[str]]
    """Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number."""
    not_subnets: NotRequired[str | Sequence[str]]
    """Connected to none of these subnets."""
    vlans: NotRequired[str | Sequence[str]]
    """Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a number."""
    not_vlans: NotRequired[str | Sequence[str]]
    """Connected to none of these VLANs."""
    fabrics: NotRequired[str | Sequence[str]]
    """Connected to one of these fabrics, by name."""
    not_fabrics: NotRequired[str | Sequence[str]]
    """Connected to none of these fabrics."""
    min_link_speed: NotRequired[int]
    """At least so fast a connection, in Mbit/s."""
    devices: NotRequired[str | Sequence[str]]
    """With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`.
    Needs version 3.0 or newer.
    """
    pod: NotRequired[str]
    """On this VM host, by name.
    Only versions up to 3.8 know it.
    """
    not_pod: NotRequired[str]
    """Not on this VM host.
    Only versions up to 3.8 know it.
    """
    pod_type: NotRequired[str]
    """On a VM host of this type: `lxd` or `virsh`.
    Only versions up to 3.8 know it.
    """
    not_pod_type: NotRequired[str]
    """On no VM host of this type.
    Only versions up to 3.8 know it.
    """
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class NumaNode(Model):
    """A NUMA node: processor cores and the memory next to them."""

    __slots__ = ()

    @property
    def index(self) -> int:
        """The number."""
        return self._get("index")

    @property
    def cores(self) -> list[int]:
        """The numbers of its cores."""
        return self._get("cores")

    @property
    def memory(self) -> int:
        """Its memory, in MiB."""
        return self._get("memory")

    @property
    def hugepages_set(self) -> list[HugePages]:
        """Its huge pages."""
        return self._get("hugepages_set")


class Outcome(Model):
    """What became of one machine among many."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def done(self) -> bool:
        """Whether it was done."""
        return self._get("done")

    @property
    def code(self) -> str | None:
        """The error's code; `None` if it was done."""
        return self._get("code")

    @property
    def message(self) -> str | None:
        """What went wrong, in words."""
        return self._get("message")

    @property
    def unchanged(self) -> bool:
        """Whether there was nothing to do: the machine to delete is not there."""
        return self._get("unchanged")


class MachineHandle(Handle):
    """One machine, by its system id. Nothing is sent until one of its calls is made."""

    __slots__ = ()

    _definition = "MachineHandle"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> Machine:
        """The machine as it is now.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none, `ForbiddenError` if it is another user's.
        """
        return self._client.invoke("MachineHandle.get", {"system_id": self.system_id}, timeout)

    @checked
    def update(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = KEEP,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        architecture: str | None = None,
        min_hwe_kernel: str | None = KEEP,
        swap_size: int | None = KEEP,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        disable_ipv4: bool | None = None,
        cpu_count: int | None = None,
        memory_mib: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Changes the machine. Needs an administrator.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name or number.
            description: Free text. `None` clears it.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            architecture: The architecture, e.g. `amd64/generic`.
            min_hwe_kernel: The oldest kernel that it may run. `None` clears it.
            swap_size: Swap space, in bytes; 0 for none. MAAS does not go back from it to the default. `None` clears it.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            power_parameters_skip_check: Whether to take them unchecked.
            disable_ipv4: Whether IPv4 is off when deployed.
            cpu_count: Processor cores, where commissioning cannot tell them.
            memory_mib: Memory, in MiB, where commissioning cannot tell it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names the refused fields.
        """
        return self._client.invoke("MachineHandle.update", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "architecture": architecture,
            "min_hwe_kernel": min_hwe_kernel,
            "swap_size": swap_size,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "disable_ipv4": disable_ipv4,
            "cpu_count": cpu_count,
            "memory_mib": memory_mib,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> bool:
        """Removes the machine from MAAS. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is locked.
        """
        return self._client.invoke("MachineHandle.delete", {"system_id": self.system_id}, timeout)

    @checked
    def commission(
        self,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to find out what the machine has, and tests it; `MachineHandle.wait_ready` waits for the end, and so
        does `wait`.

        Args:
            wait: Whether the call answers once commissioning and its tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            skip_bmc_config: Whether to leave the power controller alone.
            skip_networking: Whether to leave the network's configuration alone.
            skip_storage: Whether to leave the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none. Default: those with the tag
                `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if its state forbids it or a script is unknown, `UnavailableError` if the power controller
                cannot be reached. With `wait` also those of `MachineHandle.wait_tested`.
        """
        return self._client.invoke("MachineHandle.commission", {
            "system_id": self.system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    def test(
        self,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to test the machine's hardware; `MachineHandle.wait_tested` waits for the end, and so does `wait`.

        Args:
            wait: Whether the call answers once the tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            testing_scripts: Names and tags of the tests. Default: those with the tag `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if its state forbids it, or a test is unknown or does not fit. With `wait` also those of
                `MachineHandle.wait_tested`.
        """
        return self._client.invoke("MachineHandle.test", {
            "system_id": self.system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    def override_failed_testing(
        self,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Lets the machine pass although tests failed. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if none did.
        """
        return self._client.invoke("MachineHandle.override_failed_testing", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Starts the machine from the network, for repairs over SSH. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if its state forbids it.
        """
        return self._client.invoke("MachineHandle.rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    def exit_rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Ends the rescue mode; the machine comes back to the state that it had. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while something else is going on.
        """
        return self._client.invoke("MachineHandle.exit_rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    def set_storage_layout(
        self,
        storage_layout: StorageLayout,
        *,
        boot_size: int | None = None,
        root_size: int | None = None,
        root_device: int | maas.BlockDevice | None = None,
        vg_name: str | None = None,
        lv_name: str | None = None,
        lv_size: int | None = None,
        cache_device: int | maas.BlockDevice | None = None,
        cache_mode: maas.CacheMode | None = None,
        cache_size: int | None = None,
        cache_no_part: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Divides the machine's disks anew. What was configured is gone. Needs an administrator.

        Args:
            boot_size: The size of `/boot`; 0 for none of its own.
            root_size: The size of the root partition. Default: all that is left.
            root_device: The disk, by number. Default: the one that it boots from.
            vg_name: The volume group's name, with `lvm`. Default `vgroot`.
            lv_name: The logical volume's name, with `lvm`. Default `lvroot`.
            lv_size: The logical volume's size, with `lvm`. Default: all that is left.
            cache_device: The fast disk, by number, with `bcache`. MAAS up to 3.8 takes the smallest with the tag `ssd`,
                whatever this says.
            cache_mode: What the cache does with what is written, with `bcache`.
            cache_size: The size of the cache, with `bcache`. Default: the whole disk.
            cache_no_part: Whether the cache is the whole disk rather than a partition, with `bcache`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated, `BadRequestError` if the layout does not
                fit its disks.
        """
        return self._client.invoke("MachineHandle.set_storage_layout", {
            "system_id": self.system_id,
            "storage_layout": storage_layout,
            "boot_size": boot_size,
            "root_size": root_size,
            "root_device": root_device,
            "vg_name": vg_name,
            "lv_name": lv_name,
            "lv_size": lv_size,
            "cache_device": cache_device,
            "cache_mode": cache_mode,
            "cache_size": cache_size,
            "cache_no_part": cache_no_part,
            "extra": extra,
        }, timeout)

    @checked
    def mount_special(
        self,
        fstype: str,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Mounts a filesystem that needs no device, e.g. `tmpfs`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if something else is mounted there.
        """
        return self._client.invoke("MachineHandle.mount_special", {
            "system_id": self.system_id,
            "fstype": fstype,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount_special(self, mount_point: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Unmounts a filesystem that needs no device. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if nothing like it is mounted there.
        """
        return self._client.invoke("MachineHandle.unmount_special", {
            "system_id": self.system_id,
            "mount_point": mount_point,
        }, timeout)

    @checked
    def clear_default_gateways(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Lets MAAS choose the default gateways. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.clear_default_gateways", {"system_id": self.system_id}, timeout)

    @checked
    def restore_default_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the network and storage that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_default_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def restore_networking_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the network that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_networking_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def restore_storage_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the storage that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_storage_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def details(self, *, timeout: float | timedelta | None = None) -> bytes:
        """What `lshw` and `lldp` reported, in BSON with these two fields.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.details", {"system_id": self.system_id}, timeout)

    @checked
    def curtin_config(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """How the machine is being installed, in YAML. It holds credentials.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is not being deployed.
        """
        return self._client.invoke("MachineHandle.curtin_config", {"system_id": self.system_id}, timeout)

    @checked
    def token(self, *, timeout: float | timedelta | None = None) -> Secret[str] | None:
        """The key with which the machine itself speaks to MAAS; `None` before it is deployed.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's.
        """
        return self._client.invoke("MachineHandle.token", {"system_id": self.system_id}, timeout)

    @checked
    def deploy(
        self,
        *,
        distro_series: str | None = None,
        hwe_kernel: str | None = None,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        agent_name: str | None = None,
        comment: str | None = None,
        bridge_all: bool | None = None,
        bridge_type: str | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        ephemeral: bool | None = None,
        keep_disks: str | maas.BlockDevice | Sequence[str | maas.BlockDevice] | None = None,
        wait: bool | None = None,
        install_rackd: bool | None = None,
        install_kvm: bool | None = None,
        register_vmhost: bool | None = None,
        enable_hw_sync: bool | None = None,
        enable_kernel_crash_dump: bool | None = None,
        vcenter_registration: bool | None = None,
        license_key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to deploy the machine. A Ready one is allocated to the caller first.

        The answer is the machine as Deploying; `MachineHandle.wait_deployed` waits for the end, and so does `wait`.
        Unless it runs from memory, the beginning of every disk that MAAS knows is cleared, also of disks without
        partitions: `Machines.check_deployment` names them, and `keep_disks` keeps what is on some.

        Args:
            distro_series: The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image.
            hwe_kernel: The kernel, e.g. `ga-22.04`.
            user_data: What cloud-init gets: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            agent_name: A name of the caller's choice by which the machine is found again, if it is not allocated yet.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to run from memory and leave the disks alone.
            keep_disks: Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them
                alone; commissioning or hardware sync brings the entries back. The machine must be Ready. Needs an
                administrator.
            wait: Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own,
                call `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to make it a rack controller. MAAS refuses that by now. Only versions up to 3.8 know
                it.
            install_kvm: Whether to make it a KVM host. Needs an administrator. Only versions up to 3.8 know it.
            register_vmhost: Whether to make it an LXD host. Needs an administrator. Only versions 3.0 to 3.8 know it.
            enable_hw_sync: Whether hardware changes are reported while it is deployed. Needs version 3.2 or newer.
            enable_kernel_crash_dump: Whether a kernel crash is dumped. Needs version 3.6 or newer.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state, `BadRequestError` for an unknown release, `UnavailableError` if the
                power controller cannot be reached or the addresses are used up: the machine then stays as it was or
                Allocated. With `keep_disks` also `InvalidInputError` for a disk that cannot be kept and
                `ForbiddenError` to anybody but an administrator, both before anything is done. With `wait` also those
                of `MachineHandle.wait_deployed`.
        """
        return self._client.invoke("MachineHandle.deploy", {
            "system_id": self.system_id,
            "distro_series": distro_series,
            "hwe_kernel": hwe_kernel,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "ephemeral": ephemeral,
            "keep_disks": keep_disks,
            "wait": wait,
            "install_rackd": install_rackd,
            "install_kvm": install_kvm,
            "register_vmhost": register_vmhost,
            "enable_hw_sync": enable_hw_sync,
            "enable_kernel_crash_dump": enable_kernel_crash_dump,
            "vcenter_registration": vcenter_registration,
            "license_key": license_key,
            "extra": extra,
        }, timeout)

    @checked
    def release(
        self,
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Gives the machine back. One that is Ready or Releasing already is no error. Needs the owner or an
        administrator.

        The answer is the machine as Releasing; `MachineHandle.wait_released` waits for the end, and so does `wait`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's or locked, `StateConflictError` in a state that forbids it. With
                `wait` also those of `MachineHandle.wait_released`.
        """
        return self._client.invoke("MachineHandle.release", {
            "system_id": self.system_id,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    def abort(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Stops what is going on: commissioning, deploying, testing, erasing. The answer still shows the old state; a
        deployment that is stopped leaves the machine Allocated. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if nothing is going on.
        """
        return self._client.invoke("MachineHandle.abort", {"system_id": self.system_id, "comment": comment}, timeout)

    @checked
    def power_on(
        self,
        *,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Switches the machine on. An Allocated one is deployed by it. Needs the owner or an administrator.

        Args:
            user_data: What cloud-init gets if this deploys the machine: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if it is not allocated.
        """
        return self._client.invoke("MachineHandle.power_on", {
            "system_id": self.system_id,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def power_off(
        self,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine | None:
        """Switches the machine off. Nothing is answered if nothing was switched: MAAS cannot do it for this machine, as
        its power type is `manual`. Needs the owner or an administrator.

        Args:
            stop_mode: `hard` (the default) or `soft`, which asks the operating system.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is locked, `UnavailableError` if the power controller cannot be reached.
        """
        return self._client.invoke("MachineHandle.power_off", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def query_power_state(self, *, timeout: float | timedelta | None = None) -> PowerState:
        """Asks the power controller whether the machine is on.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if the power controller cannot be reached.
        """
        return self._client.invoke("MachineHandle.query_power_state", {"system_id": self.system_id}, timeout)

    @checked
    def power_parameters(self, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """How the machine is switched, passwords included. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.power_parameters", {"system_id": self.system_id}, timeout)

    @checked
    def lock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Protects a Deployed or Deploying machine from being released, deleted or switched. Needs the owner or an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state.
        """
        return self._client.invoke("MachineHandle.lock", {"system_id": self.system_id, "comment": comment}, timeout)

    @checked
    def unlock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Ends the protection that `lock` gave: the machine can be released, deleted and switched again. Needs the
        owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's.
        """
        return self._client.invoke("MachineHandle.unlock", {"system_id": self.system_id, "comment": comment}, timeout)

    @checked
    def mark_broken(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks the machine as broken and releases it. Only its owner may.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` to anybody else, administrators included.
        """
        return self._client.invoke("MachineHandle.mark_broken", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def mark_fixed(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks a broken machine as Ready. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if it is neither broken nor Ready.
        """
        return self._client.invoke("MachineHandle.mark_fixed", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def set_owner_data(self, data: Mapping[str, str], *, timeout: float | timedelta | None = None) -> Machine:
        """Sets notes under the older name of `MachineHandle.set_workload_annotations`. Needs the owner or an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine has no owner.
        """
        return self._client.invoke("MachineHandle.set_owner_data", {"system_id": self.system_id, "data": data}, timeout)

    @checked
    def set_workload_annotations(
        self,
        annotations: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Sets notes on a machine that has an owner. Other notes stay; an empty value removes one. They last until the
        machine is Ready again. Needs the owner or an administrator. Needs version 3.0 or newer.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine has no owner; `ServerError` for a key with characters other than
                letters, digits, `.`, `-`, `_`.
        """
        return self._client.invoke("MachineHandle.set_workload_annotations", {
            "system_id": self.system_id,
            "annotations": annotations,
        }, timeout)

    def call(self, operation: str, /, *, timeout: float | timedelta | None = None, **fields: Any) -> Any:
        """Any operation of the machine, for those that have no call of their own: `set_storage_layout` with
        `storage_layout` `lvm`. The answer is what the server sends, as JSON or as text.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
            fields: What the operation takes, by name.

        Raises:
            `BadRequestError` if the server has no such operation.
        """
        return self._client.invoke("MachineHandle.call", {
            "system_id": self.system_id,
            "operation": operation,
            "fields": fields,
        }, timeout)

    @checked
    def plan(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        remove_tags: str | Sequence[str] | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        min_hwe_kernel: str | None = None,
        kernel_opts: str | None = None,
        tag_kernel_opts: Mapping[str, str] | None = None,
        disks: Sequence[maas.DiskDescription | Mapping[str, Any]] | None = None,
        raids: Sequence[maas.RaidDescription | Mapping[str, Any]] | None = None,
        volume_groups: Sequence[maas.VolumeGroupDescription | Mapping[str, Any]] | None = None,
        bcaches: Sequence[maas.BcacheDescription | Mapping[str, Any]] | None = None,
        interfaces: Sequence[maas.InterfaceDescription | Mapping[str, Any]] | None = None,
        bonds: Sequence[maas.BondDescription | Mapping[str, Any]] | None = None,
        vlans: Sequence[maas.VlanDescription | Mapping[str, Any]] | None = None,
        bridges: Sequence[maas.BridgeDescription | Mapping[str, Any]] | None = None,
        remove: str | Sequence[str] | None = None,
        only: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> list[maas.Difference]:
        """What is not as the description says, with the steps that `MachineHandle.apply` takes. Nothing is changed.

        A deployment clears the beginning of every disk that MAAS knows, described or not: differences of devices
        name them in `wiped_disks`. Disks that the description finds by their name alone stand in `found_by_name`,
        with what to write instead.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name.
            description: Free text.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            tags: Tags that it has, beside others; those that do not exist are created.
            remove_tags: Tags that it does not have.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            min_hwe_kernel: The oldest kernel that it may run.
            kernel_opts: Kernel options, which MAAS keeps in a tag of their own.
            tag_kernel_opts: The kernel options of its other tags, by tag, for a region that does not have these yet.
            disks: Disks.
            raids: Software RAIDs.
            volume_groups: LVM volume groups.
            bcaches: Slow devices behind fast ones.
            interfaces: Cards.
            bonds: Bonds.
            vlans: Tagged VLANs.
            bridges: Bridges.
            remove: What goes unless it is described: names of RAIDs, volume groups, volumes, bcaches, bonds, VLANs and
                bridges. The name of a disk stands for everything on it. What is gone already is no error.
            only: Whether the description is complete where it says something: with `tags` all other tags go, with
                devices everything else on all disks, with interfaces all other bonds, VLANs and bridges, and all
                addresses that are not named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` if the description does not fit the machine, if MAAS would refuse it, or if something
                would be lost that it does not mention; `StateConflictError` if disks or interfaces differ that cannot
                be changed in the machine's status.
        """
        return self._client.invoke("MachineHandle.plan", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "remove_tags": remove_tags,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "min_hwe_kernel": min_hwe_kernel,
            "kernel_opts": kernel_opts,
            "tag_kernel_opts": tag_kernel_opts,
            "disks": disks,
            "raids": raids,
            "volume_groups": volume_groups,
            "bcaches": bcaches,
            "interfaces": interfaces,
            "bonds": bonds,
            "vlans": vlans,
            "bridges": bridges,
            "remove": remove,
            "only": only,
            "extra": extra,
        }, timeout)

    @checked
    def apply(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        remove_tags: str | Sequence[str] | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        min_hwe_kernel: str | None = None,
        kernel_opts: str | None = None,
        tag_kernel_opts: Mapping[str, str] | None = None,
        disks: Sequence[maas.DiskDescription | Mapping[str, Any]] | None = None,
        raids: Sequence[maas.RaidDescription | Mapping[str, Any]] | None = None,
        volume_groups: Sequence[maas.VolumeGroupDescription | Mapping[str, Any]] | None = None,
        bcaches: Sequence[maas.BcacheDescription | Mapping[str, Any]] | None = None,
        interfaces: Sequence[maas.InterfaceDescription | Mapping[str, Any]] | None = None,
        bonds: Sequence[maas.BondDescription | Mapping[str, Any]] | None = None,
        vlans: Sequence[maas.VlanDescription | Mapping[str, Any]] | None = None,
        bridges: Sequence[maas.BridgeDescription | Mapping[str, Any]] | None = None,
        remove: str | Sequence[str] | None = None,
        only: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> list[str]:
        """Makes the machine what the description says, and answers what was done: nothing, if it was so already. It
        takes the steps that `MachineHandle.plan` shows. Disks can be changed while it is Ready, filesystems and
        interfaces also while it is Allocated. Needs an administrator.

        The machine is read again before each step. Where another program has changed it meanwhile, the rest is
        planned anew.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name.
            description: Free text.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            tags: Tags that it has, beside others; those that do not exist are created.
            remove_tags: Tags that it does not have.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            min_hwe_kernel: The oldest kernel that it may run.
            kernel_opts: Kernel options, which MAAS keeps in a tag of their own.
            tag_kernel_opts: The kernel options of its other tags, by tag, for a region that does not have these yet.
            disks: Disks.
            raids: Software RAIDs.
            volume_groups: LVM volume groups.
            bcaches: Slow devices behind fast ones.
            interfaces: Cards.
            bonds: Bonds.
            vlans: Tagged VLANs.
            bridges: Bridges.
            remove: What goes unless it is described: names of RAIDs, volume groups, volumes, bcaches, bonds, VLANs and
                bridges. The name of a disk stands for everything on it. What is gone already is no error.
            only: Whether the description is complete where it says something: with `tags` all other tags go, with
                devices everything else on all disks, with interfaces all other bonds, VLANs and bridges, and all
                addresses that are not named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.plan`, before anything is changed, and those of the single steps. If a step fails, what
                was changed is put back, except where another program has changed the same disks, interfaces or settings
                since; `done`, `put_back` and `different` in the error's details say what was done and what is different
                now.
        """
        return self._client.invoke("MachineHandle.apply", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "remove_tags": remove_tags,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "min_hwe_kernel": min_hwe_kernel,
            "kernel_opts": kernel_opts,
            "tag_kernel_opts": tag_kernel_opts,
            "disks": disks,
            "raids": raids,
            "volume_groups": volume_groups,
            "bcaches": bcaches,
            "interfaces": interfaces,
            "bonds": bonds,
            "vlans": vlans,
            "bridges": bridges,
            "remove": remove,
            "only": only,
            "extra": extra,
        }, timeout)

    @checked
    def describe(self, *, timeout: float | timedelta | None = None) -> dict[str, Any]:
        """The machine as it is, as a description that `MachineHandle.apply` takes, with names, tags and networks rather
        than numbers. It is complete, and says so with `only`. Power parameters are left out, as they are secret.
        Without `hostname` it fits other machines of the kind.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return self._client.invoke("MachineHandle.describe", {"system_id": self.system_id}, timeout)

    @checked
    def diagnose(self, *, timeout: float | timedelta | None = None) -> Diagnosis:
        """Why the machine is in the state that it is in: the server's words, the scripts that failed with the end of
        their output, the latest events.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return self._client.invoke("MachineHandle.diagnose", {"system_id": self.system_id}, timeout)

    @checked
    def installation_log(self, *, timeout: float | timedelta | None = None) -> str:
        """What the installer wrote while it last installed the machine; empty until it has sent something. Secrets that
        it repeats are left out.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if MAAS has none.
        """
        return self._client.invoke("MachineHandle.installation_log", {"system_id": self.system_id}, timeout)

    @checked
    def interfaces(self, *, timeout: float | timedelta | None = None) -> List[maas.Interface]:
        """Its network interfaces; `Interfaces` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.interfaces", {"system_id": self.system_id}, timeout)

    @checked
    def block_devices(self, *, timeout: float | timedelta | None = None) -> List[maas.BlockDevice]:
        """Its disks, partitions included; `BlockDevices` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.block_devices", {"system_id": self.system_id}, timeout)

    @checked
    def raids(self, *, timeout: float | timedelta | None = None) -> List[maas.Raid]:
        """Its RAIDs; `Raids` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.raids", {"system_id": self.system_id}, timeout)

    @checked
    def volume_groups(self, *, timeout: float | timedelta | None = None) -> List[maas.VolumeGroup]:
        """Its volume groups; `VolumeGroups` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.volume_groups", {"system_id": self.system_id}, timeout)

    @checked
    def script_results(
        self,
        *,
        kind: maas.ResultTypeName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[maas.ScriptSet]:
        """What its scripts found, the newest first: commissioning, tests and installation.

        Args:
            kind: What the scripts were run for.
            hardware_type: What hardware they are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.script_results", {
            "system_id": self.system_id,
            "kind": kind,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    def events(self, limit: int | None = None, *, timeout: float | timedelta | None = None) -> List[maas.Event]:
        """What happened to it, the newest first: 100 events, or as many as `limit` says (at most 1000).

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Events.query`, which also finds older ones.
        """
        return self._client.invoke("MachineHandle.events", {"system_id": self.system_id, "limit": limit}, timeout)

    @checked
    def add_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Gives the machine a tag that exists; `Tags.create` makes one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Tags.update_nodes`.
        """
        self._client.invoke("MachineHandle.add_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    def remove_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Takes a tag from the machine. One that it does not have is no error.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Tags.update_nodes`.
        """
        self._client.invoke("MachineHandle.remove_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    def power_cycle(
        self,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Switches a Deployed machine off, waits until it is off, and switches it on again.

        Args:
            stop_mode: `hard` (the default) or `soft`, which asks the operating system.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state, before anything is done: MAAS would deploy the machine, or leave it
                off. Those of `MachineHandle.power_off`, `MachineHandle.wait_power` and `MachineHandle.power_on`.
        """
        return self._client.invoke("MachineHandle.power_cycle", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def wait_deployed(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine is Deployed.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason if the deployment failed, was aborted, or the machine is being
                released; `TimeoutError` with the last status; `CancelledError`; those of `MachineHandle.get`.
        """
        return self._client.invoke("MachineHandle.wait_deployed", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_ready(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine is Ready, e.g. after commissioning.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            As `MachineHandle.wait_deployed`.
        """
        return self._client.invoke("MachineHandle.wait_ready", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_tested(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine's tests are over, and commissioning before them. It then has the status that it had,
        or is Ready. The default of the timeout is 2 days: each script has a limit of its own in MAAS.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            As `MachineHandle.wait_deployed`; the reason names the tests that failed, with their last lines.
        """
        return self._client.invoke("MachineHandle.wait_tested", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_released(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine | None:
        """Waits until the machine has been given back. `None` if it is gone, as a virtual machine is that MAAS composed
        for the allocation. While its disks are erased the default of the timeout is 2 days.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            As `MachineHandle.wait_deployed`.
        """
        return self._client.invoke("MachineHandle.wait_released", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_status(
        self,
        status: NodeStatusName,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine has this status.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            As `MachineHandle.wait_deployed`; any other failed status, Broken and Missing end the wait.
        """
        return self._client.invoke("MachineHandle.wait_status", {
            "system_id": self.system_id,
            "status": status,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def wait_power(
        self,
        state: PowerState,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> PowerState:
        """Waits until the machine is on, or off. The power controller is asked each time.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `TimeoutError` with the last state, `CancelledError`; `FailedStateError` for a machine whose power is
                manual; those of `MachineHandle.query_power_state`.
        """
        return self._client.invoke("MachineHandle.wait_power", {
            "system_id": self.system_id,
            "state": state,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncMachineHandle(Handle):
    """One machine, by its system id. Nothing is sent until one of its calls is made."""

    __slots__ = ()

    _definition = "MachineHandle"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> Machine:
        """The machine as it is now.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none, `ForbiddenError` if it is another user's.
        """
        return await self._client.invoke("MachineHandle.get", {"system_id": self.system_id}, timeout)

    @checked
    async def update(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = KEEP,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        architecture: str | None = None,
        min_hwe_kernel: str | None = KEEP,
        swap_size: int | None = KEEP,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        disable_ipv4: bool | None = None,
        cpu_count: int | None = None,
        memory_mib: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Changes the machine. Needs an administrator.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name or number.
            description: Free text. `None` clears it.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            architecture: The architecture, e.g. `amd64/generic`.
            min_hwe_kernel: The oldest kernel that it may run. `None` clears it.
            swap_size: Swap space, in bytes; 0 for none. MAAS does not go back from it to the default. `None` clears it.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            power_parameters_skip_check: Whether to take them unchecked.
            disable_ipv4: Whether IPv4 is off when deployed.
            cpu_count: Processor cores, where commissioning cannot tell them.
            memory_mib: Memory, in MiB, where commissioning cannot tell it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names the refused fields.
        """
        return await self._client.invoke("MachineHandle.update", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "architecture": architecture,
            "min_hwe_kernel": min_hwe_kernel,
            "swap_size": swap_size,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "disable_ipv4": disable_ipv4,
            "cpu_count": cpu_count,
            "memory_mib": memory_mib,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> bool:
        """Removes the machine from MAAS. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is locked.
        """
        return await self._client.invoke("MachineHandle.delete", {"system_id": self.system_id}, timeout)

    @checked
    async def commission(
        self,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to find out what the machine has, and tests it; `MachineHandle.wait_ready` waits for the end, and so
        does `wait`.

        Args:
            wait: Whether the call answers once commissioning and its tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            skip_bmc_config: Whether to leave the power controller alone.
            skip_networking: Whether to leave the network's configuration alone.
            skip_storage: Whether to leave the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none. Default: those with the tag
                `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if its state forbids it or a script is unknown, `UnavailableError` if the power controller
                cannot be reached. With `wait` also those of `MachineHandle.wait_tested`.
        """
        return await self._client.invoke("MachineHandle.commission", {
            "system_id": self.system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    async def test(
        self,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to test the machine's hardware; `MachineHandle.wait_tested` waits for the end, and so does `wait`.

        Args:
            wait: Whether the call answers once the tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            testing_scripts: Names and tags of the tests. Default: those with the tag `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if its state forbids it, or a test is unknown or does not fit. With `wait` also those of
                `MachineHandle.wait_tested`.
        """
        return await self._client.invoke("MachineHandle.test", {
            "system_id": self.system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    async def override_failed_testing(
        self,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Lets the machine pass although tests failed. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if none did.
        """
        return await self._client.invoke("MachineHandle.override_failed_testing", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Starts the machine from the network, for repairs over SSH. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if its state forbids it.
        """
        return await self._client.invoke("MachineHandle.rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    async def exit_rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Ends the rescue mode; the machine comes back to the state that it had. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while something else is going on.
        """
        return await self._client.invoke("MachineHandle.exit_rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    async def set_storage_layout(
        self,
        storage_layout: StorageLayout,
        *,
        boot_size: int | None = None,
        root_size: int | None = None,
        root_device: int | maas.BlockDevice | None = None,
        vg_name: str | None = None,
        lv_name: str | None = None,
        lv_size: int | None = None,
        cache_device: int | maas.BlockDevice | None = None,
        cache_mode: maas.CacheMode | None = None,
        cache_size: int | None = None,
        cache_no_part: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Divides the machine's disks anew. What was configured is gone. Needs an administrator.

        Args:
            boot_size: The size of `/boot`; 0 for none of its own.
            root_size: The size of the root partition. Default: all that is left.
            root_device: The disk, by number. Default: the one that it boots from.
            vg_name: The volume group's name, with `lvm`. Default `vgroot`.
            lv_name: The logical volume's name, with `lvm`. Default `lvroot`.
            lv_size: The logical volume's size, with `lvm`. Default: all that is left.
            cache_device: The fast disk, by number, with `bcache`. MAAS up to 3.8 takes the smallest with the tag `ssd`,
                whatever this says.
            cache_mode: What the cache does with what is written, with `bcache`.
            cache_size: The size of the cache, with `bcache`. Default: the whole disk.
            cache_no_part: Whether the cache is the whole disk rather than a partition, with `bcache`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated, `BadRequestError` if the layout does not
                fit its disks.
        """
        return await self._client.invoke("MachineHandle.set_storage_layout", {
            "system_id": self.system_id,
            "storage_layout": storage_layout,
            "boot_size": boot_size,
            "root_size": root_size,
            "root_device": root_device,
            "vg_name": vg_name,
            "lv_name": lv_name,
            "lv_size": lv_size,
            "cache_device": cache_device,
            "cache_mode": cache_mode,
            "cache_size": cache_size,
            "cache_no_part": cache_no_part,
            "extra": extra,
        }, timeout)

    @checked
    async def mount_special(
        self,
        fstype: str,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Mounts a filesystem that needs no device, e.g. `tmpfs`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if something else is mounted there.
        """
        return await self._client.invoke("MachineHandle.mount_special", {
            "system_id": self.system_id,
            "fstype": fstype,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount_special(self, mount_point: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Unmounts a filesystem that needs no device. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if nothing like it is mounted there.
        """
        return await self._client.invoke("MachineHandle.unmount_special", {
            "system_id": self.system_id,
            "mount_point": mount_point,
        }, timeout)

    @checked
    async def clear_default_gateways(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Lets MAAS choose the default gateways. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.clear_default_gateways", {"system_id": self.system_id}, timeout)

    @checked
    async def restore_default_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the network and storage that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_default_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def restore_networking_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the network that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_networking_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def restore_storage_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gives the machine the storage that commissioning would give it. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_storage_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def details(self, *, timeout: float | timedelta | None = None) -> bytes:
        """What `lshw` and `lldp` reported, in BSON with these two fields.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.details", {"system_id": self.system_id}, timeout)

    @checked
    async def curtin_config(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """How the machine is being installed, in YAML. It holds credentials.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is not being deployed.
        """
        return await self._client.invoke("MachineHandle.curtin_config", {"system_id": self.system_id}, timeout)

    @checked
    async def token(self, *, timeout: float | timedelta | None = None) -> Secret[str] | None:
        """The key with which the machine itself speaks to MAAS; `None` before it is deployed.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's.
        """
        return await self._client.invoke("MachineHandle.token", {"system_id": self.system_id}, timeout)

    @checked
    async def deploy(
        self,
        *,
        distro_series: str | None = None,
        hwe_kernel: str | None = None,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        agent_name: str | None = None,
        comment: str | None = None,
        bridge_all: bool | None = None,
        bridge_type: str | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        ephemeral: bool | None = None,
        keep_disks: str | maas.BlockDevice | Sequence[str | maas.BlockDevice] | None = None,
        wait: bool | None = None,
        install_rackd: bool | None = None,
        install_kvm: bool | None = None,
        register_vmhost: bool | None = None,
        enable_hw_sync: bool | None = None,
        enable_kernel_crash_dump: bool | None = None,
        vcenter_registration: bool | None = None,
        license_key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Begins to deploy the machine. A Ready one is allocated to the caller first.

        The answer is the machine as Deploying; `MachineHandle.wait_deployed` waits for the end, and so does `wait`.
        Unless it runs from memory, the beginning of every disk that MAAS knows is cleared, also of disks without
        partitions: `Machines.check_deployment` names them, and `keep_disks` keeps what is on some.

        Args:
            distro_series: The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image.
            hwe_kernel: The kernel, e.g. `ga-22.04`.
            user_data: What cloud-init gets: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            agent_name: A name of the caller's choice by which the machine is found again, if it is not allocated yet.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to run from memory and leave the disks alone.
            keep_disks: Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them
                alone; commissioning or hardware sync brings the entries back. The machine must be Ready. Needs an
                administrator.
            wait: Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own,
                call `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to make it a rack controller. MAAS refuses that by now. Only versions up to 3.8 know
                it.
            install_kvm: Whether to make it a KVM host. Needs an administrator. Only versions up to 3.8 know it.
            register_vmhost: Whether to make it an LXD host. Needs an administrator. Only versions 3.0 to 3.8 know it.
            enable_hw_sync: Whether hardware changes are reported while it is deployed. Needs version 3.2 or newer.
            enable_kernel_crash_dump: Whether a kernel crash is dumped. Needs version 3.6 or newer.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state, `BadRequestError` for an unknown release, `UnavailableError` if the
                power controller cannot be reached or the addresses are used up: the machine then stays as it was or
                Allocated. With `keep_disks` also `InvalidInputError` for a disk that cannot be kept and
                `ForbiddenError` to anybody but an administrator, both before anything is done. With `wait` also those
                of `MachineHandle.wait_deployed`.
        """
        return await self._client.invoke("MachineHandle.deploy", {
            "system_id": self.system_id,
            "distro_series": distro_series,
            "hwe_kernel": hwe_kernel,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "ephemeral": ephemeral,
            "keep_disks": keep_disks,
            "wait": wait,
            "install_rackd": install_rackd,
            "install_kvm": install_kvm,
            "register_vmhost": register_vmhost,
            "enable_hw_sync": enable_hw_sync,
            "enable_kernel_crash_dump": enable_kernel_crash_dump,
            "vcenter_registration": vcenter_registration,
            "license_key": license_key,
            "extra": extra,
        }, timeout)

    @checked
    async def release(
        self,
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Gives the machine back. One that is Ready or Releasing already is no error. Needs the owner or an
        administrator.

        The answer is the machine as Releasing; `MachineHandle.wait_released` waits for the end, and so does `wait`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's or locked, `StateConflictError` in a state that forbids it. With
                `wait` also those of `MachineHandle.wait_released`.
        """
        return await self._client.invoke("MachineHandle.release", {
            "system_id": self.system_id,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    async def abort(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Stops what is going on: commissioning, deploying, testing, erasing. The answer still shows the old state; a
        deployment that is stopped leaves the machine Allocated. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if nothing is going on.
        """
        return await self._client.invoke("MachineHandle.abort", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def power_on(
        self,
        *,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Switches the machine on. An Allocated one is deployed by it. Needs the owner or an administrator.

        Args:
            user_data: What cloud-init gets if this deploys the machine: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if it is not allocated.
        """
        return await self._client.invoke("MachineHandle.power_on", {
            "system_id": self.system_id,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def power_off(
        self,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine | None:
        """Switches the machine off. Nothing is answered if nothing was switched: MAAS cannot do it for this machine, as
        its power type is `manual`. Needs the owner or an administrator.

        Args:
            stop_mode: `hard` (the default) or `soft`, which asks the operating system.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is locked, `UnavailableError` if the power controller cannot be reached.
        """
        return await self._client.invoke("MachineHandle.power_off", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def query_power_state(self, *, timeout: float | timedelta | None = None) -> PowerState:
        """Asks the power controller whether the machine is on.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if the power controller cannot be reached.
        """
        return await self._client.invoke("MachineHandle.query_power_state", {"system_id": self.system_id}, timeout)

    @checked
    async def power_parameters(self, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """How the machine is switched, passwords included. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.power_parameters", {"system_id": self.system_id}, timeout)

    @checked
    async def lock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Protects a Deployed or Deploying machine from being released, deleted or switched. Needs the owner or an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state.
        """
        return await self._client.invoke("MachineHandle.lock", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def unlock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Ends the protection that `lock` gave: the machine can be released, deleted and switched again. Needs the
        owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if it is another user's.
        """
        return await self._client.invoke("MachineHandle.unlock", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def mark_broken(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks the machine as broken and releases it. Only its owner may.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` to anybody else, administrators included.
        """
        return await self._client.invoke("MachineHandle.mark_broken", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def mark_fixed(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks a broken machine as Ready. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if it is neither broken nor Ready.
        """
        return await self._client.invoke("MachineHandle.mark_fixed", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def set_owner_data(self, data: Mapping[str, str], *, timeout: float | timedelta | None = None) -> Machine:
        """Sets notes under the older name of `MachineHandle.set_workload_annotations`. Needs the owner or an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine has no owner.
        """
        return await self._client.invoke("MachineHandle.set_owner_data", {
            "system_id": self.system_id,
            "data": data,
        }, timeout)

    @checked
    async def set_workload_annotations(
        self,
        annotations: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Sets notes on a machine that has an owner. Other notes stay; an empty value removes one. They last until the
        machine is Ready again. Needs the owner or an administrator. Needs version 3.0 or newer.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` if the machine has no owner; `ServerError` for a key with characters other than
                letters, digits, `.`, `-`, `_`.
        """
        return await self._client.invoke("MachineHandle.set_workload_annotations", {
            "system_id": self.system_id,
            "annotations": annotations,
        }, timeout)

    async def call(self, operation: str, /, *, timeout: float | timedelta | None = None, **fields: Any) -> Any:
        """Any operation of the machine, for those that have no call of their own: `set_storage_layout` with
        `storage_layout` `lvm`. The answer is what the server sends, as JSON or as text.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
            fields: What the operation takes, by name.

        Raises:
            `BadRequestError` if the server has no such operation.
        """
        return await self._client.invoke("MachineHandle.call", {
            "system_id": self.system_id,
            "operation": operation,
            "fields": fields,
        }, timeout)

    @checked
    async def plan(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        remove_tags: str | Sequence[str] | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        min_hwe_kernel: str | None = None,
        kernel_opts: str | None = None,
        tag_kernel_opts: Mapping[str, str] | None = None,
        disks: Sequence[maas.DiskDescription | Mapping[str, Any]] | None = None,
        raids: Sequence[maas.RaidDescription | Mapping[str, Any]] | None = None,
        volume_groups: Sequence[maas.VolumeGroupDescription | Mapping[str, Any]] | None = None,
        bcaches: Sequence[maas.BcacheDescription | Mapping[str, Any]] | None = None,
        interfaces: Sequence[maas.InterfaceDescription | Mapping[str, Any]] | None = None,
        bonds: Sequence[maas.BondDescription | Mapping[str, Any]] | None = None,
        vlans: Sequence[maas.VlanDescription | Mapping[str, Any]] | None = None,
        bridges: Sequence[maas.BridgeDescription | Mapping[str, Any]] | None = None,
        remove: str | Sequence[str] | None = None,
        only: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> list[maas.Difference]:
        """What is not as the description says, with the steps that `MachineHandle.apply` takes. Nothing is changed.

        A deployment clears the beginning of every disk that MAAS knows, described or not: differences of devices
        name them in `wiped_disks`. Disks that the description finds by their name alone stand in `found_by_name`,
        with what to write instead.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name.
            description: Free text.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            tags: Tags that it has, beside others; those that do not exist are created.
            remove_tags: Tags that it does not have.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            min_hwe_kernel: The oldest kernel that it may run.
            kernel_opts: Kernel options, which MAAS keeps in a tag of their own.
            tag_kernel_opts: The kernel options of its other tags, by tag, for a region that does not have these yet.
            disks: Disks.
            raids: Software RAIDs.
            volume_groups: LVM volume groups.
            bcaches: Slow devices behind fast ones.
            interfaces: Cards.
            bonds: Bonds.
            vlans: Tagged VLANs.
            bridges: Bridges.
            remove: What goes unless it is described: names of RAIDs, volume groups, volumes, bcaches, bonds, VLANs and
                bridges. The name of a disk stands for everything on it. What is gone already is no error.
            only: Whether the description is complete where it says something: with `tags` all other tags go, with
                devices everything else on all disks, with interfaces all other bonds, VLANs and bridges, and all
                addresses that are not named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` if the description does not fit the machine, if MAAS would refuse it, or if something
                would be lost that it does not mention; `StateConflictError` if disks or interfaces differ that cannot
                be changed in the machine's status.
        """
        return await self._client.invoke("MachineHandle.plan", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "remove_tags": remove_tags,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "min_hwe_kernel": min_hwe_kernel,
            "kernel_opts": kernel_opts,
            "tag_kernel_opts": tag_kernel_opts,
            "disks": disks,
            "raids": raids,
            "volume_groups": volume_groups,
            "bcaches": bcaches,
            "interfaces": interfaces,
            "bonds": bonds,
            "vlans": vlans,
            "bridges": bridges,
            "remove": remove,
            "only": only,
            "extra": extra,
        }, timeout)

    @checked
    async def apply(
        self,
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        remove_tags: str | Sequence[str] | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        min_hwe_kernel: str | None = None,
        kernel_opts: str | None = None,
        tag_kernel_opts: Mapping[str, str] | None = None,
        disks: Sequence[maas.DiskDescription | Mapping[str, Any]] | None = None,
        raids: Sequence[maas.RaidDescription | Mapping[str, Any]] | None = None,
        volume_groups: Sequence[maas.VolumeGroupDescription | Mapping[str, Any]] | None = None,
        bcaches: Sequence[maas.BcacheDescription | Mapping[str, Any]] | None = None,
        interfaces: Sequence[maas.InterfaceDescription | Mapping[str, Any]] | None = None,
        bonds: Sequence[maas.BondDescription | Mapping[str, Any]] | None = None,
        vlans: Sequence[maas.VlanDescription | Mapping[str, Any]] | None = None,
        bridges: Sequence[maas.BridgeDescription | Mapping[str, Any]] | None = None,
        remove: str | Sequence[str] | None = None,
        only: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> list[str]:
        """Makes the machine what the description says, and answers what was done: nothing, if it was so already. It
        takes the steps that `MachineHandle.plan` shows. Disks can be changed while it is Ready, filesystems and
        interfaces also while it is Allocated. Needs an administrator.

        The machine is read again before each step. Where another program has changed it meanwhile, the rest is
        planned anew.

        Args:
            hostname: The name without domain.
            domain: The DNS domain, by name.
            description: Free text.
            zone: The availability zone, by name.
            pool: The resource pool, by name.
            tags: Tags that it has, beside others; those that do not exist are created.
            remove_tags: Tags that it does not have.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            min_hwe_kernel: The oldest kernel that it may run.
            kernel_opts: Kernel options, which MAAS keeps in a tag of their own.
            tag_kernel_opts: The kernel options of its other tags, by tag, for a region that does not have these yet.
            disks: Disks.
            raids: Software RAIDs.
            volume_groups: LVM volume groups.
            bcaches: Slow devices behind fast ones.
            interfaces: Cards.
            bonds: Bonds.
            vlans: Tagged VLANs.
            bridges: Bridges.
            remove: What goes unless it is described: names of RAIDs, volume groups, volumes, bcaches, bonds, VLANs and
                bridges. The name of a disk stands for everything on it. What is gone already is no error.
            only: Whether the description is complete where it says something: with `tags` all other tags go, with
                devices everything else on all disks, with interfaces all other bonds, VLANs and bridges, and all
                addresses that are not named.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.plan`, before anything is changed, and those of the single steps. If a step fails, what
                was changed is put back, except where another program has changed the same disks, interfaces or settings
                since; `done`, `put_back` and `different` in the error's details say what was done and what is different
                now.
        """
        return await self._client.invoke("MachineHandle.apply", {
            "system_id": self.system_id,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "remove_tags": remove_tags,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "min_hwe_kernel": min_hwe_kernel,
            "kernel_opts": kernel_opts,
            "tag_kernel_opts": tag_kernel_opts,
            "disks": disks,
            "raids": raids,
            "volume_groups": volume_groups,
            "bcaches": bcaches,
            "interfaces": interfaces,
            "bonds": bonds,
            "vlans": vlans,
            "bridges": bridges,
            "remove": remove,
            "only": only,
            "extra": extra,
        }, timeout)

    @checked
    async def describe(self, *, timeout: float | timedelta | None = None) -> dict[str, Any]:
        """The machine as it is, as a description that `MachineHandle.apply` takes, with names, tags and networks rather
        than numbers. It is complete, and says so with `only`. Power parameters are left out, as they are secret.
        Without `hostname` it fits other machines of the kind.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return await self._client.invoke("MachineHandle.describe", {"system_id": self.system_id}, timeout)

    @checked
    async def diagnose(self, *, timeout: float | timedelta | None = None) -> Diagnosis:
        """Why the machine is in the state that it is in: the server's words, the scripts that failed with the end of
        their output, the latest events.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return await self._client.invoke("MachineHandle.diagnose", {"system_id": self.system_id}, timeout)

    @checked
    async def installation_log(self, *, timeout: float | timedelta | None = None) -> str:
        """What the installer wrote while it last installed the machine; empty until it has sent something. Secrets that
        it repeats are left out.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if MAAS has none.
        """
        return await self._client.invoke("MachineHandle.installation_log", {"system_id": self.system_id}, timeout)

    @checked
    async def interfaces(self, *, timeout: float | timedelta | None = None) -> List[maas.Interface]:
        """Its network interfaces; `Interfaces` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.interfaces", {"system_id": self.system_id}, timeout)

    @checked
    async def block_devices(self, *, timeout: float | timedelta | None = None) -> List[maas.BlockDevice]:
        """Its disks, partitions included; `BlockDevices` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.block_devices", {"system_id": self.system_id}, timeout)

    @checked
    async def raids(self, *, timeout: float | timedelta | None = None) -> List[maas.Raid]:
        """Its RAIDs; `Raids` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.raids", {"system_id": self.system_id}, timeout)

    @checked
    async def volume_groups(self, *, timeout: float | timedelta | None = None) -> List[maas.VolumeGroup]:
        """Its volume groups; `VolumeGroups` changes them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.volume_groups", {"system_id": self.system_id}, timeout)

    @checked
    async def script_results(
        self,
        *,
        kind: maas.ResultTypeName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[maas.ScriptSet]:
        """What its scripts found, the newest first: commissioning, tests and installation.

        Args:
            kind: What the scripts were run for.
            hardware_type: What hardware they are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.script_results", {
            "system_id": self.system_id,
            "kind": kind,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    async def events(self, limit: int | None = None, *, timeout: float | timedelta | None = None) -> List[maas.Event]:
        """What happened to it, the newest first: 100 events, or as many as `limit` says (at most 1000).

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Events.query`, which also finds older ones.
        """
        return await self._client.invoke("MachineHandle.events", {"system_id": self.system_id, "limit": limit}, timeout)

    @checked
    async def add_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Gives the machine a tag that exists; `Tags.create` makes one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Tags.update_nodes`.
        """
        await self._client.invoke("MachineHandle.add_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    async def remove_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Takes a tag from the machine. One that it does not have is no error.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Tags.update_nodes`.
        """
        await self._client.invoke("MachineHandle.remove_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    async def power_cycle(
        self,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Switches a Deployed machine off, waits until it is off, and switches it on again.

        Args:
            stop_mode: `hard` (the default) or `soft`, which asks the operating system.
            comment: A comment for the event log.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` in any other state, before anything is done: MAAS would deploy the machine, or leave it
                off. Those of `MachineHandle.power_off`, `MachineHandle.wait_power` and `MachineHandle.power_on`.
        """
        return await self._client.invoke("MachineHandle.power_cycle", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_deployed(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine is Deployed.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason if the deployment failed, was aborted, or the machine is being
                released; `TimeoutError` with the last status; `CancelledError`; those of `MachineHandle.get`.
        """
        return await self._client.invoke("MachineHandle.wait_deployed", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_ready(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine is Ready, e.g. after commissioning.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            As `MachineHandle.wait_deployed`.
        """
        return await self._client.invoke("MachineHandle.wait_ready", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_tested(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine's tests are over, and commissioning before them. It then has the status that it had,
        or is Ready. The default of the timeout is 2 days: each script has a limit of its own in MAAS.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            As `MachineHandle.wait_deployed`; the reason names the tests that failed, with their last lines.
        """
        return await self._client.invoke("MachineHandle.wait_tested", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_released(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine | None:
        """Waits until the machine has been given back. `None` if it is gone, as a virtual machine is that MAAS composed
        for the allocation. While its disks are erased the default of the timeout is 2 days.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            As `MachineHandle.wait_deployed`.
        """
        return await self._client.invoke("MachineHandle.wait_released", {
            "system_id": self.system_id,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_status(
        self,
        status: NodeStatusName,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """Waits until the machine has this status.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            As `MachineHandle.wait_deployed`; any other failed status, Broken and Missing end the wait.
        """
        return await self._client.invoke("MachineHandle.wait_status", {
            "system_id": self.system_id,
            "status": status,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def wait_power(
        self,
        state: PowerState,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> PowerState:
        """Waits until the machine is on, or off. The power controller is asked each time.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `TimeoutError` with the last state, `CancelledError`; `FailedStateError` for a machine whose power is
                manual; those of `MachineHandle.query_power_state`.
        """
        return await self._client.invoke("MachineHandle.wait_power", {
            "system_id": self.system_id,
            "state": state,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class Machines(Calls):
    """Machines."""

    __slots__ = ()

    @checked
    def plan_each(
        self,
        description: Mapping[str, Any],
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Planned]:
        """What `Machines.apply_each` would do with these arguments. Nothing is changed.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`; why the description would be refused for one machine stands in its own answer.
        """
        return self._client.invoke("Machines.plan_each", {
            "description": description,
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    def apply_each(
        self,
        description: Mapping[str, Any],
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Applied]:
        """Makes all machines that the filter lets through what the description says, each for itself. Without any
        condition these are all machines of the region: that will do for names, places and tags, but not for disks,
        interfaces or anything that goes.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` without a condition where one is needed; those of `Machines.list`; what goes wrong with
                one machine stands in its own answer.
        """
        return self._client.invoke("Machines.apply_each", {
            "description": description,
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Machine]:
        """The machines that the filter lets through, decoded while they arrive.

        MAAS has no pages here; a machine costs the server some 25 ms and 30 kB, so filter on the server.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if a zone, pool or tag does not exist. A machine that cannot be read is in
                `List.unreadable`.
        """
        return self._client.invoke("Machines.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        system_id: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """The machine of this system id.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return self._client.invoke("Machines.get", {"system_id": system_id}, timeout)

    @checked
    def find(self, hostname: str, *, timeout: float | timedelta | None = None) -> Machine:
        """The machine of this name, exact in case, with or without its domain; one filtered call.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that the user may see.
        """
        return self._client.invoke("Machines.find", {"hostname": hostname}, timeout)

    @checked
    def allocate(
        self,
        *,
        hostname: str = ANY,
        system_id: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        min_cpu_speed_mhz: int = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        fabric_classes: str | Sequence[str] = ANY,
        not_fabric_classes: str | Sequence[str] = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        agent_name: str = ANY,
        comment: str = ANY,
        bridge_all: bool = ANY,
        bridge_type: str = ANY,
        bridge_stp: bool = ANY,
        bridge_fd: int = ANY,
        dry_run: bool = ANY,
        verbose: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Allocates a Ready machine to the caller: the cheapest that satisfies everything.

        A machine that is reserved for a pool, by a tag that begins with `palette-maas_`, is left out, unless
        `system_id`, `hostname` or `tags` name it. The call is not repeated when its answer gets lost: set
        `agent_name` to find the machine then.

        Args:
            hostname: The hostname, with or without domain.
            system_id: One of these system ids. Without any, MAAS up to 3.7 may compose a virtual machine if nothing
                else fits.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            min_cpu_speed_mhz: At least so fast a processor, in MHz.
            tags: All of these tags.
            not_tags: None of these tags.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            disk_constraints: Disks like these; the first is the boot disk.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz;nic1:fabric=lab`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            fabric_classes: Connected to a fabric of one of these classes.
            not_fabric_classes: Connected to no fabric of these classes.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            agent_name: A name of the caller's choice by which the machine is found again (`agent_name`), also if the
                answer to the allocation got lost.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            dry_run: Whether to only say which machine it would be.
            verbose: Whether to name all devices that match, not only those of the machine.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NoMatchingMachineError` if there is none, `BadRequestError` if a constraint names something that does not
                exist, `OutcomeUnknownError` if the answer got lost.
        """
        return self._client.invoke("Machines.allocate", {
            "hostname": hostname,
            "system_id": system_id,
            "architecture": architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_cpu_speed_mhz": min_cpu_speed_mhz,
            "tags": tags,
            "not_tags": not_tags,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "fabric_classes": fabric_classes,
            "not_fabric_classes": not_fabric_classes,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "dry_run": dry_run,
            "verbose": verbose,
            "extra": extra,
        }, timeout)

    @checked
    def release_many(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Releases several machines at once and returns the system ids of those that were released; with `wait` once
        they have been given back.

        The nodes of a cluster are machines of the user whose key the cluster was given: a list by `owner` has them
        too, and releasing them destroys the cluster. Choose by `agent_name`, which is given when a machine is
        allocated or deployed, or release what the program itself got.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one is unknown, `StateConflictError` if one is in a state that forbids it; then none is
                released. With `wait` also those of `MachineHandle.wait_released`.
        """
        return self._client.invoke("Machines.release_many", {
            "system_ids": system_ids,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    def create(
        self,
        architecture: str,
        mac_addresses: str | Sequence[str],
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        subarchitecture: str | None = None,
        min_hwe_kernel: str | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        commission: bool | None = None,
        deployed: bool | None = None,
        is_dpu: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Adds a machine. An administrator's is commissioned at once, unless `commission` says otherwise. With the
        power type `ipmi` there need not be any MAC address: commissioning finds them.

        Args:
            hostname: The name, with or without domain. Default: one that MAAS invents.
            domain: The DNS domain, by name.
            description: Free text.
            subarchitecture: The kind of hardware, if the architecture does not say it. Default `generic`.
            min_hwe_kernel: The oldest kernel that it may run.
            power_type: How it is switched, e.g. `ipmi`, `redfish` or `manual`.
            power_parameters: The parameters of that.
            power_parameters_skip_check: Whether to take them unchecked.
            commission: Whether to commission it at once. Default true if an administrator adds it.
            deployed: Whether it runs already and is only to be known. Needs version 3.1 or newer.
            is_dpu: Whether it is a data processing unit. Needs version 3.7 or newer.
            enable_ssh: Whether SSH stays open after commissioning.
            skip_bmc_config: Whether commissioning leaves the power controller alone.
            skip_networking: Whether commissioning leaves the network's configuration alone.
            skip_storage: Whether commissioning leaves the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if another node has one of the MAC addresses or the name, `BadRequestError` if there is
                no image for the architecture or the power parameters do not fit.
        """
        return self._client.invoke("Machines.create", {
            "architecture": architecture,
            "mac_addresses": mac_addresses,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "subarchitecture": subarchitecture,
            "min_hwe_kernel": min_hwe_kernel,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "commission": commission,
            "deployed": deployed,
            "is_dpu": is_dpu,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "extra": extra,
        }, timeout)

    @checked
    def add_chassis(
        self,
        chassis_type: str,
        hostname: str,
        *,
        username: str | None = None,
        password: str | Secret[str] | None = None,
        accept_all: bool | None = None,
        rack_controller: str | maas.Applied | maas.Controller | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | None = None,
        domain: str | maas.Domain | None = None,
        prefix_filter: str | None = None,
        power_control: str | None = None,
        token_name: str | None = None,
        token_secret: str | Secret[str] | None = None,
        verify_ssl: bool | None = None,
        port: int | None = None,
        protocol: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds all machines that a chassis or a hypervisor tells of. They appear after the answer. Needs an
        administrator.

        Args:
            username: The user who logs in.
            password: The password of that.
            accept_all: Whether to commission the machines at once.
            rack_controller: The rack controller that reaches it, by system id or name.
            domain: The DNS domain of the machines, by name.
            prefix_filter: Only machines whose names begin so.
            power_control: How a SeaMicro chassis switches: `ipmi`, `restapi` or `restapi2`.
            token_name: The name of a Proxmox token.
            token_secret: The secret of that.
            verify_ssl: Whether to check Proxmox's certificate.
            port: The port, of VMware and Microsoft OCS.
            protocol: `http` or `https`, of VMware.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` lists the types, `UnavailableError` if no rack controller is connected.
        """
        self._client.invoke("Machines.add_chassis", {
            "chassis_type": chassis_type,
            "hostname": hostname,
            "username": username,
            "password": password,
            "accept_all": accept_all,
            "rack_controller": rack_controller,
            "domain": domain,
            "prefix_filter": prefix_filter,
            "power_control": power_control,
            "token_name": token_name,
            "token_secret": token_secret,
            "verify_ssl": verify_ssl,
            "port": port,
            "protocol": protocol,
            "extra": extra,
        }, timeout)

    @checked
    def accept(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> List[Machine]:
        """Accepts New machines that enlisted themselves: they are commissioned. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one is unknown.
        """
        return self._client.invoke("Machines.accept", {"system_ids": system_ids}, timeout)

    @checked
    def accept_all(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Accepts all New machines. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Machines.accept_all", {}, timeout)

    @checked
    def clone_to(
        self,
        source: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned,
        destinations: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        interfaces: bool = False,
        storage: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Gives the configuration of one machine to others that are Ready or failed their tests. Needs an
        administrator.

        Args:
            interfaces: The network's configuration.
            storage: The disks' configuration.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names each machine that it does not fit.
        """
        self._client.invoke("Machines.clone_to", {
            "source": source,
            "destinations": destinations,
            "interfaces": interfaces,
            "storage": storage,
            "extra": extra,
        }, timeout)

    @checked
    def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Puts machines into an availability zone. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("Machines.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)

    @checked
    def list_allocated(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """The user's Allocated machines.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Machines.list_allocated", {}, timeout)

    @checked
    def power_parameters(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """How several machines are switched, by system id; passwords included. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Machines.power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Whether a machine has this MAC address, in any spelling.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Machines.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Whether the machine with this MAC address is being commissioned or deployed.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Machines.is_action_in_progress", {"mac_address": mac_address}, timeout)

    @checked
    def deploy(
        self,
        count: int,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployments:
        """Deploys so many machines side by side and waits for all of them.

        Each machine is checked first, as `Machines.check_deployment` does. One that fails, or that somebody else
        takes, is replaced by the next, and nothing is done with what somebody else has by then. A machine that is
        reserved for a pool, by a tag that begins with `palette-maas_`, is left out, unless `machines` names it or
        the tag. `timeout` is the longest time for each deployment.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            If machines are missing in the end: `NoMatchingMachineError` if no others are free, `FailedStateError` if
                too many failed, `TimeoutError` if they took too long. The error's details have the `machines` that are
                Deployed and stay so, how many are `missing`, those that `failed` with a diagnosis of each, and those
                that were `skipped`.
        """
        return self._client.invoke("Machines.deploy", {
            "count": count,
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def deploy_any(
        self,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployment:
        """Deploys one of the machines that fit and waits for it. If it fails, the reason is kept, and the next one has
        its turn.

        `Machines.deploy` does the same for many machines.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `NoMatchingMachineError` if none is free, `FailedStateError` if all that were tried failed, `TimeoutError`
                if they took too long: the error's details have a diagnosis of each.
        """
        return self._client.invoke("Machines.deploy_any", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def check_deployment(
        self,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[DeployCheck]:
        """Whether the machines that `Machines.deploy_any` would choose from can be deployed, without changing anything:
        their status, disks that suit the system, a linked interface and free addresses, image and kernel for their
        architecture, power, tests, the user's right. Each answer also names the disks that the deployment would
        clear.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`. A machine that cannot be read has a line that says so.
        """
        return self._client.invoke("Machines.check_deployment", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
        }, timeout)

    @checked
    def ensure(
        self,
        *,
        architecture: str,
        mac_addresses: str | Sequence[str] | None = None,
        serial: str | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """A machine that is there, commissioned and tested: the one that MAAS knows already, else a new one. Doing it
        again does no harm, also after an answer that got lost, or in several programs at once. Needs an
        administrator.

        Of a machine that MAAS knows, another host name, domain, power type or power parameter is corrected.
        `unchanged` of the answer says that it was there as asked. A machine that is in use is never commissioned,
        and answered as it is.

        Args:
            architecture: The architecture, e.g. `amd64`.
            mac_addresses: The MAC addresses of its cards. With the power type `ipmi` there need not be any:
                commissioning finds them.
            serial: The serial number that the firmware tells.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            hostname: The name, with or without domain. Default: one that MAAS invents; without MAC addresses one that
                is made of the power controller's address, e.g. `bmc-10-0-0-9`.
            domain: The DNS domain, by name.
            description: Free text.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests; `none` for none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `InvalidInputError` names the machines if several have the MAC addresses, the power controller or the serial
                number, if it is not certain whose the power controller is, or if it is that of a machine with other MAC
                addresses; nothing is added or changed then. `ForbiddenError` before anything is done if the user is no
                administrator and something is to be done, `FailedStateError` with a diagnosis if commissioning or a
                test failed.
        """
        return self._client.invoke("Machines.ensure", {
            "architecture": architecture,
            "mac_addresses": mac_addresses,
            "serial": serial,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    def commission_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Commissions machines, each for itself.

        Args:
            wait: Whether the call answers once commissioning and its tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            skip_bmc_config: Whether to leave the power controller alone.
            skip_networking: Whether to leave the network's configuration alone.
            skip_storage: Whether to leave the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none. Default: those with the tag
                `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return self._client.invoke("Machines.commission_each", {
            "system_ids": system_ids,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    def test_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Tests machines, each for itself.

        Args:
            wait: Whether the call answers once the tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            testing_scripts: Names and tags of the tests. Default: those with the tag `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return self._client.invoke("Machines.test_each", {
            "system_ids": system_ids,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    def deploy_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        distro_series: str | None = None,
        hwe_kernel: str | None = None,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        agent_name: str | None = None,
        comment: str | None = None,
        bridge_all: bool | None = None,
        bridge_type: str | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        ephemeral: bool | None = None,
        keep_disks: str | maas.BlockDevice | Sequence[str | maas.BlockDevice] | None = None,
        wait: bool | None = None,
        install_rackd: bool | None = None,
        install_kvm: bool | None = None,
        register_vmhost: bool | None = None,
        enable_hw_sync: bool | None = None,
        enable_kernel_crash_dump: bool | None = None,
        vcenter_registration: bool | None = None,
        license_key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Begins to deploy machines, each for itself.

        Args:
            distro_series: The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image.
            hwe_kernel: The kernel, e.g. `ga-22.04`.
            user_data: What cloud-init gets: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            agent_name: A name of the caller's choice by which the machine is found again, if it is not allocated yet.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to run from memory and leave the disks alone.
            keep_disks: Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them
                alone; commissioning or hardware sync brings the entries back. The machine must be Ready. Needs an
                administrator.
            wait: Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own,
                call `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to make it a rack controller. MAAS refuses that by now. Only versions up to 3.8 know
                it.
            install_kvm: Whether to make it a KVM host. Needs an administrator. Only versions up to 3.8 know it.
            register_vmhost: Whether to make it an LXD host. Needs an administrator. Only versions 3.0 to 3.8 know it.
            enable_hw_sync: Whether hardware changes are reported while it is deployed. Needs version 3.2 or newer.
            enable_kernel_crash_dump: Whether a kernel crash is dumped. Needs version 3.6 or newer.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return self._client.invoke("Machines.deploy_each", {
            "system_ids": system_ids,
            "distro_series": distro_series,
            "hwe_kernel": hwe_kernel,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "ephemeral": ephemeral,
            "keep_disks": keep_disks,
            "wait": wait,
            "install_rackd": install_rackd,
            "install_kvm": install_kvm,
            "register_vmhost": register_vmhost,
            "enable_hw_sync": enable_hw_sync,
            "enable_kernel_crash_dump": enable_kernel_crash_dump,
            "vcenter_registration": vcenter_registration,
            "license_key": license_key,
            "extra": extra,
        }, timeout)

    @checked
    def release_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Releases machines, each for itself; `Machines.release_many` releases all or none, and says which machines to
        be careful with.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return self._client.invoke("Machines.release_each", {
            "system_ids": system_ids,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    def delete_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Deletes machines, each for itself. One that is gone already is done.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return self._client.invoke("Machines.delete_each", {"system_ids": system_ids}, timeout)

    @checked
    def watch(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[MachineChange]:
        """The machines that the filter lets through, and then everything that happens to them, without end.

        A change of a status is seen after some 5 s, any other within 2 minutes. It costs the server little, however
        many machines there are. A region that restarts meanwhile is waited for.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`, in place of an element; then the watch has ended. If the region does not answer,
                that is after 15 minutes.
        """
        return Pages(self._client, "Machines.watch", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)


class AsyncMachines(Calls):
    """Machines."""

    __slots__ = ()

    @checked
    async def plan_each(
        self,
        description: Mapping[str, Any],
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Planned]:
        """What `Machines.apply_each` would do with these arguments. Nothing is changed.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`; why the description would be refused for one machine stands in its own answer.
        """
        return await self._client.invoke("Machines.plan_each", {
            "description": description,
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    async def apply_each(
        self,
        description: Mapping[str, Any],
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Applied]:
        """Makes all machines that the filter lets through what the description says, each for itself. Without any
        condition these are all machines of the region: that will do for names, places and tags, but not for disks,
        interfaces or anything that goes.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` without a condition where one is needed; those of `Machines.list`; what goes wrong with
                one machine stands in its own answer.
        """
        return await self._client.invoke("Machines.apply_each", {
            "description": description,
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Machine]:
        """The machines that the filter lets through, decoded while they arrive.

        MAAS has no pages here; a machine costs the server some 25 ms and 30 kB, so filter on the server.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if a zone, pool or tag does not exist. A machine that cannot be read is in
                `List.unreadable`.
        """
        return await self._client.invoke("Machines.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        system_id: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """The machine of this system id.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `MachineHandle.get`.
        """
        return await self._client.invoke("Machines.get", {"system_id": system_id}, timeout)

    @checked
    async def find(self, hostname: str, *, timeout: float | timedelta | None = None) -> Machine:
        """The machine of this name, exact in case, with or without its domain; one filtered call.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that the user may see.
        """
        return await self._client.invoke("Machines.find", {"hostname": hostname}, timeout)

    @checked
    async def allocate(
        self,
        *,
        hostname: str = ANY,
        system_id: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        min_cpu_speed_mhz: int = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        fabric_classes: str | Sequence[str] = ANY,
        not_fabric_classes: str | Sequence[str] = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        agent_name: str = ANY,
        comment: str = ANY,
        bridge_all: bool = ANY,
        bridge_type: str = ANY,
        bridge_stp: bool = ANY,
        bridge_fd: int = ANY,
        dry_run: bool = ANY,
        verbose: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Allocates a Ready machine to the caller: the cheapest that satisfies everything.

        A machine that is reserved for a pool, by a tag that begins with `palette-maas_`, is left out, unless
        `system_id`, `hostname` or `tags` name it. The call is not repeated when its answer gets lost: set
        `agent_name` to find the machine then.

        Args:
            hostname: The hostname, with or without domain.
            system_id: One of these system ids. Without any, MAAS up to 3.7 may compose a virtual machine if nothing
                else fits.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            min_cpu_speed_mhz: At least so fast a processor, in MHz.
            tags: All of these tags.
            not_tags: None of these tags.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            disk_constraints: Disks like these; the first is the boot disk.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz;nic1:fabric=lab`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            fabric_classes: Connected to a fabric of one of these classes.
            not_fabric_classes: Connected to no fabric of these classes.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            agent_name: A name of the caller's choice by which the machine is found again (`agent_name`), also if the
                answer to the allocation got lost.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            dry_run: Whether to only say which machine it would be.
            verbose: Whether to name all devices that match, not only those of the machine.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NoMatchingMachineError` if there is none, `BadRequestError` if a constraint names something that does not
                exist, `OutcomeUnknownError` if the answer got lost.
        """
        return await self._client.invoke("Machines.allocate", {
            "hostname": hostname,
            "system_id": system_id,
            "architecture": architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "min_cpu_speed_mhz": min_cpu_speed_mhz,
            "tags": tags,
            "not_tags": not_tags,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "fabric_classes": fabric_classes,
            "not_fabric_classes": not_fabric_classes,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "dry_run": dry_run,
            "verbose": verbose,
            "extra": extra,
        }, timeout)

    @checked
    async def release_many(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[str]:
        """Releases several machines at once and returns the system ids of those that were released; with `wait` once
        they have been given back.

        The nodes of a cluster are machines of the user whose key the cluster was given: a list by `owner` has them
        too, and releasing them destroys the cluster. Choose by `agent_name`, which is given when a machine is
        allocated or deployed, or release what the program itself got.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one is unknown, `StateConflictError` if one is in a state that forbids it; then none is
                released. With `wait` also those of `MachineHandle.wait_released`.
        """
        return await self._client.invoke("Machines.release_many", {
            "system_ids": system_ids,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    async def create(
        self,
        architecture: str,
        mac_addresses: str | Sequence[str],
        *,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        subarchitecture: str | None = None,
        min_hwe_kernel: str | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        commission: bool | None = None,
        deployed: bool | None = None,
        is_dpu: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Machine:
        """Adds a machine. An administrator's is commissioned at once, unless `commission` says otherwise. With the
        power type `ipmi` there need not be any MAC address: commissioning finds them.

        Args:
            hostname: The name, with or without domain. Default: one that MAAS invents.
            domain: The DNS domain, by name.
            description: Free text.
            subarchitecture: The kind of hardware, if the architecture does not say it. Default `generic`.
            min_hwe_kernel: The oldest kernel that it may run.
            power_type: How it is switched, e.g. `ipmi`, `redfish` or `manual`.
            power_parameters: The parameters of that.
            power_parameters_skip_check: Whether to take them unchecked.
            commission: Whether to commission it at once. Default true if an administrator adds it.
            deployed: Whether it runs already and is only to be known. Needs version 3.1 or newer.
            is_dpu: Whether it is a data processing unit. Needs version 3.7 or newer.
            enable_ssh: Whether SSH stays open after commissioning.
            skip_bmc_config: Whether commissioning leaves the power controller alone.
            skip_networking: Whether commissioning leaves the network's configuration alone.
            skip_storage: Whether commissioning leaves the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if another node has one of the MAC addresses or the name, `BadRequestError` if there is
                no image for the architecture or the power parameters do not fit.
        """
        return await self._client.invoke("Machines.create", {
            "architecture": architecture,
            "mac_addresses": mac_addresses,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "subarchitecture": subarchitecture,
            "min_hwe_kernel": min_hwe_kernel,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "commission": commission,
            "deployed": deployed,
            "is_dpu": is_dpu,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "extra": extra,
        }, timeout)

    @checked
    async def add_chassis(
        self,
        chassis_type: str,
        hostname: str,
        *,
        username: str | None = None,
        password: str | Secret[str] | None = None,
        accept_all: bool | None = None,
        rack_controller: str | maas.Applied | maas.Controller | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | None = None,
        domain: str | maas.Domain | None = None,
        prefix_filter: str | None = None,
        power_control: str | None = None,
        token_name: str | None = None,
        token_secret: str | Secret[str] | None = None,
        verify_ssl: bool | None = None,
        port: int | None = None,
        protocol: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds all machines that a chassis or a hypervisor tells of. They appear after the answer. Needs an
        administrator.

        Args:
            username: The user who logs in.
            password: The password of that.
            accept_all: Whether to commission the machines at once.
            rack_controller: The rack controller that reaches it, by system id or name.
            domain: The DNS domain of the machines, by name.
            prefix_filter: Only machines whose names begin so.
            power_control: How a SeaMicro chassis switches: `ipmi`, `restapi` or `restapi2`.
            token_name: The name of a Proxmox token.
            token_secret: The secret of that.
            verify_ssl: Whether to check Proxmox's certificate.
            port: The port, of VMware and Microsoft OCS.
            protocol: `http` or `https`, of VMware.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` lists the types, `UnavailableError` if no rack controller is connected.
        """
        await self._client.invoke("Machines.add_chassis", {
            "chassis_type": chassis_type,
            "hostname": hostname,
            "username": username,
            "password": password,
            "accept_all": accept_all,
            "rack_controller": rack_controller,
            "domain": domain,
            "prefix_filter": prefix_filter,
            "power_control": power_control,
            "token_name": token_name,
            "token_secret": token_secret,
            "verify_ssl": verify_ssl,
            "port": port,
            "protocol": protocol,
            "extra": extra,
        }, timeout)

    @checked
    async def accept(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> List[Machine]:
        """Accepts New machines that enlisted themselves: they are commissioned. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if one is unknown.
        """
        return await self._client.invoke("Machines.accept", {"system_ids": system_ids}, timeout)

    @checked
    async def accept_all(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Accepts all New machines. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Machines.accept_all", {}, timeout)

    @checked
    async def clone_to(
        self,
        source: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned,
        destinations: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        interfaces: bool = False,
        storage: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Gives the configuration of one machine to others that are Ready or failed their tests. Needs an
        administrator.

        Args:
            interfaces: The network's configuration.
            storage: The disks' configuration.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names each machine that it does not fit.
        """
        await self._client.invoke("Machines.clone_to", {
            "source": source,
            "destinations": destinations,
            "interfaces": interfaces,
            "storage": storage,
            "extra": extra,
        }, timeout)

    @checked
    async def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Puts machines into an availability zone. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("Machines.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)

    @checked
    async def list_allocated(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """The user's Allocated machines.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Machines.list_allocated", {}, timeout)

    @checked
    async def power_parameters(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """How several machines are switched, by system id; passwords included. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Machines.power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Whether a machine has this MAC address, in any spelling.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Machines.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Whether the machine with this MAC address is being commissioned or deployed.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Machines.is_action_in_progress", {"mac_address": mac_address}, timeout)

    @checked
    async def deploy(
        self,
        count: int,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployments:
        """Deploys so many machines side by side and waits for all of them.

        Each machine is checked first, as `Machines.check_deployment` does. One that fails, or that somebody else
        takes, is replaced by the next, and nothing is done with what somebody else has by then. A machine that is
        reserved for a pool, by a tag that begins with `palette-maas_`, is left out, unless `machines` names it or
        the tag. `timeout` is the longest time for each deployment.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            If machines are missing in the end: `NoMatchingMachineError` if no others are free, `FailedStateError` if
                too many failed, `TimeoutError` if they took too long. The error's details have the `machines` that are
                Deployed and stay so, how many are `missing`, those that `failed` with a diagnosis of each, and those
                that were `skipped`.
        """
        return await self._client.invoke("Machines.deploy", {
            "count": count,
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def deploy_any(
        self,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployment:
        """Deploys one of the machines that fit and waits for it. If it fails, the reason is kept, and the next one has
        its turn.

        `Machines.deploy` does the same for many machines.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `NoMatchingMachineError` if none is free, `FailedStateError` if all that were tried failed, `TimeoutError`
                if they took too long: the error's details have a diagnosis of each.
        """
        return await self._client.invoke("Machines.deploy_any", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def check_deployment(
        self,
        *,
        machines: MachineFilter | Mapping[str, Any],
        deployment: DeployOptions | Mapping[str, Any],
        attempts: int | None = None,
        after_failure: AfterFailure | None = None,
        at_once: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[DeployCheck]:
        """Whether the machines that `Machines.deploy_any` would choose from can be deployed, without changing anything:
        their status, disks that suit the system, a linked interface and free addresses, image and kernel for their
        architecture, power, tests, the user's right. Each answer also names the disks that the deployment would
        clear.

        Args:
            machines: The machines to choose from; those among them that are Ready are tried, the smallest first.
            deployment: How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
                `palette-maas.operation`, tells them from those of other calls with the same name.
            attempts: So many machines are tried at most. Default: two more than are wanted.
            after_failure: What becomes of those that fail.
            at_once: So many machines are deployed at the same time at most. Default: all that are wanted.
            free_timeout: The longest wait for machines to become free, in seconds; 0 waits for none. Default: the
                `timeout` of the call if it has one, else 0.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`. A machine that cannot be read has a line that says so.
        """
        return await self._client.invoke("Machines.check_deployment", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "at_once": at_once,
            "free_timeout": free_timeout,
            "extra": extra,
        }, timeout)

    @checked
    async def ensure(
        self,
        *,
        architecture: str,
        mac_addresses: str | Sequence[str] | None = None,
        serial: str | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        hostname: str | None = None,
        domain: str | maas.Domain | None = None,
        description: str | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Machine:
        """A machine that is there, commissioned and tested: the one that MAAS knows already, else a new one. Doing it
        again does no harm, also after an answer that got lost, or in several programs at once. Needs an
        administrator.

        Of a machine that MAAS knows, another host name, domain, power type or power parameter is corrected.
        `unchanged` of the answer says that it was there as asked. A machine that is in use is never commissioned,
        and answered as it is.

        Args:
            architecture: The architecture, e.g. `amd64`.
            mac_addresses: The MAC addresses of its cards. With the power type `ipmi` there need not be any:
                commissioning finds them.
            serial: The serial number that the firmware tells.
            power_type: How it is switched, e.g. `ipmi`.
            power_parameters: The parameters of that.
            hostname: The name, with or without domain. Default: one that MAAS invents; without MAC addresses one that
                is made of the power controller's address, e.g. `bmc-10-0-0-9`.
            domain: The DNS domain, by name.
            description: Free text.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests; `none` for none.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `InvalidInputError` names the machines if several have the MAC addresses, the power controller or the serial
                number, if it is not certain whose the power controller is, or if it is that of a machine with other MAC
                addresses; nothing is added or changed then. `ForbiddenError` before anything is done if the user is no
                administrator and something is to be done, `FailedStateError` with a diagnosis if commissioning or a
                test failed.
        """
        return await self._client.invoke("Machines.ensure", {
            "architecture": architecture,
            "mac_addresses": mac_addresses,
            "serial": serial,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "hostname": hostname,
            "domain": domain,
            "description": description,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "extra": extra,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)

    @checked
    async def commission_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        skip_bmc_config: bool | None = None,
        skip_networking: bool | None = None,
        skip_storage: bool | None = None,
        commissioning_scripts: str | Sequence[str] | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Commissions machines, each for itself.

        Args:
            wait: Whether the call answers once commissioning and its tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            skip_bmc_config: Whether to leave the power controller alone.
            skip_networking: Whether to leave the network's configuration alone.
            skip_storage: Whether to leave the disks' configuration alone.
            commissioning_scripts: Names and tags of further commissioning scripts.
            testing_scripts: Names and tags of the hardware tests after it; `none` for none. Default: those with the tag
                `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return await self._client.invoke("Machines.commission_each", {
            "system_ids": system_ids,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "skip_bmc_config": skip_bmc_config,
            "skip_networking": skip_networking,
            "skip_storage": skip_storage,
            "commissioning_scripts": commissioning_scripts,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    async def test_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Tests machines, each for itself.

        Args:
            wait: Whether the call answers once the tests are over. For a time limit of your own, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether it stays on afterwards, with SSH open.
            testing_scripts: Names and tags of the tests. Default: those with the tag `commissioning`.
            parameters: What scripts take: `smartctl-validate_storage` is the parameter `storage` of one.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return await self._client.invoke("Machines.test_each", {
            "system_ids": system_ids,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    async def deploy_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        distro_series: str | None = None,
        hwe_kernel: str | None = None,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        agent_name: str | None = None,
        comment: str | None = None,
        bridge_all: bool | None = None,
        bridge_type: str | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        ephemeral: bool | None = None,
        keep_disks: str | maas.BlockDevice | Sequence[str | maas.BlockDevice] | None = None,
        wait: bool | None = None,
        install_rackd: bool | None = None,
        install_kvm: bool | None = None,
        register_vmhost: bool | None = None,
        enable_hw_sync: bool | None = None,
        enable_kernel_crash_dump: bool | None = None,
        vcenter_registration: bool | None = None,
        license_key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Begins to deploy machines, each for itself.

        Args:
            distro_series: The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image.
            hwe_kernel: The kernel, e.g. `ga-22.04`.
            user_data: What cloud-init gets: plain text or bytes.
            user_data_base64: The same if it is in base64 already.
            agent_name: A name of the caller's choice by which the machine is found again, if it is not allocated yet.
            comment: A comment for the event log.
            bridge_all: Whether to make a bridge on each interface.
            bridge_type: `standard` or `ovs`.
            bridge_stp: Whether the bridges run the spanning tree protocol.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to run from memory and leave the disks alone.
            keep_disks: Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them
                alone; commissioning or hardware sync brings the entries back. The machine must be Ready. Needs an
                administrator.
            wait: Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own,
                call `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to make it a rack controller. MAAS refuses that by now. Only versions up to 3.8 know
                it.
            install_kvm: Whether to make it a KVM host. Needs an administrator. Only versions up to 3.8 know it.
            register_vmhost: Whether to make it an LXD host. Needs an administrator. Only versions 3.0 to 3.8 know it.
            enable_hw_sync: Whether hardware changes are reported while it is deployed. Needs version 3.2 or newer.
            enable_kernel_crash_dump: Whether a kernel crash is dumped. Needs version 3.6 or newer.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return await self._client.invoke("Machines.deploy_each", {
            "system_ids": system_ids,
            "distro_series": distro_series,
            "hwe_kernel": hwe_kernel,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "agent_name": agent_name,
            "comment": comment,
            "bridge_all": bridge_all,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "ephemeral": ephemeral,
            "keep_disks": keep_disks,
            "wait": wait,
            "install_rackd": install_rackd,
            "install_kvm": install_kvm,
            "register_vmhost": register_vmhost,
            "enable_hw_sync": enable_hw_sync,
            "enable_kernel_crash_dump": enable_kernel_crash_dump,
            "vcenter_registration": vcenter_registration,
            "license_key": license_key,
            "extra": extra,
        }, timeout)

    @checked
    async def release_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        comment: str | None = None,
        erase: bool | None = None,
        secure_erase: bool | None = None,
        quick_erase: bool | None = None,
        force: bool | None = None,
        scripts: str | Sequence[str] | None = None,
        wait: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Releases machines, each for itself; `Machines.release_many` releases all or none, and says which machines to
        be careful with.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' own secure erasure where they have one; with `erase`. A region that
                erases the disks of every released machine does it in its own way (`disk_erase_with_secure_erase`,
                `disk_erase_with_quick_erase`).
            quick_erase: Whether to erase only the beginning and the end; with `erase`.
            force: Whether to release a VM host with its machines.
            scripts: Scripts to run before the release. Needs version 3.5 or newer.
            wait: Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it
                is, call `MachineHandle.wait_released` instead.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return await self._client.invoke("Machines.release_each", {
            "system_ids": system_ids,
            "comment": comment,
            "erase": erase,
            "secure_erase": secure_erase,
            "quick_erase": quick_erase,
            "force": force,
            "scripts": scripts,
            "wait": wait,
            "extra": extra,
        }, timeout)

    @checked
    async def delete_each(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Outcome]:
        """Deletes machines, each for itself. One that is gone already is done.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            None: each machine has its own outcome.
        """
        return await self._client.invoke("Machines.delete_each", {"system_ids": system_ids}, timeout)

    @checked
    def watch(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: PowerState | Sequence[PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = ANY,
        not_status: NodeStatusName | Sequence[NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[MachineChange]:
        """The machines that the filter lets through, and then everything that happens to them, without end.

        A change of a status is seen after some 5 s, any other within 2 minutes. It costs the server little, however
        many machines there are. A region that restarts meanwhile is waited for.

        Args:
            hostname: The name without domain, exact in case.
            system_id: The system id. A request holds some 250 of them.
            mac_address: The MAC address of any interface.
            zone: The availability zone, by name.
            not_zone: Not in these availability zones.
            pool: The resource pool, by name.
            not_pool: Not in these resource pools.
            tags: All of these tags.
            not_tags: None of these tags.
            status: The status.
            owner: The owner's user name. Needs version 3.3 or newer.
            power_state: Whether it is on. Needs version 3.3 or newer.
            architecture: The architecture, e.g. `amd64` or `amd64/generic`.
            domain: The DNS domain, by name.
            agent_name: The name that was given at allocation. It is forgotten as soon as a release begins.
            not_hostname: None of these names. Needs version 3.3 or newer.
            not_system_id: None of these system ids. Needs version 3.3 or newer.
            not_status: None of these statuses. Needs version 3.3 or newer.
            not_owner: None of these owners. Needs version 3.3 or newer.
            not_domain: Not in these DNS domains, by name. Needs version 3.3 or newer.
            not_architecture: None of these architectures. Needs version 3.3 or newer.
            min_cpu: At least so many processor cores.
            min_memory_mib: At least so much memory, in MiB.
            disk_constraints: Disks like these.
            interface_constraints: Interfaces like these.
            storage: The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`.
            interfaces: The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`.
            subnets: Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number.
            not_subnets: Connected to none of these subnets.
            vlans: Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
                number.
            not_vlans: Connected to none of these VLANs.
            fabrics: Connected to one of these fabrics, by name.
            not_fabrics: Connected to none of these fabrics.
            min_link_speed: At least so fast a connection, in Mbit/s.
            devices: With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer.
            pod: On this VM host, by name. Only versions up to 3.8 know it.
            not_pod: Not on this VM host. Only versions up to 3.8 know it.
            pod_type: On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it.
            not_pod_type: On no VM host of this type. Only versions up to 3.8 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            Those of `Machines.list`, in place of an element; then the watch has ended. If the region does not answer,
                that is after 15 minutes.
        """
        return AsyncPages(self._client, "Machines.watch", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)
