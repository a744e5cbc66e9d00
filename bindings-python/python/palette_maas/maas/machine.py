# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any, Final, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, KEEP, UNSET, Secret, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict
from . import _borrow

__dir__ = _module_dir(__name__)


AfterFailure = Literal["release", "mark_broken", "keep"]
"""What to do with a machine whose deployment failed.

A newer server may return other values.

* `release`: Release a machine whose deployment failed.
* `mark_broken`: Mark the machine as Broken, so that it is not allocated again until it is repaired. Applies only if the
installation failed. A machine that timed out, or that MAAS refused to deploy, is released instead.
* `keep`: Leave the machine in its current state for investigation.
"""


ChangeKind = Literal["present", "added", "changed", "removed"]
"""The kind of change that a watch reports.

A newer server may return other values.

* `present`: The machine matched the filter when the watch started.
* `added`: The machine has started to match the filter.
* `changed`: The machine has changed since it was last reported.
* `removed`: The machine no longer matches the filter, or was deleted.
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
"""The lifecycle status of a machine.

A newer server may return other values.

* `New`: The machine is enlisted but not yet commissioned.
* `Commissioning`: MAAS is commissioning the machine to inventory its hardware.
* `Failed commissioning`: MAAS failed to commission the machine.
* `Missing`: MAAS cannot contact the machine.
* `Ready`: The machine is commissioned and available for allocation.
* `Reserved`: The machine is reserved for a user.
* `Deployed`: The machine is running an operating system for its owner.
* `Retired`: The machine has been taken out of service.
* `Broken`: The machine is marked as broken.
* `Deploying`: MAAS is installing an operating system on the machine.
* `Allocated`: The machine is allocated to a user but not yet deployed.
* `Failed deployment`: MAAS failed to deploy the machine.
* `Releasing`: The machine is being released.
* `Releasing failed`: Releasing the machine failed.
* `Disk erasing`: MAAS is erasing the machine's disks.
* `Failed disk erasing`: MAAS failed to erase the machine's disks.
* `Rescue mode`: The machine is in rescue mode.
* `Entering rescue mode`: The machine is entering rescue mode.
* `Failed to enter rescue mode`: The machine failed to enter rescue mode.
* `Exiting rescue mode`: The machine is exiting rescue mode.
* `Failed to exit rescue mode`: The machine failed to exit rescue mode.
* `Testing`: The machine is running hardware tests.
* `Failed testing`: The machine failed its hardware tests.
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
"""A `NodeStatus` as an argument: either its display name or its name in the API."""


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
"""The power state of a machine, as last seen by MAAS.

A newer server may return other values.

* `on`: The machine is powered on.
* `off`: The machine is powered off.
* `unknown`: The power state is unknown.
* `error`: MAAS could not query the BMC.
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
"""The status of a script or a set of scripts.

A newer server may return other values.

* `Unknown`: No script results are available.
* `Pending`: The script has not started.
* `Running`: The script is running.
* `Passed`: The script passed.
* `Failed`: The script failed.
* `Timed out`: The script exceeded its time limit.
* `Aborted`: The script was aborted.
* `Degraded`: The hardware works, but the script found it degraded.
* `Installing dependencies`: The script's dependencies are being installed.
* `Failed installing dependencies`: The script's dependencies could not be installed.
* `Skipped`: The script was skipped.
* `Applying custom network configuration`: The network configuration is being applied before the script runs.
* `Failed to apply custom network configuration`: The network configuration for the script could not be applied.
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
"""A `ScriptStatus` as an argument: either its display name or its name in the API."""


StorageLayout = Literal["flat", "lvm", "bcache", "vmfs6", "vmfs7", "custom", "blank"]
"""A built-in MAAS storage layout.

A newer server may return other values.

* `flat`: A single root partition on the boot disk.
* `lvm`: A single LVM logical volume for the root filesystem.
* `bcache`: A root partition that is cached by a fast disk through bcache.
* `vmfs6`: The layout for VMware ESXi 6.
* `vmfs7`: The layout for VMware ESXi 7.
* `custom`: The custom layout that a commissioning script defined.
* `blank`: A layout that leaves all disks unconfigured.
"""


class ConstraintMatches(Model):
    """The devices that matched the labelled constraints of an allocation."""

    __slots__ = ()

    @property
    def storage(self) -> dict[str, list[Any]]:
        """The matching block device IDs, keyed by storage constraint label. A partition appears as `partition:` followed
        by its ID.
        """
        return self._get("storage")

    @property
    def interfaces(self) -> dict[str, list[int]]:
        """The matching interface IDs, keyed by interface constraint label."""
        return self._get("interfaces")


class DefaultGateways(Model):
    """The default gateways of a machine."""

    __slots__ = ()

    @property
    def ipv4(self) -> Gateway:
        """The machine's default IPv4 gateway."""
        return self._get("ipv4")

    @property
    def ipv6(self) -> Gateway:
        """The machine's default IPv6 gateway."""
        return self._get("ipv6")


class DeployCheck(Model):
    """The result of checking whether a machine can be deployed."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The hostname of the machine that was checked."""
        return self._get("hostname")

    @property
    def deployable(self) -> bool:
        """Whether the check found no problem that would prevent the machine's deployment."""
        return self._get("deployable")

    @property
    def problems(self) -> list[DeployProblem]:
        """All problems that were found, both fatal and non-fatal."""
        return self._get("problems")

    @property
    def wiped_disks(self) -> list[str]:
        """The disks that the deployment wipes the start of: every disk that MAAS knows, partitioned or not. Empty for an
        ephemeral deployment.
        """
        return self._get("wiped_disks")


class DeployOptions(TypedDict):
    """Options for deploying a machine. With no options set, MAAS deploys its default operating system."""

    distro_series: NotRequired[str]
    """The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an uploaded image."""
    osystem: NotRequired[str]
    """Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`, which
    must be set too.
    """
    hwe_kernel: NotRequired[str]
    """The kernel to deploy, such as `ga-22.04`."""
    user_data: NotRequired[str | bytes]
    """The cloud-init user data, as plain text or bytes."""
    user_data_base64: NotRequired[str | Secret[str]]
    """The cloud-init user data, already base64-encoded. An alternative to `user_data`."""
    agent_name: NotRequired[str]
    """A label of your choice for finding the machine later. Used only if the machine is not yet allocated."""
    comment: NotRequired[str]
    """A comment for the event log."""
    bridge_all: NotRequired[bool]
    """Whether to create a bridge on each configured interface."""
    bridge_type: NotRequired[str]
    """The bridge type: `standard` or `ovs`."""
    bridge_stp: NotRequired[bool]
    """Whether to enable the Spanning Tree Protocol (STP) on the bridges."""
    bridge_fd: NotRequired[int]
    """The bridges' forward delay, in seconds."""
    ephemeral: NotRequired[bool]
    """Whether to deploy the OS in memory without touching the disks."""
    keep_disks: NotRequired[str | maas.BlockDevice | Sequence[str | maas.BlockDevice]]
    """The names of disks whose data to preserve. They are removed from the machine's record in MAAS so that deployment
    does not wipe them. Commissioning or hardware sync adds them again. The machine must be Ready. Requires admin
    permissions.
    """
    wait: NotRequired[bool]
    """Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your
    own timeout, call `MachineHandle.wait_deployed` instead.
    """
    install_rackd: NotRequired[bool]
    """Whether to install a rack controller on the machine. Current MAAS versions reject this option.
    Supported up to version 3.8.
    """
    install_kvm: NotRequired[bool]
    """Whether to set up the machine as a KVM host. Requires admin permissions.
    Supported up to version 3.8.
    """
    register_vmhost: NotRequired[bool]
    """Whether to set up the machine as an LXD VM host. Requires admin permissions.
    Supported in versions 3.0 to 3.8.
    """
    enable_hw_sync: NotRequired[bool]
    """Whether the deployed machine periodically reports hardware changes to MAAS.
    Requires version 3.2 or later.
    """
    enable_kernel_crash_dump: NotRequired[bool]
    """Whether kernel crash dumps are enabled.
    Requires version 3.6 or later.
    """
    vcenter_registration: NotRequired[bool]
    """Whether an ESXi host is registered with vCenter."""
    license_key: NotRequired[str | Secret[str]]
    """The licence key of a Windows image."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class DeployProblem(Model):
    """A problem that prevents, or may prevent, a deployment."""

    __slots__ = ()

    @property
    def code(self) -> str:
        """The problem category: `status`, `locked`, `owner`, `power`, `root_filesystem`, `storage`, `network`,
        `addresses`, `image`, `kernel`, `tests`, `right`, `reserved`, `user_data` or `unreadable`.
        """
        return self._get("code")

    @property
    def message(self) -> str:
        """A description of the problem and how to fix it."""
        return self._get("message")

    @property
    def fatal(self) -> bool:
        """Whether the problem is certain to make the deployment fail. If false, the deployment might still succeed."""
        return self._get("fatal")


class Deployment(Model):
    """The result of deploying one machine, including any earlier attempts that failed."""

    __slots__ = ()

    @property
    def machine(self) -> Machine:
        """The machine that was deployed."""
        return self._get("machine")

    @property
    def failed(self) -> list[Diagnosis]:
        """A diagnosis of each machine that failed before this one succeeded."""
        return self._get("failed")

    @property
    def skipped(self) -> list[DeployCheck]:
        """The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
        not changed.
        """
        return self._get("skipped")


class Deployments(Model):
    """The result of deploying several machines in one call."""

    __slots__ = ()

    @property
    def machines(self) -> list[Machine]:
        """The machines that were deployed."""
        return self._get("machines")

    @property
    def failed(self) -> list[Diagnosis]:
        """A diagnosis of each machine that failed and was replaced by another."""
        return self._get("failed")

    @property
    def skipped(self) -> list[DeployCheck]:
        """The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
        not changed.
        """
        return self._get("skipped")


class Diagnosis(Model):
    """The information that MAAS has about why a machine is in its current status."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The hostname of the diagnosed machine."""
        return self._get("hostname")

    @property
    def status_name(self) -> str:
        """The display name of the machine's status."""
        return self._get("status_name")

    @property
    def reason(self) -> str:
        """The failure message from MAAS, or empty if there is none. If the message only points to the installation log,
        this field holds the last lines of that log instead.
        """
        return self._get("reason")

    @property
    def failed_scripts(self) -> list[FailedScript]:
        """The scripts that failed in the most recent run."""
        return self._get("failed_scripts")

    @property
    def events(self) -> list[maas.Event]:
        """The machine's most recent events, newest first."""
        return self._get("events")

    @other_name
    def cause(self) -> str:
        """One line with the reason and the failed scripts' last output, or else the most recent events."""
        return self._get("cause")


class FailedScript(Model):
    """A script that failed on a machine."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the script that failed."""
        return self._get("name")

    @property
    def status(self) -> ScriptStatus:
        """The final status of the script."""
        return self._get("status")

    @property
    def exit_status(self) -> int | None:
        """The exit status of the script."""
        return self._get("exit_status")

    @property
    def output(self) -> str:
        """The last part of the script's output."""
        return self._get("output")


class Gateway(Model):
    """A machine's default gateway for one IP version."""

    __slots__ = ()

    @property
    def gateway_ip(self) -> str | None:
        """The IP address of the gateway."""
        return self._get("gateway_ip")

    @property
    def link_id(self) -> int | None:
        """The ID of the subnet link that provides the gateway, if one was selected."""
        return self._get("link_id")


class HardwareInfo(Model):
    """Hardware details reported by the firmware. A value that the firmware does not report is `Unknown`."""

    __slots__ = ()

    @property
    def system_vendor(self) -> str:
        """The vendor of the machine."""
        return self._get("system_vendor")

    @property
    def system_product(self) -> str:
        """The machine's product name."""
        return self._get("system_product")

    @property
    def system_family(self) -> str:
        """The machine's product family."""
        return self._get("system_family")

    @property
    def system_version(self) -> str:
        """The machine's product version."""
        return self._get("system_version")

    @property
    def system_sku(self) -> str:
        """The machine's SKU."""
        return self._get("system_sku")

    @property
    def system_serial(self) -> str:
        """The machine's serial number."""
        return self._get("system_serial")

    @property
    def cpu_model(self) -> str:
        """The CPU model."""
        return self._get("cpu_model")

    @property
    def mainboard_vendor(self) -> str:
        """The mainboard vendor."""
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
        """The vendor of the mainboard's firmware."""
        return self._get("mainboard_firmware_vendor")

    @property
    def mainboard_firmware_date(self) -> str:
        """The release date of the mainboard's firmware."""
        return self._get("mainboard_firmware_date")

    @property
    def mainboard_firmware_version(self) -> str:
        """The version of the mainboard's firmware."""
        return self._get("mainboard_firmware_version")

    @property
    def chassis_vendor(self) -> str:
        """The chassis vendor."""
        return self._get("chassis_vendor")

    @property
    def chassis_type(self) -> str:
        """The type of the machine's chassis."""
        return self._get("chassis_type")

    @property
    def chassis_serial(self) -> str:
        """The serial number of the machine's chassis."""
        return self._get("chassis_serial")

    @property
    def chassis_version(self) -> str:
        """The version of the machine's chassis."""
        return self._get("chassis_version")


