# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._model import Model, other_name


class KubeBenchFinding(Model):
    """A test of configuration security. Mirrors `v1KubeBenchLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """What it is, for people."""
        return self._get("description")

    @property
    def expected(self) -> str:
        """What is expected."""
        return self._get("expected")

    @property
    def remediation(self) -> str:
        """What to do."""
        return self._get("remediation")

    @property
    def state(self) -> str:
        """How it ended: `PASS`, `FAIL`, `WARN` or `INFO`."""
        return self._get("state")

    @property
    def test_id(self) -> str:
        """The test's number."""
        return self._get("test_id")

    @property
    def value(self) -> str:
        """What was found."""
        return self._get("value")


class KubeBenchNode(Model):
    """What was found on one node. Mirrors `v1KubeBenchReport`."""

    __slots__ = ()

    @property
    def failed(self) -> int:
        """How many failed."""
        return self._get("failed")

    @property
    def info(self) -> int:
        """How many only inform."""
        return self._get("info")

    @property
    def findings(self) -> list[KubeBenchFinding]:
        """What was tested."""
        return self._get("findings")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def passed(self) -> int:
        """How many passed."""
        return self._get("passed")

    @property
    def time(self) -> datetime | None:
        """When."""
        return self._get("time")

    @property
    def kind(self) -> str:
        """The kind."""
        return self._get("kind")

    @property
    def warned(self) -> int:
        """How many warn."""
        return self._get("warned")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class KubeBenchReport(Model):
    """A report on configuration security (CIS). Mirrors `v1ClusterScanLogKubeBench`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """Which cluster it is about."""
        return self._get("spec")

    @property
    def status(self) -> KubeBenchStatus:
        """What was found."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class KubeBenchStatus(Model):
    """What was found on configuration security. Mirrors `v1ClusterKubeBenchLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def nodes(self) -> dict[str, KubeBenchNode]:
        """What was found on each node."""
        return self._get("nodes")

    @property
    def request_uid(self) -> str:
        """The uid of the request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """When it ran."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class KubeHunterCounts(Model):
    """How many vulnerabilities there are, by how grave they are. Mirrors `v1KubeHunterVulnerabilities`."""

    __slots__ = ()

    @property
    def high(self) -> int:
        """Grave ones."""
        return self._get("high")

    @property
    def low(self) -> int:
        """Small ones."""
        return self._get("low")

    @property
    def medium(self) -> int:
        """Medium ones."""
        return self._get("medium")


class KubeHunterFinding(Model):
    """A vulnerability. Mirrors `v1KubeHunterLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """What it is, for people."""
        return self._get("description")

    @property
    def evidence(self) -> str:
        """What shows it."""
        return self._get("evidence")

    @property
    def reference(self) -> str:
        """Where to read more."""
        return self._get("reference")

    @property
    def severity(self) -> str:
        """How grave it is; a free word."""
        return self._get("severity")

    @property
    def test_id(self) -> str:
        """The test's number."""
        return self._get("test_id")

    @property
    def vulnerability(self) -> str:
        """The vulnerability."""
        return self._get("vulnerability")


class KubeHunterNode(Model):
    """What was found in one place. Mirrors `v1KubeHunterReport`."""

    __slots__ = ()

    @property
    def findings(self) -> list[KubeHunterFinding]:
        """The vulnerabilities."""
        return self._get("findings")

    @property
    def time(self) -> datetime | None:
        """When."""
        return self._get("time")

    @property
    def counts(self) -> KubeHunterCounts | None:
        """How many, by how grave they are."""
        return self._get("counts")


class KubeHunterReport(Model):
    """A report on penetration tests. Mirrors `v1ClusterScanLogKubeHunter`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """Which cluster it is about."""
        return self._get("spec")

    @property
    def status(self) -> KubeHunterStatus:
        """What was found."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class KubeHunterStatus(Model):
    """What was found by penetration tests. Mirrors `v1ClusterKubeHunterLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def nodes(self) -> dict[str, KubeHunterNode]:
        """What was found, by where it was looked for."""
        return self._get("nodes")

    @property
    def request_uid(self) -> str:
        """The uid of the request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """When it ran."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class ScanReportSpec(Model):
    """Which cluster a report is about. Mirrors `v1ClusterComplianceScanLogSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def driver_type(self) -> str:
        """The kind of scan."""
        return self._get("driver_type")


class ScanReports(Model):
    """Reports of scans by their kind. Mirrors `v1ClusterComplianceScanLogs`."""

    __slots__ = ()

    @property
    def kube_bench(self) -> list[KubeBenchReport]:
        """Configuration security."""
        return self._get("kube_bench")

    @property
    def kube_hunter(self) -> list[KubeHunterReport]:
        """Penetration tests."""
        return self._get("kube_hunter")

    @property
    def sonobuoy(self) -> list[SonobuoyReport]:
        """Conformance."""
        return self._get("sonobuoy")

    @property
    def syft(self) -> list[SyftReport]:
        """Software bills of materials."""
        return self._get("syft")


class ScanTime(Model):
    """When a scan ran. Mirrors `v1ClusterScanTime`."""

    __slots__ = ()

    @property
    def end_time(self) -> datetime | None:
        """When it ended."""
        return self._get("end_time")

    @property
    def start_time(self) -> datetime | None:
        """When it began."""
        return self._get("start_time")


class SonobuoyFinding(Model):
    """A test of conformance. Mirrors `v1SonobuoyLog`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """What it is, for people."""
        return self._get("description")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def output(self) -> str:
        """What it printed."""
        return self._get("output")

    @property
    def path(self) -> str:
        """The file."""
        return self._get("path")

    @property
    def state(self) -> str:
        """How it ended; a free word."""
        return self._get("state")


class SonobuoyPlugin(Model):
    """What one plugin found. Mirrors `v1SonobuoyReport`."""

    __slots__ = ()

    @property
    def failed(self) -> int:
        """How many failed."""
        return self._get("failed")

    @property
    def findings(self) -> list[SonobuoyFinding]:
        """What was tested."""
        return self._get("findings")

    @property
    def node(self) -> str:
        """The node."""
        return self._get("node")

    @property
    def passed(self) -> int:
        """How many passed."""
        return self._get("passed")

    @property
    def plugin(self) -> str:
        """The plugin."""
        return self._get("plugin")

    @property
    def state(self) -> str:
        """How it ended; a free word."""
        return self._get("state")

    @property
    def total(self) -> int:
        """How many tests there are."""
        return self._get("total")


class SonobuoyReport(Model):
    """A report on conformance. Mirrors `v1ClusterScanLogSonobuoy`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """Which cluster it is about."""
        return self._get("spec")

    @property
    def status(self) -> SonobuoyStatus:
        """What was found."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class SonobuoyStatus(Model):
    """What was found on conformance. Mirrors `v1ClusterSonobuoyLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def plugins(self) -> dict[str, SonobuoyPlugin]:
        """What each plugin found."""
        return self._get("plugins")

    @property
    def request_uid(self) -> str:
        """The uid of the request."""
        return self._get("request_uid")

    @property
    def scan_time(self) -> ScanTime | None:
        """When it ran."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class SyftContext(Model):
    """What a software bill of materials was made of. Mirrors `v1SyftScanContext`."""

    __slots__ = ()

    @property
    def format(self) -> str:
        """The format."""
        return self._get("format")

    @property
    def label_selector(self) -> str:
        """The label selector."""
        return self._get("label_selector")

    @property
    def namespace(self) -> str:
        """The namespace."""
        return self._get("namespace")

    @property
    def pod_name(self) -> str:
        """The pod."""
        return self._get("pod_name")

    @property
    def scope(self) -> str:
        """Of what: `cluster`, `namespace`, `label-selector` or `pod`."""
        return self._get("scope")


class SyftCounts(Model):
    """How many vulnerabilities there are, by how grave they are. Mirrors `v1SyftVulnerabilitySummary`."""

    __slots__ = ()

    @property
    def critical(self) -> int:
        """The gravest."""
        return self._get("critical")

    @property
    def high(self) -> int:
        """Grave ones."""
        return self._get("high")

    @property
    def low(self) -> int:
        """Small ones."""
        return self._get("low")

    @property
    def medium(self) -> int:
        """Medium ones."""
        return self._get("medium")

    @property
    def negligible(self) -> int:
        """Negligible ones."""
        return self._get("negligible")

    @property
    def unknown(self) -> int:
        """Those of unknown weight."""
        return self._get("unknown")


class SyftImage(Model):
    """The software of an image. Mirrors `v1SyftReport`."""

    __slots__ = ()

    @property
    def packages(self) -> list[SyftPackage]:
        """The software."""
        return self._get("packages")

    @property
    def image(self) -> str:
        """The image."""
        return self._get("image")

    @property
    def image_contexts(self) -> list[SyftImageContext]:
        """Where it runs."""
        return self._get("image_contexts")

    @property
    def has_sbom(self) -> bool:
        """Whether there is a bill of materials to download."""
        return self._get("has_sbom")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")

    @property
    def time(self) -> datetime | None:
        """When."""
        return self._get("time")

    @property
    def vulnerabilities(self) -> list[SyftVulnerability]:
        """The vulnerabilities."""
        return self._get("vulnerabilities")

    @property
    def counts(self) -> SyftCounts | None:
        """How many vulnerabilities there are, by how grave they are."""
        return self._get("counts")


class SyftImageContext(Model):
    """Where an image runs. Mirrors `v1SyftImageContext`."""

    __slots__ = ()

    @property
    def container_name(self) -> str:
        """The container."""
        return self._get("container_name")

    @property
    def namespace(self) -> str:
        """The namespace."""
        return self._get("namespace")

    @property
    def pod_name(self) -> str:
        """The pod."""
        return self._get("pod_name")


class SyftPackage(Model):
    """Software in an image. Mirrors `v1SyftDependency`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The kind."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class SyftReport(Model):
    """A report on software and its vulnerabilities. Mirrors `v1ClusterScanLogSyft`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanReportSpec:
        """Which cluster it is about."""
        return self._get("spec")

    @property
    def status(self) -> SyftStatus:
        """What was found."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class SyftStatus(Model):
    """What software was found. Mirrors `v1ClusterSyftLogStatus`."""

    __slots__ = ()

    @property
    def actor(self) -> palette.Actor | None:
        """Who asked for it."""
        return self._get("actor")

    @property
    def location(self) -> palette.Reference | None:
        """The store that keeps the bills."""
        return self._get("location")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def images(self) -> list[SyftImage]:
        """What was found in each image."""
        return self._get("images")

    @property
    def request_uid(self) -> str:
        """The uid of the request."""
        return self._get("request_uid")

    @property
    def scan_context(self) -> SyftContext | None:
        """What was scanned."""
        return self._get("scan_context")

    @property
    def scan_time(self) -> ScanTime | None:
        """When it ran."""
        return self._get("scan_time")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class SyftVulnerability(Model):
    """A vulnerability of software in an image. Mirrors `v1SyftVulnerability`."""

    __slots__ = ()

    @property
    def fixed_in(self) -> str:
        """The version without it."""
        return self._get("fixed_in")

    @property
    def installed(self) -> str:
        """The version that is installed."""
        return self._get("installed")

    @property
    def name(self) -> str:
        """The software."""
        return self._get("name")

    @property
    def severity(self) -> str:
        """How grave it is; a free word."""
        return self._get("severity")

    @property
    def kind(self) -> str:
        """The kind."""
        return self._get("kind")

    @property
    def vulnerability(self) -> str:
        """The vulnerability's number, e.g. of CVE."""
        return self._get("vulnerability")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind
