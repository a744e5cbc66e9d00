# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class KubeBenchFinding(Model):
    """The result of one kube-bench check. Mirrors `v1KubeBenchLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the kube-bench check."""
        return self._get("description")

    @property
    def expected(self) -> str:
        """The result that the check expects."""
        return self._get("expected")

    @property
    def remediation(self) -> str:
        """Instructions for fixing a failed check."""
        return self._get("remediation")

    @property
    def state(self) -> str:
        """The result of the check: `PASS`, `FAIL`, `WARN` or `INFO`."""
        return self._get("state")

    @property
    def test_id(self) -> str:
        """The ID of the kube-bench check."""
        return self._get("test_id")

    @property
    def value(self) -> str:
        """The actual value that the check found."""
        return self._get("value")


class KubeBenchNode(Model):
    """The kube-bench results for one node. Mirrors `v1KubeBenchReport`."""

    __slots__ = ()

    @property
    def failed(self) -> int:
        """The number of checks that failed."""
        return self._get("failed")

    @property
    def info(self) -> int:
        """The number of kube-bench checks whose result is informational."""
        return self._get("info")

    @property
    def findings(self) -> list[KubeBenchFinding]:
        """The result of each kube-bench check on the node."""
        return self._get("findings")

    @property
    def name(self) -> str:
        """The name of the scanned node."""
        return self._get("name")

    @property
    def passed(self) -> int:
        """The number of checks that passed."""
        return self._get("passed")

    @property
    def time(self) -> datetime | None:
        """When the scan results were recorded."""
        return self._get("time")

    @property
    def kind(self) -> str:
        """The type of the kube-bench report."""
        return self._get("kind")

    @property
    def warned(self) -> int:
        """The number of checks that produced a warning."""
        return self._get("warned")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class KubeBenchReport(Model):
    """A kube-bench report on CIS configuration security. Mirrors `v1ClusterScanLogKubeBench`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The report's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """The cluster and scan type of the report."""
        return self._get("spec")

    @property
    def status(self) -> KubeBenchStatus:
        """The state and findings of the scan."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class KubeBenchStatus(Model):
    """The state and findings of a kube-bench scan. Mirrors `v1ClusterKubeBenchLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A human-readable message about the kube-bench scan's status."""
        return self._get("message")

    @property
    def nodes(self) -> dict[str, KubeBenchNode]:
        """The kube-bench results for each node."""
        return self._get("nodes")

    @property
    def request_uid(self) -> str:
        """The UID of the scan request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """The start and end time of the scan."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """The state of the scan, as a free-form string from Palette."""
        return self._get("state")


class KubeHunterCounts(Model):
    """The number of vulnerabilities, by severity. Mirrors `v1KubeHunterVulnerabilities`."""

    __slots__ = ()

    @property
    def high(self) -> int:
        """The number of high-severity vulnerabilities."""
        return self._get("high")

    @property
    def low(self) -> int:
        """The number of low-severity vulnerabilities."""
        return self._get("low")

    @property
    def medium(self) -> int:
        """The number of medium-severity vulnerabilities."""
        return self._get("medium")


class KubeHunterFinding(Model):
    """A vulnerability that kube-hunter found. Mirrors `v1KubeHunterLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the vulnerability."""
        return self._get("description")

    @property
    def evidence(self) -> str:
        """The evidence for the vulnerability."""
        return self._get("evidence")

    @property
    def reference(self) -> str:
        """A link to more information about the vulnerability."""
        return self._get("reference")

    @property
    def severity(self) -> str:
        """The severity, as a free-form string."""
        return self._get("severity")

    @property
    def test_id(self) -> str:
        """The ID of the kube-hunter test that found the vulnerability."""
        return self._get("test_id")

    @property
    def vulnerability(self) -> str:
        """The name of the vulnerability."""
        return self._get("vulnerability")


class KubeHunterNode(Model):
    """The kube-hunter results for one scanned location. Mirrors `v1KubeHunterReport`."""

    __slots__ = ()

    @property
    def findings(self) -> list[KubeHunterFinding]:
        """The vulnerabilities that kube-hunter found."""
        return self._get("findings")

    @property
    def time(self) -> datetime | None:
        """When the scan results were recorded."""
        return self._get("time")

    @property
    def counts(self) -> KubeHunterCounts | None:
        """The number of vulnerabilities, by severity."""
        return self._get("counts")


class KubeHunterReport(Model):
    """A kube-hunter penetration test report. Mirrors `v1ClusterScanLogKubeHunter`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The report's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """The cluster and scan type of the report."""
        return self._get("spec")

    @property
    def status(self) -> KubeHunterStatus:
        """The state and findings of the scan."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class KubeHunterStatus(Model):
    """The state and findings of a kube-hunter scan. Mirrors `v1ClusterKubeHunterLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A human-readable message about the kube-hunter scan's status."""
        return self._get("message")

    @property
    def nodes(self) -> dict[str, KubeHunterNode]:
        """The kube-hunter results for each scanned location."""
        return self._get("nodes")

    @property
    def request_uid(self) -> str:
        """The UID of the scan request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """The start and end time of the scan."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """The state of the scan, as a free-form string from Palette."""
        return self._get("state")


class ScanReportSpec(Model):
    """The cluster and scan type of a report. Mirrors `v1ClusterComplianceScanLogSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the scanned cluster."""
        return self._get("cluster_uid")

    @property
    def driver_type(self) -> str:
        """The type of scan, such as `kube-bench`."""
        return self._get("driver_type")


class ScanReports(Model):
    """The compliance scan reports of a cluster, grouped by scan type. Mirrors `v1ClusterComplianceScanLogs`."""

    __slots__ = ()

    @property
    def kube_bench(self) -> list[KubeBenchReport]:
        """The kube-bench (CIS configuration security) reports."""
        return self._get("kube_bench")

    @property
    def kube_hunter(self) -> list[KubeHunterReport]:
        """The kube-hunter (penetration test) reports."""
        return self._get("kube_hunter")

    @property
    def sonobuoy(self) -> list[SonobuoyReport]:
        """The Sonobuoy (conformance) reports."""
        return self._get("sonobuoy")

    @property
    def syft(self) -> list[SyftReport]:
        """The Syft (software bill of materials) reports."""
        return self._get("syft")


class ScanTime(Model):
    """The start and end time of a scan. Mirrors `v1ClusterScanTime`."""

    __slots__ = ()

    @property
    def end_time(self) -> datetime | None:
        """When the scan finished."""
        return self._get("end_time")

    @property
    def start_time(self) -> datetime | None:
        """When the scan started."""
        return self._get("start_time")


class SonobuoyFinding(Model):
    """The result of one conformance test. Mirrors `v1SonobuoyLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the Sonobuoy test."""
        return self._get("description")

    @property
    def message(self) -> str:
        """A human-readable message about the Sonobuoy test's result."""
        return self._get("message")

    @property
    def output(self) -> str:
        """The output of the Sonobuoy test."""
        return self._get("output")

    @property
    def path(self) -> str:
        """The file path of the test."""
        return self._get("path")

    @property
    def state(self) -> str:
        """The result, as a free-form string."""
        return self._get("state")