class HugePages(Model):
    """The huge pages of one page size on a NUMA node."""

    __slots__ = ()

    @property
    def total(self) -> int:
        """The total memory in huge pages of this size, in bytes."""
        return self._get("total")

    @property
    def page_size(self) -> int:
        """The size of each huge page, in bytes."""
        return self._get("page_size")


class Machine(Model):
    """A machine in MAAS, with its status, hardware, storage and network configuration.

    This is a snapshot from the time of the request. To act on the machine, use `MachineHandle`.
    If MAAS omits a field or sends `null`, strings and lists are empty, numbers are 0, and optional fields are `None`.
    """

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID: a permanent six-character identifier."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The machine's hostname, without the domain."""
        return self._get("hostname")

    @property
    def fqdn(self) -> str:
        """The machine's fully qualified domain name."""
        return self._get("fqdn")

    @property
    def description(self) -> str:
        """A description of the machine."""
        return self._get("description")

    @property
    def domain(self) -> maas.Domain | None:
        """The DNS domain of the machine."""
        return self._get("domain")

    @property
    def hardware_uuid(self) -> str | None:
        """The hardware UUID reported by the firmware."""
        return self._get("hardware_uuid")

    @property
    def hardware_info(self) -> HardwareInfo:
        """Hardware details reported by the firmware, such as vendor, model and serial number."""
        return self._get("hardware_info")

    @property
    def status(self) -> NodeStatus:
        """The machine's lifecycle status, such as Ready or Deployed."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The display name of the machine's status."""
        return self._get("status_name")

    @property
    def status_action(self) -> str | None:
        """The type of the machine's most recent event."""
        return self._get("status_action")

    @property
    def status_message(self) -> str | None:
        """The message of the machine's most recent event."""
        return self._get("status_message")

    @property
    def error_description(self) -> str:
        """The reason why the machine is marked as Broken."""
        return self._get("error_description")

    @property
    def owner(self) -> str | None:
        """The user to whom the machine is allocated."""
        return self._get("owner")

    @property
    def owner_data(self) -> dict[str, str]:
        """The older name for `workload_annotations`. Has the same content."""
        return self._get("owner_data")

    @property
    def workload_annotations(self) -> dict[str, str]:
        """Key-value annotations set by the owner. MAAS clears them when the machine returns to Ready."""
        return self._get("workload_annotations")

    @property
    def locked(self) -> bool:
        """Whether the machine is locked, which prevents release, deletion and power changes."""
        return self._get("locked")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone of the machine."""
        return self._get("zone")

    @property
    def pool(self) -> maas.ResourcePool | None:
        """The resource pool. Not set for devices and controllers."""
        return self._get("pool")

    @property
    def tag_names(self) -> list[str]:
        """The tags of the machine."""
        return self._get("tag_names")

    @property
    def architecture(self) -> str:
        """The machine's CPU architecture, such as `amd64/generic`."""
        return self._get("architecture")

    @property
    def cpu_count(self) -> int:
        """The number of CPU cores in the machine."""
        return self._get("cpu_count")

    @property
    def cpu_speed(self) -> int:
        """The CPU speed, in MHz, or 0 if unknown."""
        return self._get("cpu_speed")

    @property
    def memory(self) -> int:
        """The amount of memory, in MiB."""
        return self._get("memory")

    @property
    def swap_size(self) -> int | None:
        """The swap size, in bytes. `None` means the default size."""
        return self._get("swap_size")

    @property
    def storage(self) -> float:
        """The total size of all disks, in MB (10⁶ bytes)."""
        return self._get("storage")

    @property
    def numanode_set(self) -> list[NumaNode]:
        """The NUMA nodes of the machine."""
        return self._get("numanode_set")

    @property
    def power_type(self) -> str:
        """The power driver, such as `ipmi`, `redfish`, `virsh` or `manual`. Empty if power control is not configured."""
        return self._get("power_type")

    @property
    def power_state(self) -> PowerState:
        """The power state of the machine."""
        return self._get("power_state")

    @property
    def bios_boot_method(self) -> str | None:
        """The firmware boot method, such as `pxe` or `uefi`."""
        return self._get("bios_boot_method")

    @property
    def netboot(self) -> bool:
        """Whether the machine will boot from the network on its next start."""
        return self._get("netboot")

    @property
    def osystem(self) -> str:
        """The operating system, such as `ubuntu`. Empty until the machine is deployed."""
        return self._get("osystem")

    @property
    def distro_series(self) -> str:
        """The OS release, such as `jammy`. Empty until the machine is deployed."""
        return self._get("distro_series")

    @property
    def hwe_kernel(self) -> str | None:
        """The kernel that the machine is deployed with, such as `ga-22.04`."""
        return self._get("hwe_kernel")

    @property
    def min_hwe_kernel(self) -> str | None:
        """The minimum kernel version that the machine may run."""
        return self._get("min_hwe_kernel")

    @property
    def ephemeral_deploy(self) -> bool:
        """Whether the OS is deployed in memory instead of on disk."""
        return self._get("ephemeral_deploy")

    @property
    def enable_kernel_crash_dump(self) -> bool:
        """Whether kernel crash dumps are enabled."""
        return self._get("enable_kernel_crash_dump")

    @property
    def enable_hw_sync(self) -> bool:
        """Whether the deployed machine periodically reports hardware changes to MAAS."""
        return self._get("enable_hw_sync")

    @property
    def last_sync(self) -> str | None:
        """When the last hardware sync happened."""
        return self._get("last_sync")

    @property
    def next_sync(self) -> str | None:
        """When the next hardware sync is due."""
        return self._get("next_sync")

    @property
    def sync_interval(self) -> int | None:
        """The interval between hardware syncs, in seconds."""
        return self._get("sync_interval")

    @property
    def ip_addresses(self) -> list[str]:
        """The IP addresses of the machine."""
        return self._get("ip_addresses")

    @property
    def address_ttl(self) -> int | None:
        """The TTL of the machine's DNS records, in seconds. `None` means the domain's TTL."""
        return self._get("address_ttl")

    @property
    def interface_set(self) -> list[maas.Interface]:
        """The network interfaces of the machine."""
        return self._get("interface_set")

    @property
    def boot_interface(self) -> maas.Interface | None:
        """The interface that the machine network-boots from."""
        return self._get("boot_interface")

    @property
    def default_gateways(self) -> DefaultGateways:
        """The default IPv4 and IPv6 gateways."""
        return self._get("default_gateways")

    @property
    def disable_ipv4(self) -> bool:
        """Whether IPv4 is disabled on the deployed machine."""
        return self._get("disable_ipv4")

    @property
    def boot_disk(self) -> maas.BlockDevice | None:
        """The disk that the machine boots from."""
        return self._get("boot_disk")

    @property
    def blockdevice_set(self) -> list[maas.BlockDevice]:
        """All block devices, both physical and virtual."""
        return self._get("blockdevice_set")

    @property
    def physicalblockdevice_set(self) -> list[maas.BlockDevice]:
        """The machine's physical disks."""
        return self._get("physicalblockdevice_set")

    @property
    def virtualblockdevice_set(self) -> list[maas.BlockDevice]:
        """The virtual block devices, such as logical volumes, RAIDs and bcaches."""
        return self._get("virtualblockdevice_set")

    @property
    def iscsiblockdevice_set(self) -> list[maas.BlockDevice]:
        """The iSCSI block devices. Only reported before MAAS 3.0."""
        return self._get("iscsiblockdevice_set")

    @property
    def volume_groups(self) -> list[maas.VolumeGroup]:
        """The machine's LVM volume groups."""
        return self._get("volume_groups")

    @property
    def raids(self) -> list[maas.Raid]:
        """The machine's software RAIDs."""
        return self._get("raids")

    @property
    def bcaches(self) -> list[maas.Bcache]:
        """The machine's bcache devices."""
        return self._get("bcaches")

    @property
    def cache_sets(self) -> list[maas.CacheSet]:
        """The machine's bcache cache sets."""
        return self._get("cache_sets")

    @property
    def special_filesystems(self) -> list[maas.Filesystem]:
        """Filesystems without a backing device, such as `tmpfs`."""
        return self._get("special_filesystems")

    @property
    def current_commissioning_result_id(self) -> int | None:
        """The ID of the most recent commissioning script set."""
        return self._get("current_commissioning_result_id")

    @property
    def current_installation_result_id(self) -> int | None:
        """The ID of the most recent installation script set."""
        return self._get("current_installation_result_id")

    @property
    def current_testing_result_id(self) -> int | None:
        """The ID of the most recent hardware test script set."""
        return self._get("current_testing_result_id")

    @property
    def commissioning_status(self) -> ScriptStatus:
        """The status of the commissioning scripts."""
        return self._get("commissioning_status")

    @property
    def commissioning_status_name(self) -> str:
        """The display name of the status of the commissioning scripts (`commissioning_status`)."""
        return self._get("commissioning_status_name")

    @property
    def testing_status(self) -> ScriptStatus:
        """The overall status of the hardware tests."""
        return self._get("testing_status")

    @property
    def testing_status_name(self) -> str:
        """The display name of the status of the hardware tests (`testing_status`)."""
        return self._get("testing_status_name")

    @property
    def cpu_test_status(self) -> ScriptStatus:
        """The status of the CPU tests."""
        return self._get("cpu_test_status")

    @property
    def cpu_test_status_name(self) -> str:
        """The display name of the status of the CPU tests (`cpu_test_status`)."""
        return self._get("cpu_test_status_name")

    @property
    def memory_test_status(self) -> ScriptStatus:
        """The status of the memory tests."""
        return self._get("memory_test_status")

    @property
    def memory_test_status_name(self) -> str:
        """The display name of the status of the memory tests (`memory_test_status`)."""
        return self._get("memory_test_status_name")

    @property
    def network_test_status(self) -> ScriptStatus:
        """The status of the network tests."""
        return self._get("network_test_status")

    @property
    def network_test_status_name(self) -> str:
        """The display name of the status of the network tests (`network_test_status`)."""
        return self._get("network_test_status_name")

    @property
    def storage_test_status(self) -> ScriptStatus:
        """The status of the storage tests."""
        return self._get("storage_test_status")

    @property
    def storage_test_status_name(self) -> str:
        """The display name of the status of the storage tests (`storage_test_status`)."""
        return self._get("storage_test_status_name")

    @property
    def interface_test_status(self) -> ScriptStatus:
        """The status of the network interface tests."""
        return self._get("interface_test_status")

    @property
    def interface_test_status_name(self) -> str:
        """The display name of the status of the interface tests (`interface_test_status`)."""
        return self._get("interface_test_status_name")

    @property
    def other_test_status(self) -> ScriptStatus:
        """The status of the tests that are in no other category."""
        return self._get("other_test_status")

    @property
    def other_test_status_name(self) -> str:
        """The display name of the status of tests in no other category (`other_test_status`)."""
        return self._get("other_test_status_name")

    @property
    def constraints_by_type(self) -> ConstraintMatches | None:
        """The devices that matched the allocation constraints. Set only in an allocation response."""
        return self._get("constraints_by_type")

    @property
    def node_type(self) -> int:
        """The MAAS node type, which is 0 for a machine."""
        return self._get("node_type")

    @property
    def node_type_name(self) -> str:
        """The display name of the node type (`node_type`)."""
        return self._get("node_type_name")

    @property
    def is_dpu(self) -> bool:
        """Whether the machine is a data processing unit (DPU)."""
        return self._get("is_dpu")

    @property
    def parent(self) -> maas.Reference | None:
        """The parent node of the machine, if it has one."""
        return self._get("parent")

    @property
    def pod(self) -> maas.Reference | None:
        """The VM host that runs the machine, if it is a VM."""
        return self._get("pod")

    @property
    def virtualmachine_id(self) -> int | None:
        """The ID of the virtual machine, if the machine is a VM."""
        return self._get("virtualmachine_id")

    @property
    def version(self) -> str | None:
        """The MAAS version, if the node is a controller."""
        return self._get("version")

    @property
    def service_set(self) -> list[maas.Service]:
        """The services and their status, if the node is a rack controller."""
        return self._get("service_set")

    @property
    def unchanged(self) -> bool:
        """`true` if the call that returned this machine changed nothing because it was already in the requested state."""
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """The API path of the machine."""
        return self._get("resource_uri")

    @other_name
    def reason(self) -> str | None:
        """The message from MAAS that explains the machine's status, if there is one."""
        return self._get("reason")

    @other_name
    def memory_mib(self) -> int:
        """The same as `memory`."""
        return self.memory

    @other_name
    def serial_number(self) -> str:
        """The same as `hardware_info.system_serial`."""
        return self.hardware_info.system_serial

    @other_name
    def interfaces(self) -> list[maas.Interface]:
        """The same as `interface_set`."""
        return self.interface_set

    @other_name
    def block_devices(self) -> list[maas.BlockDevice]:
        """The same as `blockdevice_set`."""
        return self.blockdevice_set


class MachineChange(Model):
    """A change to a machine, as reported by a watch."""

    __slots__ = ()

    @property
    def kind(self) -> ChangeKind:
        """The kind of change that happened to the machine."""
        return self._get("kind")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The last known hostname of the machine."""
        return self._get("hostname")

    @property
    def machine(self) -> Machine | None:
        """The current state of the machine, or `None` if it was removed."""
        return self._get("machine")


class MachineFilter(TypedDict):
    """A filter for listing machines.

    A machine must match every field that you set. Several values in one field are alternatives, except for tags, which
    must all be present. Machines that you cannot see are omitted.

    An unknown zone, resource pool or tag is an error. An unknown hostname or system ID matches nothing.
    """

    hostname: NotRequired[str | Sequence[str]]
    """Only machines with one of these hostnames, without the domain. Case-sensitive."""
    system_id: NotRequired[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned]]
    """Only machines with one of these system IDs. One request can hold about 250 IDs."""
    mac_address: NotRequired[str | Sequence[str]]
    """Only machines that have an interface with one of these MAC addresses."""
    zone: NotRequired[str | maas.Zone | Sequence[str | maas.Zone]]
    """Only machines in one of these availability zones."""
    not_zone: NotRequired[str | maas.Zone | Sequence[str | maas.Zone]]
    """Excludes machines in these availability zones."""
    pool: NotRequired[str | maas.ResourcePool | Sequence[str | maas.ResourcePool]]
    """Only machines in one of these resource pools."""
    not_pool: NotRequired[str | maas.ResourcePool | Sequence[str | maas.ResourcePool]]
    """Excludes machines in these resource pools."""
    tags: NotRequired[str | Sequence[str]]
    """Only machines that have all of these tags."""
    not_tags: NotRequired[str | Sequence[str]]
    """Excludes machines that have any of these tags."""
    status: NotRequired[NodeStatusName | Sequence[NodeStatusName]]
    """Only machines with one of these statuses."""
    owner: NotRequired[str | Sequence[str]]
    """Only machines owned by one of these users.
    Requires version 3.3 or later.
    """
    power_state: NotRequired[PowerState | Sequence[PowerState]]
    """Only machines in one of these power states.
    Requires version 3.3 or later.
    """
    architecture: NotRequired[str | Sequence[str]]
    """Only machines with one of these architectures, such as `amd64` or `amd64/generic`."""
    domain: NotRequired[str | maas.Domain | Sequence[str | maas.Domain]]
    """Only machines in one of these DNS domains."""
    agent_name: NotRequired[str | Sequence[str]]
    """Only machines that were allocated with one of these agent names. MAAS clears the agent name as soon as a release
    starts.
    """
    not_hostname: NotRequired[str | Sequence[str]]
    """Excludes machines with these hostnames.
    Requires version 3.3 or later.
    """
    not_system_id: NotRequired[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned]]
    """Excludes machines with these system IDs.
    Requires version 3.3 or later.
    """
    not_status: NotRequired[NodeStatusName | Sequence[NodeStatusName]]
    """Excludes machines with these statuses.
    Requires version 3.3 or later.
    """
    not_owner: NotRequired[str | Sequence[str]]
    """Excludes machines owned by these users.
    Requires version 3.3 or later.
    """
    not_domain: NotRequired[str | maas.Domain | Sequence[str | maas.Domain]]
    """Excludes machines in these DNS domains.
    Requires version 3.3 or later.
    """
    not_architecture: NotRequired[str | Sequence[str]]
    """Excludes machines with these architectures.
    Requires version 3.3 or later.
    """
    min_cpu: NotRequired[int]
    """Minimum number of CPU cores that a machine must have."""
    min_memory_mib: NotRequired[int]
    """Minimum memory that a machine must have, in MiB."""
    disk_constraints: NotRequired[Sequence[maas.DiskConstraint | Mapping[str, Any]]]
    """Only machines with disks that satisfy these constraints."""
    interface_constraints: NotRequired[Sequence[maas.InterfaceConstraint | Mapping[str, Any]]]
    """Only machines with network interfaces that satisfy these constraints."""
    storage: NotRequired[str]
    """Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to `disk_constraints`."""
    interfaces: NotRequired[str]
    """Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to `interface_constraints`."""
    subnets: NotRequired[str | Sequence[str]]
    """Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or `space:…`."""
    not_subnets: NotRequired[str | Sequence[str]]
    """Excludes machines connected to any of these subnets."""
    vlans: NotRequired[str | Sequence[str]]
    """Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`, `fabric:…` or
    `id:…`.
    """
    not_vlans: NotRequired[str | Sequence[str]]
    """Excludes machines connected to any of these VLANs."""
    fabrics: NotRequired[str | Sequence[str]]
    """Only machines connected to a fabric with one of these names."""
    not_fabrics: NotRequired[str | Sequence[str]]
    """Excludes machines connected to any of these fabrics."""
    min_link_speed: NotRequired[int]
    """Minimum network link speed that a machine must have, in Mbit/s."""
    devices: NotRequired[str | Sequence[str]]
    """Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`.
    Requires version 3.0 or later.
    """
    pod: NotRequired[str]
    """Only machines on the VM host with this name.
    Supported up to version 3.8.
    """
    not_pod: NotRequired[str]
    """Excludes machines on the VM host with this name.
    Supported up to version 3.8.
    """
    pod_type: NotRequired[str]
    """Only machines on a VM host of this type: `lxd` or `virsh`.
    Supported up to version 3.8.
    """
    not_pod_type: NotRequired[str]
    """Excludes machines on VM hosts of this type.
    Supported up to version 3.8.
    """
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class NumaNode(Model):
    """A NUMA node: a group of CPU cores and their local memory."""

    __slots__ = ()

    @property
    def index(self) -> int:
        """The index of the NUMA node."""
        return self._get("index")

    @property
    def cores(self) -> list[int]:
        """The indexes of the CPU cores in the NUMA node."""
        return self._get("cores")

    @property
    def memory(self) -> int:
        """The memory of the NUMA node, in MiB."""
        return self._get("memory")

    @property
    def hugepages_set(self) -> list[HugePages]:
        """The huge pages of the NUMA node."""
        return self._get("hugepages_set")


class Outcome(Model):
    """The outcome of a bulk operation for one machine."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def done(self) -> bool:
        """Whether the operation succeeded for this machine."""
        return self._get("done")

    @property
    def code(self) -> str | None:
        """The error code, or `None` if the operation succeeded."""
        return self._get("code")

    @property
    def message(self) -> str | None:
        """The error message, if the operation failed for this machine."""
        return self._get("message")

    @property
    def unchanged(self) -> bool:
        """Whether nothing had to be done because the machine to delete did not exist."""
        return self._get("unchanged")


class MachineHandle(Handle):
    """Operates on one machine, identified by system ID or hostname.

    Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
    Creating the handle does not send a request.
    """

    __slots__ = ()

    _definition = "MachineHandle"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gets the current state of the machine.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the machine does not exist. `ForbiddenError` if it belongs to another user.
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
        """Updates the machine's settings. Requires an administrator.

        Args:
            hostname: The machine's new hostname, without the domain.
            domain: The name or ID of the machine's DNS domain.
            description: A description of the machine. `None` clears it.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            architecture: The machine's CPU architecture, such as `amd64/generic`.
            min_hwe_kernel: The minimum kernel version that the machine may run. `None` clears it.
            swap_size: The swap size, in bytes, or 0 for no swap. Once set, MAAS cannot reset it to the default. `None`
                clears it.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            disable_ipv4: Whether IPv4 is disabled on the deployed machine.
            cpu_count: The number of CPU cores, for machines where commissioning cannot detect it.
            memory_mib: The amount of memory, in MiB, for machines where commissioning cannot detect it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a field is invalid. The error names the field. `InvalidInputError` if you clear a swap
                size, which MAAS cannot do.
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
        """Deletes the machine from MAAS. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked.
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
        """Starts commissioning and hardware tests; use `MachineHandle.wait_ready` or `wait` to wait for the result.

        Args:
            wait: Whether to wait until commissioning and its tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine's status does not allow commissioning or a script is unknown.
                `UnavailableError` if the BMC is unreachable. With `wait`, also the errors of
                `MachineHandle.wait_tested`.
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
        """Starts hardware tests on the machine. To wait for the result, set `wait` or call `MachineHandle.wait_tested`.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine's status does not allow testing, or a test is unknown or does not apply.
                With `wait`, also the errors of `MachineHandle.wait_tested`.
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
        """Overrides failed hardware tests so that the machine can be used. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no test has failed.
        """
        return self._client.invoke("MachineHandle.override_failed_testing", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Boots the machine into rescue mode, an ephemeral environment that you can reach over SSH. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine's status does not allow rescue mode.
        """
        return self._client.invoke("MachineHandle.rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    def exit_rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Exits rescue mode and returns the machine to its previous status. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if another operation is in progress.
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
        """Applies a storage layout, replacing the machine's existing storage configuration. Requires an administrator.

        Args:
            boot_size: The size of the `/boot` partition, in bytes, or 0 for no separate partition.
            root_size: The size of the root partition, in bytes. Default: the remaining space.
            root_device: The ID of the disk for the root partition. Default: the boot disk.
            vg_name: The volume group name for the `lvm` layout. Default: `vgroot`.
            lv_name: The logical volume name for the `lvm` layout. Default: `lvroot`.
            lv_size: The logical volume size for the `lvm` layout, in bytes. Default: the remaining space.
            cache_device: The ID of the cache disk for the `bcache` layout. MAAS always uses the smallest disk tagged
                `ssd` that is not the boot disk, so the call fails for any other disk.
            cache_mode: The write policy for the `bcache` layout.
            cache_size: The cache size for the `bcache` layout, in bytes. Default: the whole disk.
            cache_no_part: Whether the `bcache` layout uses the whole cache disk instead of a partition.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated. `BadRequestError` if the layout does not
                fit its disks. `InvalidInputError` if MAAS would not use `cache_device`.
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
        """Mounts a special filesystem that has no backing device, such as `tmpfs`. Requires the owner or an
        administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the mount point is already in use.
        """
        return self._client.invoke("MachineHandle.mount_special", {
            "system_id": self.system_id,
            "fstype": fstype,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount_special(self, mount_point: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Unmounts a special filesystem, such as `tmpfs`. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no special filesystem is mounted at this path.
        """
        return self._client.invoke("MachineHandle.unmount_special", {
            "system_id": self.system_id,
            "mount_point": mount_point,
        }, timeout)

    @checked
    def clear_default_gateways(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Clears the machine's default gateways so that MAAS chooses them automatically. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.clear_default_gateways", {"system_id": self.system_id}, timeout)

    @checked
    def restore_default_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's network and storage configuration to the commissioning defaults. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_default_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def restore_networking_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's network configuration to the commissioning defaults. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_networking_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def restore_storage_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's storage configuration to the commissioning defaults. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.restore_storage_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    def details(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Gets the `lshw` and LLDP output for the machine. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.details", {"system_id": self.system_id}, timeout)

    @checked
    def curtin_config(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Gets the curtin installer configuration, as YAML. The result contains credentials.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine is not being deployed.
        """
        return self._client.invoke("MachineHandle.curtin_config", {"system_id": self.system_id}, timeout)

    @checked
    def token(self, *, timeout: float | timedelta | None = None) -> Secret[str] | None:
        """Gets the token that the machine uses to authenticate to MAAS. Returns `None` before deployment.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine belongs to another user.
        """
        return self._client.invoke("MachineHandle.token", {"system_id": self.system_id}, timeout)

    @checked
    def deploy(
        self,
        *,
        distro_series: str | None = None,
        osystem: str | None = None,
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
        """Starts deploying an operating system on the machine. A Ready machine is allocated to you first.

        Returns while the machine is still Deploying. To wait for the result, set `wait` or call
        `MachineHandle.wait_deployed`.

        Unless the deployment is ephemeral, it wipes the start of every disk that MAAS knows, including unpartitioned
        disks. `Machines.check_deployment` lists those disks, and `keep_disks` preserves the ones you name.

        Args:
            distro_series: The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an
                uploaded image.
            osystem: Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`,
                which must be set too.
            hwe_kernel: The kernel to deploy, such as `ga-22.04`.
            user_data: The cloud-init user data, as plain text or bytes.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            agent_name: A label of your choice for finding the machine later. Used only if the machine is not yet
                allocated.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to deploy the OS in memory without touching the disks.
            keep_disks: The names of disks whose data to preserve. They are removed from the machine's record in MAAS so
                that deployment does not wipe them. Commissioning or hardware sync adds them again. The machine must be
                Ready. Requires admin permissions.
            wait: Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your own timeout, call
                `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to install a rack controller on the machine. Current MAAS versions reject this
                option. Supported up to version 3.8.
            install_kvm: Whether to set up the machine as a KVM host. Requires admin permissions. Supported up to
                version 3.8.
            register_vmhost: Whether to set up the machine as an LXD VM host. Requires admin permissions. Supported in
                versions 3.0 to 3.8.
            enable_hw_sync: Whether the deployed machine periodically reports hardware changes to MAAS. Requires version
                3.2 or later.
            enable_kernel_crash_dump: Whether kernel crash dumps are enabled. Requires version 3.6 or later.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated. `BadRequestError` if the OS release is
                unknown. `UnavailableError` if the BMC is unreachable or no IP addresses are free; the machine keeps its
                status or becomes Allocated. With `keep_disks`, `InvalidInputError` if a disk cannot be kept and
                `ForbiddenError` if you are not an admin, both before anything changes. With `wait`, also the errors of
                `MachineHandle.wait_deployed`.
        """
        return self._client.invoke("MachineHandle.deploy", {
            "system_id": self.system_id,
            "distro_series": distro_series,
            "osystem": osystem,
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
        """Releases the machine, which returns it to the Ready state. Has no effect on a Ready or Releasing machine. You
        must be the owner or an admin.

        Returns while the machine is still Releasing. To wait for the result, set `wait` or call
        `MachineHandle.wait_released`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked or belongs to another user. `StateConflictError` if its status
                does not allow a release. `InvalidInputError` for an erasure of a Ready or Releasing machine, which MAAS
                would skip. With `wait`, also the errors of `MachineHandle.wait_released`.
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
        """Aborts the current commissioning, deployment, testing or disk erasure. The returned machine still shows the
        old status. An aborted deployment leaves the machine Allocated. Requires the owner or an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no operation is in progress.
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
        """Powers on the machine. Powering on an Allocated machine deploys it. Requires the owner or an administrator.

        Args:
            user_data: The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is not allocated.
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
        """Powers off the machine. Returns `None` if MAAS cannot control its power because the power type is `manual`.
        Requires the owner or an administrator.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked. `UnavailableError` if the BMC is unreachable. `InvalidInputError`
                for a soft stop of a running machine without IPMI, whose power MAAS would cut.
        """
        return self._client.invoke("MachineHandle.power_off", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def query_power_state(self, *, timeout: float | timedelta | None = None) -> PowerState:
        """Queries the BMC for the machine's power state.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the BMC is unreachable.
        """
        return self._client.invoke("MachineHandle.query_power_state", {"system_id": self.system_id}, timeout)

    @checked
    def power_parameters(self, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """Gets the machine's power parameters, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.power_parameters", {"system_id": self.system_id}, timeout)

    @checked
    def lock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Locks a Deployed or Deploying machine to prevent release, deletion and power changes. Requires the owner or
        an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine has any other status.
        """
        return self._client.invoke("MachineHandle.lock", {"system_id": self.system_id, "comment": comment}, timeout)

    @checked
    def unlock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Unlocks the machine to allow release, deletion and power changes again. Requires the owner or an
        administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine belongs to another user.
        """
        return self._client.invoke("MachineHandle.unlock", {"system_id": self.system_id, "comment": comment}, timeout)

    @checked
    def mark_broken(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks the machine as Broken and releases it. Only the machine's owner can do this.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if you are not the owner, even if you are an admin.
        """
        return self._client.invoke("MachineHandle.mark_broken", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def mark_fixed(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks a Broken machine as fixed, which makes it Ready. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Broken nor Ready.
        """
        return self._client.invoke("MachineHandle.mark_fixed", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    def set_owner_data(self, data: Mapping[str, str], *, timeout: float | timedelta | None = None) -> Machine:
        """Sets workload annotations through the older API name. See `MachineHandle.set_workload_annotations`. Requires
        the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets workload annotations on a machine that has an owner. Other annotations are kept, and an empty value
        removes a key. MAAS clears all annotations when the machine returns to Ready. Requires the owner or an
        administrator. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine has no owner. `ServerError` if a key contains characters other than
                letters, digits, `.`, `-` and `_`.
        """
        return self._client.invoke("MachineHandle.set_workload_annotations", {
            "system_id": self.system_id,
            "annotations": annotations,
        }, timeout)

    def call(self, operation: str, /, *, timeout: float | timedelta | None = None, **fields: Any) -> Any:
        """Calls any MAAS operation on the machine by name. Use it for operations that have no dedicated method.

        For example, pass the operation `set_storage_layout` with the field `storage_layout` set to `lvm`. Returns
        the response as JSON or text.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
            fields: The operation's parameters, as keyword arguments.

        Raises:
            `BadRequestError` if MAAS does not have this operation.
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
        """Compares the machine with a configuration, without changing anything. Returns the differences, with the steps
        that `MachineHandle.apply` would run.

        Deployment wipes the start of every disk that MAAS knows, including disks that the description omits. Storage
        differences list those disks in `wiped_disks`. They also list, in `found_by_name`, the disks that are matched
        only by name, with a stable identifier to use instead.

        Args:
            hostname: The machine's hostname, without the domain.
            domain: The name of the DNS domain.
            description: A description of the machine.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            tags: Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created.
            remove_tags: Tags to remove from the machine.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials. A value of
                the form `{env: NAME}` or `env:NAME` is read from that environment variable.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            kernel_opts: Kernel command-line options. They are stored in a dedicated MAAS tag.
            tag_kernel_opts: Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not
                exist in the region yet.
            disks: The physical disks and their layout.
            raids: The software RAIDs to configure.
            volume_groups: The LVM volume groups to configure.
            bcaches: The bcache devices to configure.
            interfaces: The machine's physical network interfaces.
            bonds: The network bonds to configure.
            vlans: The tagged VLAN interfaces to configure.
            bridges: The network bridges to configure.
            remove: The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove,
                unless the description also defines them. A disk name removes everything on that disk. Names that no
                longer exist are ignored.
            only: Whether to remove everything that is not listed, in the sections that the description uses. With
                `tags`, all other tags are removed. With storage, everything else on all disks is removed. With
                interfaces, all other bonds, VLANs, bridges and IP addresses are removed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the description does not match the hardware, MAAS would reject it, or it would
                destroy something that it does not mention. `StateConflictError` if disks or interfaces differ but
                cannot be changed in the machine's current status.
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
        """Applies a configuration to the machine. Requires admin permissions.

        Runs the steps that `MachineHandle.plan` shows and returns them. The list is empty if the machine is up to
        date. Disks can be changed only while the machine is Ready. Filesystems and interfaces can also be changed
        while it is Allocated.

        The machine is read again before each step. If another process has changed it, the remaining steps are
        replanned.

        Args:
            hostname: The machine's hostname, without the domain.
            domain: The name of the DNS domain.
            description: A description of the machine.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            tags: Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created.
            remove_tags: Tags to remove from the machine.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials. A value of
                the form `{env: NAME}` or `env:NAME` is read from that environment variable.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            kernel_opts: Kernel command-line options. They are stored in a dedicated MAAS tag.
            tag_kernel_opts: Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not
                exist in the region yet.
            disks: The physical disks and their layout.
            raids: The software RAIDs to configure.
            volume_groups: The LVM volume groups to configure.
            bcaches: The bcache devices to configure.
            interfaces: The machine's physical network interfaces.
            bonds: The network bonds to configure.
            vlans: The tagged VLAN interfaces to configure.
            bridges: The network bridges to configure.
            remove: The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove,
                unless the description also defines them. A disk name removes everything on that disk. Names that no
                longer exist are ignored.
            only: Whether to remove everything that is not listed, in the sections that the description uses. With
                `tags`, all other tags are removed. With storage, everything else on all disks is removed. With
                interfaces, all other bonds, VLANs, bridges and IP addresses are removed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The errors of `MachineHandle.plan`, before anything is changed, or the error of a failed step. If a step
                fails, earlier changes are rolled back, except on disks, interfaces or settings that another process has
                since changed. In the error details, `done`, `put_back` and `different` show what was applied, what was
                rolled back and what still differs.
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
        """Exports the machine's configuration as a description that `MachineHandle.apply` accepts.

        The description uses names, tags and CIDRs instead of IDs. It is complete, so it sets `only`. Power
        parameters are omitted because they are secret. Remove `hostname` to apply it to other machines with the same
        hardware. A warning lists everything that the description omits.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return self._client.invoke("MachineHandle.describe", {"system_id": self.system_id}, timeout)

    @checked
    def diagnose(self, *, timeout: float | timedelta | None = None) -> Diagnosis:
        """Explains why the machine is in its current status. Collects the message from MAAS, the failed scripts with
        the end of their output, and the most recent events.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return self._client.invoke("MachineHandle.diagnose", {"system_id": self.system_id}, timeout)

    @checked
    def installation_log(self, *, timeout: float | timedelta | None = None) -> str:
        """Gets the log of the machine's most recent installation. The log is empty until the installer sends output.
        Secrets are redacted.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if MAAS has no installation log for the machine.
        """
        return self._client.invoke("MachineHandle.installation_log", {"system_id": self.system_id}, timeout)

    @checked
    def interfaces(self, *, timeout: float | timedelta | None = None) -> List[maas.Interface]:
        """Lists the machine's network interfaces. Use `Interfaces` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.interfaces", {"system_id": self.system_id}, timeout)

    @checked
    def block_devices(self, *, timeout: float | timedelta | None = None) -> List[maas.BlockDevice]:
        """Lists the machine's block devices, including their partitions. Use `BlockDevices` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.block_devices", {"system_id": self.system_id}, timeout)

    @checked
    def raids(self, *, timeout: float | timedelta | None = None) -> List[maas.Raid]:
        """Lists the machine's RAIDs. Use `Raids` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return self._client.invoke("MachineHandle.raids", {"system_id": self.system_id}, timeout)

    @checked
    def volume_groups(self, *, timeout: float | timedelta | None = None) -> List[maas.VolumeGroup]:
        """Lists the machine's LVM volume groups. Use `VolumeGroups` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the machine's commissioning, testing and installation results, newest first.

        Args:
            kind: Only results from this phase, such as commissioning or testing.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the machine's events, newest first. `limit` defaults to 100 and can be at most 1000.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Events.query`. Use that call to get older events.
        """
        return self._client.invoke("MachineHandle.events", {"system_id": self.system_id, "limit": limit}, timeout)

    @checked
    def add_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Adds an existing tag to the machine. Use `Tags.create` to create the tag first.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Tags.update_nodes`.
        """
        self._client.invoke("MachineHandle.add_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    def remove_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Removes a tag from the machine. Has no effect if the machine does not have the tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Tags.update_nodes`.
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
        """Power-cycles a Deployed machine. Powers it off, waits until it is off, and powers it on again.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if the machine is not Deployed, because MAAS would deploy it or
                leave it off. Also the errors of `MachineHandle.power_off`, `MachineHandle.wait_power` and
                `MachineHandle.power_on`.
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
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from MAAS, if the deployment failed or was aborted, or the machine is
                released. `TimeoutError`, with the last status, if the wait times out. `CancelledError` if the wait is
                cancelled. Also the errors of `MachineHandle.get`.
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
        """Waits until the machine is Ready, for example after commissioning.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`.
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
        """Waits until commissioning and hardware tests have finished. The machine is then Ready or back in its previous
        status. The default timeout is 2 days, because MAAS enforces a time limit on each script.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`. The message names the failed tests and includes their last
                lines of output. The wait also fails if the commissioning or the tests were aborted.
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
        """Waits until the machine has been released. Another user may have allocated it again by then. Returns `None`
        if MAAS then hides the machine, or has deleted it, as happens to a VM that MAAS composed for the allocation.
        While disks are being erased, the default timeout is 2 days.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`.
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
        """Waits until the machine has the given status.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`. The wait also fails on any other failure status, and on
                Broken or Missing.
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
        """Waits until the machine reaches the given power state. Each poll queries the BMC.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `TimeoutError`, with the last power state, if the wait times out. `CancelledError` if the wait is cancelled.
                `FailedStateError` if the power type is `manual`. Also the errors of `MachineHandle.query_power_state`.
        """
        return self._client.invoke("MachineHandle.wait_power", {
            "system_id": self.system_id,
            "state": state,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncMachineHandle(Handle):
    """Operates on one machine, identified by system ID or hostname.

    Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
    Creating the handle does not send a request.
    """

    __slots__ = ()

    _definition = "MachineHandle"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Gets the current state of the machine.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the machine does not exist. `ForbiddenError` if it belongs to another user.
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
        """Updates the machine's settings. Requires an administrator.

        Args:
            hostname: The machine's new hostname, without the domain.
            domain: The name or ID of the machine's DNS domain.
            description: A description of the machine. `None` clears it.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            architecture: The machine's CPU architecture, such as `amd64/generic`.
            min_hwe_kernel: The minimum kernel version that the machine may run. `None` clears it.
            swap_size: The swap size, in bytes, or 0 for no swap. Once set, MAAS cannot reset it to the default. `None`
                clears it.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            disable_ipv4: Whether IPv4 is disabled on the deployed machine.
            cpu_count: The number of CPU cores, for machines where commissioning cannot detect it.
            memory_mib: The amount of memory, in MiB, for machines where commissioning cannot detect it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a field is invalid. The error names the field. `InvalidInputError` if you clear a swap
                size, which MAAS cannot do.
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
        """Deletes the machine from MAAS. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked.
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
        """Starts commissioning and hardware tests; use `MachineHandle.wait_ready` or `wait` to wait for the result.

        Args:
            wait: Whether to wait until commissioning and its tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine's status does not allow commissioning or a script is unknown.
                `UnavailableError` if the BMC is unreachable. With `wait`, also the errors of
                `MachineHandle.wait_tested`.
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
        """Starts hardware tests on the machine. To wait for the result, set `wait` or call `MachineHandle.wait_tested`.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine's status does not allow testing, or a test is unknown or does not apply.
                With `wait`, also the errors of `MachineHandle.wait_tested`.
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
        """Overrides failed hardware tests so that the machine can be used. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no test has failed.
        """
        return await self._client.invoke("MachineHandle.override_failed_testing", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Boots the machine into rescue mode, an ephemeral environment that you can reach over SSH. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine's status does not allow rescue mode.
        """
        return await self._client.invoke("MachineHandle.rescue_mode", {"system_id": self.system_id}, timeout)

    @checked
    async def exit_rescue_mode(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Exits rescue mode and returns the machine to its previous status. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if another operation is in progress.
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
        """Applies a storage layout, replacing the machine's existing storage configuration. Requires an administrator.

        Args:
            boot_size: The size of the `/boot` partition, in bytes, or 0 for no separate partition.
            root_size: The size of the root partition, in bytes. Default: the remaining space.
            root_device: The ID of the disk for the root partition. Default: the boot disk.
            vg_name: The volume group name for the `lvm` layout. Default: `vgroot`.
            lv_name: The logical volume name for the `lvm` layout. Default: `lvroot`.
            lv_size: The logical volume size for the `lvm` layout, in bytes. Default: the remaining space.
            cache_device: The ID of the cache disk for the `bcache` layout. MAAS always uses the smallest disk tagged
                `ssd` that is not the boot disk, so the call fails for any other disk.
            cache_mode: The write policy for the `bcache` layout.
            cache_size: The cache size for the `bcache` layout, in bytes. Default: the whole disk.
            cache_no_part: Whether the `bcache` layout uses the whole cache disk instead of a partition.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated. `BadRequestError` if the layout does not
                fit its disks. `InvalidInputError` if MAAS would not use `cache_device`.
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
        """Mounts a special filesystem that has no backing device, such as `tmpfs`. Requires the owner or an
        administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the mount point is already in use.
        """
        return await self._client.invoke("MachineHandle.mount_special", {
            "system_id": self.system_id,
            "fstype": fstype,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount_special(self, mount_point: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Unmounts a special filesystem, such as `tmpfs`. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no special filesystem is mounted at this path.
        """
        return await self._client.invoke("MachineHandle.unmount_special", {
            "system_id": self.system_id,
            "mount_point": mount_point,
        }, timeout)

    @checked
    async def clear_default_gateways(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Clears the machine's default gateways so that MAAS chooses them automatically. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.clear_default_gateways", {"system_id": self.system_id}, timeout)

    @checked
    async def restore_default_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's network and storage configuration to the commissioning defaults. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_default_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def restore_networking_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's network configuration to the commissioning defaults. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_networking_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def restore_storage_configuration(self, *, timeout: float | timedelta | None = None) -> Machine:
        """Resets the machine's storage configuration to the commissioning defaults. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.restore_storage_configuration", {
            "system_id": self.system_id,
        }, timeout)

    @checked
    async def details(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Gets the `lshw` and LLDP output for the machine. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.details", {"system_id": self.system_id}, timeout)

    @checked
    async def curtin_config(self, *, timeout: float | timedelta | None = None) -> Secret[str]:
        """Gets the curtin installer configuration, as YAML. The result contains credentials.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the machine is not being deployed.
        """
        return await self._client.invoke("MachineHandle.curtin_config", {"system_id": self.system_id}, timeout)

    @checked
    async def token(self, *, timeout: float | timedelta | None = None) -> Secret[str] | None:
        """Gets the token that the machine uses to authenticate to MAAS. Returns `None` before deployment.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine belongs to another user.
        """
        return await self._client.invoke("MachineHandle.token", {"system_id": self.system_id}, timeout)

    @checked
    async def deploy(
        self,
        *,
        distro_series: str | None = None,
        osystem: str | None = None,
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
        """Starts deploying an operating system on the machine. A Ready machine is allocated to you first.

        Returns while the machine is still Deploying. To wait for the result, set `wait` or call
        `MachineHandle.wait_deployed`.

        Unless the deployment is ephemeral, it wipes the start of every disk that MAAS knows, including unpartitioned
        disks. `Machines.check_deployment` lists those disks, and `keep_disks` preserves the ones you name.

        Args:
            distro_series: The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an
                uploaded image.
            osystem: Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`,
                which must be set too.
            hwe_kernel: The kernel to deploy, such as `ga-22.04`.
            user_data: The cloud-init user data, as plain text or bytes.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            agent_name: A label of your choice for finding the machine later. Used only if the machine is not yet
                allocated.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to deploy the OS in memory without touching the disks.
            keep_disks: The names of disks whose data to preserve. They are removed from the machine's record in MAAS so
                that deployment does not wipe them. Commissioning or hardware sync adds them again. The machine must be
                Ready. Requires admin permissions.
            wait: Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your own timeout, call
                `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to install a rack controller on the machine. Current MAAS versions reject this
                option. Supported up to version 3.8.
            install_kvm: Whether to set up the machine as a KVM host. Requires admin permissions. Supported up to
                version 3.8.
            register_vmhost: Whether to set up the machine as an LXD VM host. Requires admin permissions. Supported in
                versions 3.0 to 3.8.
            enable_hw_sync: Whether the deployed machine periodically reports hardware changes to MAAS. Requires version
                3.2 or later.
            enable_kernel_crash_dump: Whether kernel crash dumps are enabled. Requires version 3.6 or later.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Ready nor Allocated. `BadRequestError` if the OS release is
                unknown. `UnavailableError` if the BMC is unreachable or no IP addresses are free; the machine keeps its
                status or becomes Allocated. With `keep_disks`, `InvalidInputError` if a disk cannot be kept and
                `ForbiddenError` if you are not an admin, both before anything changes. With `wait`, also the errors of
                `MachineHandle.wait_deployed`.
        """
        return await self._client.invoke("MachineHandle.deploy", {
            "system_id": self.system_id,
            "distro_series": distro_series,
            "osystem": osystem,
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
        """Releases the machine, which returns it to the Ready state. Has no effect on a Ready or Releasing machine. You
        must be the owner or an admin.

        Returns while the machine is still Releasing. To wait for the result, set `wait` or call
        `MachineHandle.wait_released`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked or belongs to another user. `StateConflictError` if its status
                does not allow a release. `InvalidInputError` for an erasure of a Ready or Releasing machine, which MAAS
                would skip. With `wait`, also the errors of `MachineHandle.wait_released`.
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
        """Aborts the current commissioning, deployment, testing or disk erasure. The returned machine still shows the
        old status. An aborted deployment leaves the machine Allocated. Requires the owner or an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no operation is in progress.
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
        """Powers on the machine. Powering on an Allocated machine deploys it. Requires the owner or an administrator.

        Args:
            user_data: The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is not allocated.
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
        """Powers off the machine. Returns `None` if MAAS cannot control its power because the power type is `manual`.
        Requires the owner or an administrator.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine is locked. `UnavailableError` if the BMC is unreachable. `InvalidInputError`
                for a soft stop of a running machine without IPMI, whose power MAAS would cut.
        """
        return await self._client.invoke("MachineHandle.power_off", {
            "system_id": self.system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def query_power_state(self, *, timeout: float | timedelta | None = None) -> PowerState:
        """Queries the BMC for the machine's power state.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the BMC is unreachable.
        """
        return await self._client.invoke("MachineHandle.query_power_state", {"system_id": self.system_id}, timeout)

    @checked
    async def power_parameters(self, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """Gets the machine's power parameters, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.power_parameters", {"system_id": self.system_id}, timeout)

    @checked
    async def lock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Locks a Deployed or Deploying machine to prevent release, deletion and power changes. Requires the owner or
        an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine has any other status.
        """
        return await self._client.invoke("MachineHandle.lock", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def unlock(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Unlocks the machine to allow release, deletion and power changes again. Requires the owner or an
        administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the machine belongs to another user.
        """
        return await self._client.invoke("MachineHandle.unlock", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def mark_broken(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks the machine as Broken and releases it. Only the machine's owner can do this.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if you are not the owner, even if you are an admin.
        """
        return await self._client.invoke("MachineHandle.mark_broken", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def mark_fixed(self, comment: str | None = None, *, timeout: float | timedelta | None = None) -> Machine:
        """Marks a Broken machine as fixed, which makes it Ready. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine is neither Broken nor Ready.
        """
        return await self._client.invoke("MachineHandle.mark_fixed", {
            "system_id": self.system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def set_owner_data(self, data: Mapping[str, str], *, timeout: float | timedelta | None = None) -> Machine:
        """Sets workload annotations through the older API name. See `MachineHandle.set_workload_annotations`. Requires
        the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets workload annotations on a machine that has an owner. Other annotations are kept, and an empty value
        removes a key. MAAS clears all annotations when the machine returns to Ready. Requires the owner or an
        administrator. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the machine has no owner. `ServerError` if a key contains characters other than
                letters, digits, `.`, `-` and `_`.
        """
        return await self._client.invoke("MachineHandle.set_workload_annotations", {
            "system_id": self.system_id,
            "annotations": annotations,
        }, timeout)

    async def call(self, operation: str, /, *, timeout: float | timedelta | None = None, **fields: Any) -> Any:
        """Calls any MAAS operation on the machine by name. Use it for operations that have no dedicated method.

        For example, pass the operation `set_storage_layout` with the field `storage_layout` set to `lvm`. Returns
        the response as JSON or text.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
            fields: The operation's parameters, as keyword arguments.

        Raises:
            `BadRequestError` if MAAS does not have this operation.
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
        """Compares the machine with a configuration, without changing anything. Returns the differences, with the steps
        that `MachineHandle.apply` would run.

        Deployment wipes the start of every disk that MAAS knows, including disks that the description omits. Storage
        differences list those disks in `wiped_disks`. They also list, in `found_by_name`, the disks that are matched
        only by name, with a stable identifier to use instead.

        Args:
            hostname: The machine's hostname, without the domain.
            domain: The name of the DNS domain.
            description: A description of the machine.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            tags: Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created.
            remove_tags: Tags to remove from the machine.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials. A value of
                the form `{env: NAME}` or `env:NAME` is read from that environment variable.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            kernel_opts: Kernel command-line options. They are stored in a dedicated MAAS tag.
            tag_kernel_opts: Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not
                exist in the region yet.
            disks: The physical disks and their layout.
            raids: The software RAIDs to configure.
            volume_groups: The LVM volume groups to configure.
            bcaches: The bcache devices to configure.
            interfaces: The machine's physical network interfaces.
            bonds: The network bonds to configure.
            vlans: The tagged VLAN interfaces to configure.
            bridges: The network bridges to configure.
            remove: The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove,
                unless the description also defines them. A disk name removes everything on that disk. Names that no
                longer exist are ignored.
            only: Whether to remove everything that is not listed, in the sections that the description uses. With
                `tags`, all other tags are removed. With storage, everything else on all disks is removed. With
                interfaces, all other bonds, VLANs, bridges and IP addresses are removed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the description does not match the hardware, MAAS would reject it, or it would
                destroy something that it does not mention. `StateConflictError` if disks or interfaces differ but
                cannot be changed in the machine's current status.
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
        """Applies a configuration to the machine. Requires admin permissions.

        Runs the steps that `MachineHandle.plan` shows and returns them. The list is empty if the machine is up to
        date. Disks can be changed only while the machine is Ready. Filesystems and interfaces can also be changed
        while it is Allocated.

        The machine is read again before each step. If another process has changed it, the remaining steps are
        replanned.

        Args:
            hostname: The machine's hostname, without the domain.
            domain: The name of the DNS domain.
            description: A description of the machine.
            zone: The name of the availability zone.
            pool: The name of the resource pool.
            tags: Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created.
            remove_tags: Tags to remove from the machine.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials. A value of
                the form `{env: NAME}` or `env:NAME` is read from that environment variable.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            kernel_opts: Kernel command-line options. They are stored in a dedicated MAAS tag.
            tag_kernel_opts: Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not
                exist in the region yet.
            disks: The physical disks and their layout.
            raids: The software RAIDs to configure.
            volume_groups: The LVM volume groups to configure.
            bcaches: The bcache devices to configure.
            interfaces: The machine's physical network interfaces.
            bonds: The network bonds to configure.
            vlans: The tagged VLAN interfaces to configure.
            bridges: The network bridges to configure.
            remove: The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove,
                unless the description also defines them. A disk name removes everything on that disk. Names that no
                longer exist are ignored.
            only: Whether to remove everything that is not listed, in the sections that the description uses. With
                `tags`, all other tags are removed. With storage, everything else on all disks is removed. With
                interfaces, all other bonds, VLANs, bridges and IP addresses are removed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The errors of `MachineHandle.plan`, before anything is changed, or the error of a failed step. If a step
                fails, earlier changes are rolled back, except on disks, interfaces or settings that another process has
                since changed. In the error details, `done`, `put_back` and `different` show what was applied, what was
                rolled back and what still differs.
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
        """Exports the machine's configuration as a description that `MachineHandle.apply` accepts.

        The description uses names, tags and CIDRs instead of IDs. It is complete, so it sets `only`. Power
        parameters are omitted because they are secret. Remove `hostname` to apply it to other machines with the same
        hardware. A warning lists everything that the description omits.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return await self._client.invoke("MachineHandle.describe", {"system_id": self.system_id}, timeout)

    @checked
    async def diagnose(self, *, timeout: float | timedelta | None = None) -> Diagnosis:
        """Explains why the machine is in its current status. Collects the message from MAAS, the failed scripts with
        the end of their output, and the most recent events.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return await self._client.invoke("MachineHandle.diagnose", {"system_id": self.system_id}, timeout)

    @checked
    async def installation_log(self, *, timeout: float | timedelta | None = None) -> str:
        """Gets the log of the machine's most recent installation. The log is empty until the installer sends output.
        Secrets are redacted.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if MAAS has no installation log for the machine.
        """
        return await self._client.invoke("MachineHandle.installation_log", {"system_id": self.system_id}, timeout)

    @checked
    async def interfaces(self, *, timeout: float | timedelta | None = None) -> List[maas.Interface]:
        """Lists the machine's network interfaces. Use `Interfaces` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.interfaces", {"system_id": self.system_id}, timeout)

    @checked
    async def block_devices(self, *, timeout: float | timedelta | None = None) -> List[maas.BlockDevice]:
        """Lists the machine's block devices, including their partitions. Use `BlockDevices` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.block_devices", {"system_id": self.system_id}, timeout)

    @checked
    async def raids(self, *, timeout: float | timedelta | None = None) -> List[maas.Raid]:
        """Lists the machine's RAIDs. Use `Raids` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such machine.
        """
        return await self._client.invoke("MachineHandle.raids", {"system_id": self.system_id}, timeout)

    @checked
    async def volume_groups(self, *, timeout: float | timedelta | None = None) -> List[maas.VolumeGroup]:
        """Lists the machine's LVM volume groups. Use `VolumeGroups` to change them.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the machine's commissioning, testing and installation results, newest first.

        Args:
            kind: Only results from this phase, such as commissioning or testing.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the machine's events, newest first. `limit` defaults to 100 and can be at most 1000.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Events.query`. Use that call to get older events.
        """
        return await self._client.invoke("MachineHandle.events", {"system_id": self.system_id, "limit": limit}, timeout)

    @checked
    async def add_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Adds an existing tag to the machine. Use `Tags.create` to create the tag first.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Tags.update_nodes`.
        """
        await self._client.invoke("MachineHandle.add_tag", {"system_id": self.system_id, "tag": tag}, timeout)

    @checked
    async def remove_tag(self, tag: str | maas.Tag, *, timeout: float | timedelta | None = None) -> None:
        """Removes a tag from the machine. Has no effect if the machine does not have the tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Tags.update_nodes`.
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
        """Power-cycles a Deployed machine. Powers it off, waits until it is off, and powers it on again.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError`, before any change, if the machine is not Deployed, because MAAS would deploy it or
                leave it off. Also the errors of `MachineHandle.power_off`, `MachineHandle.wait_power` and
                `MachineHandle.power_on`.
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
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from MAAS, if the deployment failed or was aborted, or the machine is
                released. `TimeoutError`, with the last status, if the wait times out. `CancelledError` if the wait is
                cancelled. Also the errors of `MachineHandle.get`.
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
        """Waits until the machine is Ready, for example after commissioning.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`.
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
        """Waits until commissioning and hardware tests have finished. The machine is then Ready or back in its previous
        status. The default timeout is 2 days, because MAAS enforces a time limit on each script.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`. The message names the failed tests and includes their last
                lines of output. The wait also fails if the commissioning or the tests were aborted.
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
        """Waits until the machine has been released. Another user may have allocated it again by then. Returns `None`
        if MAAS then hides the machine, or has deleted it, as happens to a VM that MAAS composed for the allocation.
        While disks are being erased, the default timeout is 2 days.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`.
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
        """Waits until the machine has the given status.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            The same errors as `MachineHandle.wait_deployed`. The wait also fails on any other failure status, and on
                Broken or Missing.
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
        """Waits until the machine reaches the given power state. Each poll queries the BMC.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `TimeoutError`, with the last power state, if the wait times out. `CancelledError` if the wait is cancelled.
                `FailedStateError` if the power type is `manual`. Also the errors of `MachineHandle.query_power_state`.
        """
        return await self._client.invoke("MachineHandle.wait_power", {
            "system_id": self.system_id,
            "state": state,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class Machines(_borrow.Machines):
    """Lists, allocates, enlists and deploys machines.

    These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
    """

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
        """Previews the changes that `Machines.apply_each` would make. Does not change anything.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Machines.list`. An error for a single machine is reported in that machine's result.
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
        hostname: str | Sequence[str] = UNSET,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = UNSET,
        mac_address: str | Sequence[str] = UNSET,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = UNSET,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = UNSET,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = UNSET,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = UNSET,
        tags: str | Sequence[str] = UNSET,
        not_tags: str | Sequence[str] = UNSET,
        status: NodeStatusName | Sequence[NodeStatusName] = UNSET,
        owner: str | Sequence[str] = UNSET,
        power_state: PowerState | Sequence[PowerState] = UNSET,
        architecture: str | Sequence[str] = UNSET,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = UNSET,
        agent_name: str | Sequence[str] = UNSET,
        not_hostname: str | Sequence[str] = UNSET,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = UNSET,
        not_status: NodeStatusName | Sequence[NodeStatusName] = UNSET,
        not_owner: str | Sequence[str] = UNSET,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = UNSET,
        not_architecture: str | Sequence[str] = UNSET,
        min_cpu: int = UNSET,
        min_memory_mib: int = UNSET,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = UNSET,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = UNSET,
        storage: str = UNSET,
        interfaces: str = UNSET,
        subnets: str | Sequence[str] = UNSET,
        not_subnets: str | Sequence[str] = UNSET,
        vlans: str | Sequence[str] = UNSET,
        not_vlans: str | Sequence[str] = UNSET,
        fabrics: str | Sequence[str] = UNSET,
        not_fabrics: str | Sequence[str] = UNSET,
        min_link_speed: int = UNSET,
        devices: str | Sequence[str] = UNSET,
        pod: str = UNSET,
        not_pod: str = UNSET,
        pod_type: str = UNSET,
        not_pod_type: str = UNSET,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Applied]:
        """Applies a description to each machine that matches the filter. Each machine succeeds or fails independently.

        The filter is required. To select every machine, pass `ANY` for a condition, or an empty `not_tags`.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the filter is empty, or the errors of `Machines.list`. An error for a single machine
                is reported in that machine's result.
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
        """Lists the machines that match the filter. The response is parsed as it streams in.

        MAAS does not paginate this list, and each machine adds about 25 ms and 30 kB. Use the filter instead of
        filtering the result.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a zone, resource pool or tag does not exist. A machine that cannot be parsed is
                reported in `List.unreadable`.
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
        """Gets a machine by system ID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return self._client.invoke("Machines.get", {"system_id": system_id}, timeout)

    @checked
    def find(self, hostname: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Finds a machine by hostname, FQDN or system ID. The match is case-sensitive. A hostname takes one request,
        unless it looks like a system ID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you cannot see a machine with this name.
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
        """Allocates a Ready machine that satisfies the constraints. MAAS picks the lowest-cost match, and you become
        its owner.

        Machines that are in maintenance mode (the tag `maintenance`) or reserved for a machine pool (a tag that
        starts with `palette-maas_`) are skipped, unless you select them with `system_id`, `hostname` or `tags`. A VM
        that MAAS composes for the request is deleted again if it misses a constraint, and a dry run composes none.

        The request is not retried if the response is lost. Set `agent_name` so that you can find the machine in that
        case.

        Args:
            hostname: The hostname of the machine to allocate, with or without the domain.
            system_id: Only machines with one of these system IDs. If omitted, MAAS 3.7 and older may compose a VM when
                no machine matches.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            min_cpu_speed_mhz: Minimum CPU speed that a machine must have, in MHz. Requires version 3.3 or later.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            disk_constraints: Only machines with disks that satisfy these constraints. The first constraint is for the
                boot disk.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz;nic1:fabric=lab`. An alternative
                to `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            fabric_classes: Only machines connected to a fabric of one of these classes.
            not_fabric_classes: Excludes machines connected to a fabric of any of these classes.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            agent_name: A label of your choice to record on the allocation. Use it with `agent_name` to find the machine
                later, even if the allocation response is lost.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            dry_run: Whether to return the matching machine without allocating it.
            verbose: Whether to report the matching devices of all machines, not only those of the allocated machine.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NoMatchingMachineError` if no machine matches. `BadRequestError` if a constraint refers to something that
                does not exist. `OutcomeUnknownError` if the response was lost.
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
        """Releases several machines together. Returns the system IDs of the released machines. With `wait`, returns
        after the release has finished.

        The bulk release of MAAS cannot erase disks, run scripts or force a release. With those options, the client
        checks all machines and then releases them one at a time. If a release fails, the error names the machines
        already released.

        Be careful when you select machines by `owner`. Cluster nodes belong to the user whose API key the cluster
        uses, and releasing them destroys the cluster. Select by the `agent_name` that you set at allocation or
        deployment, or release only machines that your code allocated.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a machine is unknown, or `StateConflictError` if a machine's status does not allow a
                release. In both cases, no machine is released. With `wait`, also the errors of
                `MachineHandle.wait_released`.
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
        """Adds a machine to MAAS. If you are an admin, MAAS commissions it immediately unless `commission` is false.
        With the `ipmi` power type, MAC addresses are optional because commissioning discovers them.

        Args:
            hostname: The hostname, with or without the domain. Default: a name generated by MAAS.
            domain: The name of the DNS domain.
            description: A description of the machine.
            subarchitecture: The subarchitecture, if `architecture` does not include one. Default: `generic`.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            power_type: The power driver, such as `ipmi`, `redfish` or `manual`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            commission: Whether to commission the machine immediately. Default: true for admins.
            deployed: Whether to register a machine that is already running an OS as Deployed. Requires version 3.1 or
                later.
            is_dpu: Whether the machine is a data processing unit (DPU). Requires version 3.7 or later.
            enable_ssh: Whether to allow SSH access after commissioning.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another node has the hostname or one of the MAC addresses. `BadRequestError` if
                there is no image for the architecture or the power parameters are invalid. `InvalidInputError` if an
                option requires an admin and you are not one.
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
        """Enlists all machines in a chassis or hypervisor. The machines appear in MAAS after the call returns. Requires
        an administrator.

        Args:
            username: The username for logging in to the chassis.
            password: The password for logging in to the chassis.
            accept_all: Whether to commission the enlisted machines immediately.
            rack_controller: The system ID or hostname of the rack controller that can reach the chassis.
            domain: The name of the DNS domain for the enlisted machines.
            prefix_filter: Enlists only machines whose names start with this prefix.
            power_control: The power control method for a SeaMicro chassis: `ipmi`, `restapi` or `restapi2`.
            token_name: The name of a Proxmox token.
            token_secret: The secret of the Proxmox API token.
            verify_ssl: Whether to verify the TLS certificate of Proxmox.
            port: The port to connect to. VMware and Microsoft OCS only.
            protocol: The protocol to use: `http` or `https`. VMware only.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the chassis type is unknown; the error lists the valid types. `UnavailableError` if no
                rack controller is connected.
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
        """Accepts enlisted machines in the New state, which starts commissioning. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a machine is unknown.
        """
        return self._client.invoke("Machines.accept", {"system_ids": system_ids}, timeout)

    @checked
    def accept_all(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Accepts all machines in the New state, which starts commissioning. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Copies the storage or network configuration of one machine to others. The destinations must be Ready or
        Failed testing. Requires an administrator.

        Args:
            interfaces: Whether to copy the source machine's network configuration.
            storage: Whether to copy the source machine's storage configuration.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the configuration does not fit a destination. The error names each such machine.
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
        """Moves machines to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Machines.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)

    @checked
    def list_allocated(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Lists the machines that are in the Allocated state and owned by you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Machines.list_allocated", {}, timeout)

    @checked
    def power_parameters(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of several machines, including passwords. The result is keyed by system ID.
        Requires an administrator.

        `system_ids` limits the result to these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Machines.power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a machine with this MAC address is registered. Accepts any common MAC address format.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Machines.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether the machine with this MAC address is being commissioned or deployed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployments:
        """Deploys `count` machines in parallel and waits for all of them.

        Each machine is checked first, as in `Machines.check_deployment`. If a machine fails or another process
        allocates it, the next candidate replaces it. Machines that another process has taken over are never
        modified. `timeout` applies to each deployment separately.

        Machines that are reserved for a machine pool (by a tag that starts with `palette-maas_`) are skipped, unless
        `machines` selects the machine or that tag.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            Fails if fewer than `count` machines are deployed: with `NoMatchingMachineError` if no more machines are
                available, `FailedStateError` if too many failed, or `TimeoutError` if they took too long. The error
                details list the `machines` that remain Deployed, the number `missing`, the machines that `failed` (each
                with a diagnosis) and those that were `skipped`. `allocated` lists every machine that the call still
                holds, including those that are deploying.
        """
        return self._client.invoke("Machines.deploy", {
            "count": count,
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployment:
        """Deploys one matching machine and waits for it. If the deployment fails, records the reason and tries the next
        machine.

        Use `Machines.deploy` to deploy several machines.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `NoMatchingMachineError` if no machine is available. `FailedStateError` if every attempt failed, or
                `TimeoutError` if the attempts took too long. The error details contain a diagnosis of each attempt,
                whose `allocated` says whether the call still holds that machine.
        """
        return self._client.invoke("Machines.deploy_any", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[DeployCheck]:
        """Checks whether the candidate machines can be deployed, without changing anything.

        The candidates are the machines that `Machines.deploy_any` would choose from. The check covers status,
        storage layout, a linked interface, free IP addresses, image and kernel, power control, test results and your
        permissions. Each result also lists the disks that the deployment would wipe.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Machines.list`. A machine that cannot be parsed gets a result that reports this.
        """
        return self._client.invoke("Machines.check_deployment", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        """Ensures that a machine exists in MAAS and has been commissioned and tested. Adds the machine if MAAS does not
        know it. Requires admin permissions.

        The call is idempotent. It is safe to repeat after a lost response and to run from several processes at once.

        For an existing machine, the hostname, domain, power type and power parameters are updated if they differ.
        `unchanged` in the result is true if nothing had to change. A machine that is in use is never commissioned
        and is returned in its current state.

        Args:
            architecture: The machine's CPU architecture, such as `amd64`.
            mac_addresses: The MAC addresses of the machine's NICs. Optional with the `ipmi` power type, because
                commissioning discovers them.
            serial: The system serial number reported by the firmware.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            hostname: The hostname, with or without the domain. Default: a name generated by MAAS or, if there are no
                MAC addresses, a name derived from the BMC address, such as `bmc-10-0-0-9`.
            domain: The name of the DNS domain.
            description: A description of the machine.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run. Use `none` to skip testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `InvalidInputError` if the match is ambiguous: several machines have the MAC addresses, BMC or serial
                number, the BMC's machine is uncertain, or the BMC belongs to a machine with other MAC addresses. The
                error names the machines, and nothing is changed. `ForbiddenError`, before any change, if a change is
                needed and you are not an admin. `FailedStateError`, with a diagnosis, if commissioning or a test fails.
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
        """Commissions several machines independently.

        Args:
            wait: Whether to wait until commissioning and its tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Runs hardware tests on several machines. A failure on one machine does not affect the others.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        osystem: str | None = None,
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
        """Starts deploying several machines independently.

        Args:
            distro_series: The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an
                uploaded image.
            osystem: Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`,
                which must be set too.
            hwe_kernel: The kernel to deploy, such as `ga-22.04`.
            user_data: The cloud-init user data, as plain text or bytes.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            agent_name: A label of your choice for finding the machine later. Used only if the machine is not yet
                allocated.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to deploy the OS in memory without touching the disks.
            keep_disks: The names of disks whose data to preserve. They are removed from the machine's record in MAAS so
                that deployment does not wipe them. Commissioning or hardware sync adds them again. The machine must be
                Ready. Requires admin permissions.
            wait: Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your own timeout, call
                `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to install a rack controller on the machine. Current MAAS versions reject this
                option. Supported up to version 3.8.
            install_kvm: Whether to set up the machine as a KVM host. Requires admin permissions. Supported up to
                version 3.8.
            register_vmhost: Whether to set up the machine as an LXD VM host. Requires admin permissions. Supported in
                versions 3.0 to 3.8.
            enable_hw_sync: Whether the deployed machine periodically reports hardware changes to MAAS. Requires version
                3.2 or later.
            enable_kernel_crash_dump: Whether kernel crash dumps are enabled. Requires version 3.6 or later.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
        """
        return self._client.invoke("Machines.deploy_each", {
            "system_ids": system_ids,
            "distro_series": distro_series,
            "osystem": osystem,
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
        """Releases several machines independently. For an all-or-nothing release, and a warning about cluster nodes,
        see `Machines.release_many`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Deletes several machines independently. A machine that no longer exists counts as a success.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Watches the machines that match the filter. Yields the current machines first, and then every change,
        indefinitely.

        Status changes appear after about 5 seconds, and other changes within 2 minutes. The load on MAAS is low
        regardless of the number of machines. The watch survives a restart of the region controller.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            Yields an error from `Machines.list` in place of an item, which ends the watch. If MAAS is unreachable, the
                watch retries for 15 minutes first.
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


class AsyncMachines(_borrow.AsyncMachines):
    """Lists, allocates, enlists and deploys machines.

    These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
    """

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
        """Previews the changes that `Machines.apply_each` would make. Does not change anything.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Machines.list`. An error for a single machine is reported in that machine's result.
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
        hostname: str | Sequence[str] = UNSET,
        system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = UNSET,
        mac_address: str | Sequence[str] = UNSET,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = UNSET,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = UNSET,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = UNSET,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = UNSET,
        tags: str | Sequence[str] = UNSET,
        not_tags: str | Sequence[str] = UNSET,
        status: NodeStatusName | Sequence[NodeStatusName] = UNSET,
        owner: str | Sequence[str] = UNSET,
        power_state: PowerState | Sequence[PowerState] = UNSET,
        architecture: str | Sequence[str] = UNSET,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = UNSET,
        agent_name: str | Sequence[str] = UNSET,
        not_hostname: str | Sequence[str] = UNSET,
        not_system_id: str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | DeployCheck | maas.Device | Machine | MachineChange | Outcome | maas.Planned] = UNSET,
        not_status: NodeStatusName | Sequence[NodeStatusName] = UNSET,
        not_owner: str | Sequence[str] = UNSET,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = UNSET,
        not_architecture: str | Sequence[str] = UNSET,
        min_cpu: int = UNSET,
        min_memory_mib: int = UNSET,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = UNSET,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = UNSET,
        storage: str = UNSET,
        interfaces: str = UNSET,
        subnets: str | Sequence[str] = UNSET,
        not_subnets: str | Sequence[str] = UNSET,
        vlans: str | Sequence[str] = UNSET,
        not_vlans: str | Sequence[str] = UNSET,
        fabrics: str | Sequence[str] = UNSET,
        not_fabrics: str | Sequence[str] = UNSET,
        min_link_speed: int = UNSET,
        devices: str | Sequence[str] = UNSET,
        pod: str = UNSET,
        not_pod: str = UNSET,
        pod_type: str = UNSET,
        not_pod_type: str = UNSET,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[maas.Applied]:
        """Applies a description to each machine that matches the filter. Each machine succeeds or fails independently.

        The filter is required. To select every machine, pass `ANY` for a condition, or an empty `not_tags`.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the filter is empty, or the errors of `Machines.list`. An error for a single machine
                is reported in that machine's result.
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
        """Lists the machines that match the filter. The response is parsed as it streams in.

        MAAS does not paginate this list, and each machine adds about 25 ms and 30 kB. Use the filter instead of
        filtering the result.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a zone, resource pool or tag does not exist. A machine that cannot be parsed is
                reported in `List.unreadable`.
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
        """Gets a machine by system ID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `MachineHandle.get`.
        """
        return await self._client.invoke("Machines.get", {"system_id": system_id}, timeout)

    @checked
    async def find(self, hostname: str, *, timeout: float | timedelta | None = None) -> Machine:
        """Finds a machine by hostname, FQDN or system ID. The match is case-sensitive. A hostname takes one request,
        unless it looks like a system ID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if you cannot see a machine with this name.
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
        """Allocates a Ready machine that satisfies the constraints. MAAS picks the lowest-cost match, and you become
        its owner.

        Machines that are in maintenance mode (the tag `maintenance`) or reserved for a machine pool (a tag that
        starts with `palette-maas_`) are skipped, unless you select them with `system_id`, `hostname` or `tags`. A VM
        that MAAS composes for the request is deleted again if it misses a constraint, and a dry run composes none.

        The request is not retried if the response is lost. Set `agent_name` so that you can find the machine in that
        case.

        Args:
            hostname: The hostname of the machine to allocate, with or without the domain.
            system_id: Only machines with one of these system IDs. If omitted, MAAS 3.7 and older may compose a VM when
                no machine matches.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            min_cpu_speed_mhz: Minimum CPU speed that a machine must have, in MHz. Requires version 3.3 or later.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            disk_constraints: Only machines with disks that satisfy these constraints. The first constraint is for the
                boot disk.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz;nic1:fabric=lab`. An alternative
                to `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            fabric_classes: Only machines connected to a fabric of one of these classes.
            not_fabric_classes: Excludes machines connected to a fabric of any of these classes.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            agent_name: A label of your choice to record on the allocation. Use it with `agent_name` to find the machine
                later, even if the allocation response is lost.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            dry_run: Whether to return the matching machine without allocating it.
            verbose: Whether to report the matching devices of all machines, not only those of the allocated machine.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NoMatchingMachineError` if no machine matches. `BadRequestError` if a constraint refers to something that
                does not exist. `OutcomeUnknownError` if the response was lost.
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
        """Releases several machines together. Returns the system IDs of the released machines. With `wait`, returns
        after the release has finished.

        The bulk release of MAAS cannot erase disks, run scripts or force a release. With those options, the client
        checks all machines and then releases them one at a time. If a release fails, the error names the machines
        already released.

        Be careful when you select machines by `owner`. Cluster nodes belong to the user whose API key the cluster
        uses, and releasing them destroys the cluster. Select by the `agent_name` that you set at allocation or
        deployment, or release only machines that your code allocated.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a machine is unknown, or `StateConflictError` if a machine's status does not allow a
                release. In both cases, no machine is released. With `wait`, also the errors of
                `MachineHandle.wait_released`.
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
        """Adds a machine to MAAS. If you are an admin, MAAS commissions it immediately unless `commission` is false.
        With the `ipmi` power type, MAC addresses are optional because commissioning discovers them.

        Args:
            hostname: The hostname, with or without the domain. Default: a name generated by MAAS.
            domain: The name of the DNS domain.
            description: A description of the machine.
            subarchitecture: The subarchitecture, if `architecture` does not include one. Default: `generic`.
            min_hwe_kernel: The minimum kernel version that the machine may run.
            power_type: The power driver, such as `ipmi`, `redfish` or `manual`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            commission: Whether to commission the machine immediately. Default: true for admins.
            deployed: Whether to register a machine that is already running an OS as Deployed. Requires version 3.1 or
                later.
            is_dpu: Whether the machine is a data processing unit (DPU). Requires version 3.7 or later.
            enable_ssh: Whether to allow SSH access after commissioning.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another node has the hostname or one of the MAC addresses. `BadRequestError` if
                there is no image for the architecture or the power parameters are invalid. `InvalidInputError` if an
                option requires an admin and you are not one.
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
        """Enlists all machines in a chassis or hypervisor. The machines appear in MAAS after the call returns. Requires
        an administrator.

        Args:
            username: The username for logging in to the chassis.
            password: The password for logging in to the chassis.
            accept_all: Whether to commission the enlisted machines immediately.
            rack_controller: The system ID or hostname of the rack controller that can reach the chassis.
            domain: The name of the DNS domain for the enlisted machines.
            prefix_filter: Enlists only machines whose names start with this prefix.
            power_control: The power control method for a SeaMicro chassis: `ipmi`, `restapi` or `restapi2`.
            token_name: The name of a Proxmox token.
            token_secret: The secret of the Proxmox API token.
            verify_ssl: Whether to verify the TLS certificate of Proxmox.
            port: The port to connect to. VMware and Microsoft OCS only.
            protocol: The protocol to use: `http` or `https`. VMware only.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the chassis type is unknown; the error lists the valid types. `UnavailableError` if no
                rack controller is connected.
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
        """Accepts enlisted machines in the New state, which starts commissioning. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a machine is unknown.
        """
        return await self._client.invoke("Machines.accept", {"system_ids": system_ids}, timeout)

    @checked
    async def accept_all(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Accepts all machines in the New state, which starts commissioning. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Copies the storage or network configuration of one machine to others. The destinations must be Ready or
        Failed testing. Requires an administrator.

        Args:
            interfaces: Whether to copy the source machine's network configuration.
            storage: Whether to copy the source machine's storage configuration.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the configuration does not fit a destination. The error names each such machine.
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
        """Moves machines to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Machines.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)

    @checked
    async def list_allocated(self, *, timeout: float | timedelta | None = None) -> List[Machine]:
        """Lists the machines that are in the Allocated state and owned by you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Machines.list_allocated", {}, timeout)

    @checked
    async def power_parameters(
        self,
        system_ids: str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned | Sequence[str | maas.Applied | DeployCheck | Machine | MachineChange | Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of several machines, including passwords. The result is keyed by system ID.
        Requires an administrator.

        `system_ids` limits the result to these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Machines.power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a machine with this MAC address is registered. Accepts any common MAC address format.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Machines.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether the machine with this MAC address is being commissioned or deployed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployments:
        """Deploys `count` machines in parallel and waits for all of them.

        Each machine is checked first, as in `Machines.check_deployment`. If a machine fails or another process
        allocates it, the next candidate replaces it. Machines that another process has taken over are never
        modified. `timeout` applies to each deployment separately.

        Machines that are reserved for a machine pool (by a tag that starts with `palette-maas_`) are skipped, unless
        `machines` selects the machine or that tag.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            Fails if fewer than `count` machines are deployed: with `NoMatchingMachineError` if no more machines are
                available, `FailedStateError` if too many failed, or `TimeoutError` if they took too long. The error
                details list the `machines` that remain Deployed, the number `missing`, the machines that `failed` (each
                with a diagnosis) and those that were `skipped`. `allocated` lists every machine that the call still
                holds, including those that are deploying.
        """
        return await self._client.invoke("Machines.deploy", {
            "count": count,
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> Deployment:
        """Deploys one matching machine and waits for it. If the deployment fails, records the reason and tries the next
        machine.

        Use `Machines.deploy` to deploy several machines.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `NoMatchingMachineError` if no machine is available. `FailedStateError` if every attempt failed, or
                `TimeoutError` if the attempts took too long. The error details contain a diagnosis of each attempt,
                whose `allocated` says whether the call still holds that machine.
        """
        return await self._client.invoke("Machines.deploy_any", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        concurrency: int | None = None,
        free_timeout: float | timedelta | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[DeployCheck]:
        """Checks whether the candidate machines can be deployed, without changing anything.

        The candidates are the machines that `Machines.deploy_any` would choose from. The check covers status,
        storage layout, a linked interface, free IP addresses, image and kernel, power control, test results and your
        permissions. Each result also lists the disks that the deployment would wipe.

        Args:
            machines: A filter for the candidate machines. Ready machines that match are tried, smallest first.
            deployment: The deployment options for each machine. If you set `agent_name`, you can list the machines by
                that name. The `palette-maas.operation` workload annotation distinguishes them from machines that other
                calls deployed under the same name.
            attempts: Maximum number of machines to try. Default: the requested count plus two.
            after_failure: What to do with a machine whose deployment fails.
            concurrency: Maximum number of concurrent deployments. Default: the requested count.
            free_timeout: Maximum time to wait for matching machines to become Ready, in seconds. 0 means do not wait.
                Default: the call's `timeout` if set, otherwise 0.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Machines.list`. A machine that cannot be parsed gets a result that reports this.
        """
        return await self._client.invoke("Machines.check_deployment", {
            "machines": machines,
            "deployment": deployment,
            "attempts": attempts,
            "after_failure": after_failure,
            "concurrency": concurrency,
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
        """Ensures that a machine exists in MAAS and has been commissioned and tested. Adds the machine if MAAS does not
        know it. Requires admin permissions.

        The call is idempotent. It is safe to repeat after a lost response and to run from several processes at once.

        For an existing machine, the hostname, domain, power type and power parameters are updated if they differ.
        `unchanged` in the result is true if nothing had to change. A machine that is in use is never commissioned
        and is returned in its current state.

        Args:
            architecture: The machine's CPU architecture, such as `amd64`.
            mac_addresses: The MAC addresses of the machine's NICs. Optional with the `ipmi` power type, because
                commissioning discovers them.
            serial: The system serial number reported by the firmware.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            hostname: The hostname, with or without the domain. Default: a name generated by MAAS or, if there are no
                MAC addresses, a name derived from the BMC address, such as `bmc-10-0-0-9`.
            domain: The name of the DNS domain.
            description: A description of the machine.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run. Use `none` to skip testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `InvalidInputError` if the match is ambiguous: several machines have the MAC addresses, BMC or serial
                number, the BMC's machine is uncertain, or the BMC belongs to a machine with other MAC addresses. The
                error names the machines, and nothing is changed. `ForbiddenError`, before any change, if a change is
                needed and you are not an admin. `FailedStateError`, with a diagnosis, if commissioning or a test fails.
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
        """Commissions several machines independently.

        Args:
            wait: Whether to wait until commissioning and its tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            skip_bmc_config: Whether commissioning skips BMC configuration.
            skip_networking: Whether commissioning keeps the existing network configuration.
            skip_storage: Whether commissioning keeps the existing storage configuration.
            commissioning_scripts: The names or tags of additional commissioning scripts to run.
            testing_scripts: The names or tags of the hardware tests to run after commissioning. Use `none` to skip
                testing. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Runs hardware tests on several machines. A failure on one machine does not affect the others.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        osystem: str | None = None,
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
        """Starts deploying several machines independently.

        Args:
            distro_series: The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an
                uploaded image.
            osystem: Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`,
                which must be set too.
            hwe_kernel: The kernel to deploy, such as `ga-22.04`.
            user_data: The cloud-init user data, as plain text or bytes.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            agent_name: A label of your choice for finding the machine later. Used only if the machine is not yet
                allocated.
            comment: A comment for the event log.
            bridge_all: Whether to create a bridge on each configured interface.
            bridge_type: The bridge type: `standard` or `ovs`.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridges.
            bridge_fd: The bridges' forward delay, in seconds.
            ephemeral: Whether to deploy the OS in memory without touching the disks.
            keep_disks: The names of disks whose data to preserve. They are removed from the machine's record in MAAS so
                that deployment does not wipe them. Commissioning or hardware sync adds them again. The machine must be
                Ready. Requires admin permissions.
            wait: Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your own timeout, call
                `MachineHandle.wait_deployed` instead.
            install_rackd: Whether to install a rack controller on the machine. Current MAAS versions reject this
                option. Supported up to version 3.8.
            install_kvm: Whether to set up the machine as a KVM host. Requires admin permissions. Supported up to
                version 3.8.
            register_vmhost: Whether to set up the machine as an LXD VM host. Requires admin permissions. Supported in
                versions 3.0 to 3.8.
            enable_hw_sync: Whether the deployed machine periodically reports hardware changes to MAAS. Requires version
                3.2 or later.
            enable_kernel_crash_dump: Whether kernel crash dumps are enabled. Requires version 3.6 or later.
            vcenter_registration: Whether an ESXi host is registered with vCenter.
            license_key: The licence key of a Windows image.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
        """
        return await self._client.invoke("Machines.deploy_each", {
            "system_ids": system_ids,
            "distro_series": distro_series,
            "osystem": osystem,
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
        """Releases several machines independently. For an all-or-nothing release, and a warning about cluster nodes,
        see `Machines.release_many`.

        Args:
            comment: A comment for the event log.
            erase: Whether to erase the disks before the machine is Ready again.
            secure_erase: Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS
                erases disks on every release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase`
                settings apply instead.
            quick_erase: Whether to erase only the start and end of each disk. Implies `erase`.
            force: Whether to release the machine even if it is a VM host, together with its VMs.
            scripts: The release scripts to run before the machine becomes Ready. Requires version 3.5 or later.
            wait: Whether to wait until the release has finished. To set a timeout or get progress updates, call
                `MachineHandle.wait_released` instead.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Deletes several machines independently. A machine that no longer exists counts as a success.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            None. Failures are reported in each machine's outcome.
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
        """Watches the machines that match the filter. Yields the current machines first, and then every change,
        indefinitely.

        Status changes appear after about 5 seconds, and other changes within 2 minutes. The load on MAAS is low
        regardless of the number of machines. The watch survives a restart of the region controller.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            Yields an error from `Machines.list` in place of an item, which ends the watch. If MAAS is unreachable, the
                watch retries for 15 minutes first.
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