class SonobuoyPlugin(Model):
    """The results of one Sonobuoy plugin. Mirrors `v1SonobuoyReport`."""

    __slots__ = ()

    @property
    def failed(self) -> int:
        """The number of checks that failed."""
        return self._get("failed")

    @property
    def findings(self) -> list[SonobuoyFinding]:
        """The result of each test that the Sonobuoy plugin ran."""
        return self._get("findings")

    @property
    def node(self) -> str:
        """The node that the plugin ran on."""
        return self._get("node")

    @property
    def passed(self) -> int:
        """The number of checks that passed."""
        return self._get("passed")

    @property
    def plugin(self) -> str:
        """The name of the Sonobuoy plugin."""
        return self._get("plugin")

    @property
    def state(self) -> str:
        """The result of the Sonobuoy plugin, as a free-form string."""
        return self._get("state")

    @property
    def total(self) -> int:
        """The total number of tests in the Sonobuoy plugin."""
        return self._get("total")


class SonobuoyReport(Model):
    """A Sonobuoy report on Kubernetes conformance. Mirrors `v1ClusterScanLogSonobuoy`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The report's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """The cluster and scan type of the report."""
        return self._get("spec")

    @property
    def status(self) -> SonobuoyStatus:
        """The state and findings of the scan."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class SonobuoyStatus(Model):
    """The state and findings of a Sonobuoy scan. Mirrors `v1ClusterSonobuoyLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A human-readable message about the Sonobuoy scan's status."""
        return self._get("message")

    @property
    def plugins(self) -> dict[str, SonobuoyPlugin]:
        """The results of each Sonobuoy plugin."""
        return self._get("plugins")

    @property
    def request_uid(self) -> str:
        """The UID of the scan request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """The start and end time of the scan."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """The state of the scan, as a free-form string from Palette."""
        return self._get("state")


class SyftContext(Model):
    """The scope and format of an SBOM scan. Mirrors `v1SyftScanContext`."""

    __slots__ = ()

    @property
    def format(self) -> str:
        """The format of the SBOM."""
        return self._get("format")

    @property
    def label_selector(self) -> str:
        """The label selector of the scanned pods."""
        return self._get("label_selector")

    @property
    def namespace(self) -> str:
        """The namespace that was scanned."""
        return self._get("namespace")

    @property
    def pod_name(self) -> str:
        """The name of the pod that was scanned."""
        return self._get("pod_name")

    @property
    def scope(self) -> str:
        """The scope of the scan: `cluster`, `namespace`, `label-selector` or `pod`."""
        return self._get("scope")


class SyftCounts(Model):
    """The number of vulnerabilities, by severity. Mirrors `v1SyftVulnerabilitySummary`."""

    __slots__ = ()

    @property
    def critical(self) -> int:
        """The number of critical vulnerabilities."""
        return self._get("critical")

    @property
    def high(self) -> int:
        """The number of high-severity vulnerabilities."""
        return self._get("high")

    @property
    def low(self) -> int:
        """The number of low-severity vulnerabilities."""
        return self._get("low")

    @property
    def medium(self) -> int:
        """The number of medium-severity vulnerabilities."""
        return self._get("medium")

    @property
    def negligible(self) -> int:
        """The number of negligible vulnerabilities."""
        return self._get("negligible")

    @property
    def unknown(self) -> int:
        """The number of vulnerabilities of unknown severity."""
        return self._get("unknown")


class SyftImage(Model):
    """The packages and vulnerabilities in one container image. Mirrors `v1SyftReport`."""

    __slots__ = ()

    @property
    def packages(self) -> list[SyftPackage]:
        """The software packages in the image."""
        return self._get("packages")

    @property
    def image(self) -> str:
        """The name of the container image."""
        return self._get("image")

    @property
    def image_contexts(self) -> list[SyftImageContext]:
        """The containers that run the image."""
        return self._get("image_contexts")

    @property
    def has_sbom(self) -> bool:
        """Whether an SBOM is available for download."""
        return self._get("has_sbom")

    @property
    def state(self) -> str:
        """The state of the scan, as a free-form string from Palette."""
        return self._get("state")

    @property
    def time(self) -> datetime | None:
        """When the scan results were recorded."""
        return self._get("time")

    @property
    def vulnerabilities(self) -> list[SyftVulnerability]:
        """The vulnerabilities that the scan found in the container image."""
        return self._get("vulnerabilities")

    @property
    def counts(self) -> SyftCounts | None:
        """The number of vulnerabilities, by severity."""
        return self._get("counts")


class SyftImageContext(Model):
    """A container that runs a scanned image. Mirrors `v1SyftImageContext`."""

    __slots__ = ()

    @property
    def container_name(self) -> str:
        """The name of the container that runs the scanned image."""
        return self._get("container_name")

    @property
    def namespace(self) -> str:
        """The namespace of the pod that runs the scanned image."""
        return self._get("namespace")

    @property
    def pod_name(self) -> str:
        """The name of the pod that runs the scanned image."""
        return self._get("pod_name")


class SyftPackage(Model):
    """A software package in a container image. Mirrors `v1SyftDependency`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the software package."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The type of the software package."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version of the software package."""
        return self._get("version")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class SyftReport(Model):
    """A Syft report on software packages and their vulnerabilities. Mirrors `v1ClusterScanLogSyft`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The report's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """The cluster and scan type of the report."""
        return self._get("spec")

    @property
    def status(self) -> SyftStatus:
        """The state and findings of the scan."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class SyftStatus(Model):
    """The state and findings of a Syft scan. Mirrors `v1ClusterSyftLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """The user or system component that made the request."""
        return self._get("actor")

    @property
    def location(self) -> palette.Reference | None:
        """The backup location that stores the SBOMs."""
        return self._get("location")

    @property
    def message(self) -> str:
        """A human-readable message about the Syft scan's status."""
        return self._get("message")

    @property
    def images(self) -> list[SyftImage]:
        """The results for each container image."""
        return self._get("images")

    @property
    def request_uid(self) -> str:
        """The UID of the scan request."""
        return self._get("request_uid")

    @property
    def scan_context(self) -> SyftContext | None:
        """The scope and format of the scan."""
        return self._get("scan_context")

    @property
    def scan_time(self) -> ScanTime | None:
        """The start and end time of the scan."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """The state of the scan, as a free-form string from Palette."""
        return self._get("state")


class SyftVulnerability(Model):
    """A vulnerability in a package of a container image. Mirrors `v1SyftVulnerability`."""

    __slots__ = ()

    @property
    def fixed_in(self) -> str:
        """The package version that fixes the vulnerability."""
        return self._get("fixed_in")

    @property
    def installed(self) -> str:
        """The installed version of the package."""
        return self._get("installed")

    @property
    def name(self) -> str:
        """The name of the affected package."""
        return self._get("name")

    @property
    def severity(self) -> str:
        """The severity, as a free-form string."""
        return self._get("severity")

    @property
    def kind(self) -> str:
        """The type of the affected package."""
        return self._get("kind")

    @property
    def vulnerability(self) -> str:
        """The vulnerability ID, such as a CVE ID."""
        return self._get("vulnerability")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind
