# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, List


StorageKind = Literal["s3", "gcp", "minio"]
"""What keeps backups. Mirrors `v1LocationType`.

A newer server may know more of them.

* `s3`: AWS S3, or what speaks like it.
* `gcp`: Google Cloud Storage.
* `minio`: MinIO.
"""


class BackupLocation(Model):
    """A store for backups in a list. Mirrors `v1UserAssetsLocation`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> BackupLocationSpec:
        """What it is."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class BackupLocationSpec(Model):
    """What a listed store for backups is. Mirrors `v1UserAssetsLocationSpec`."""

    __slots__ = ()

    @property
    def is_default(self) -> bool:
        """Whether it is the default."""
        return self._get("is_default")

    @property
    def storage(self) -> StorageKind | None:
        """Disks, per hour."""
        return self._get("storage")

    @property
    def kind(self) -> str:
        """The kind, as a free word."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Bucket(Model):
    """A bucket of AWS S3, or of what speaks like it. Mirrors `v1S3StorageConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def ca_cert(self) -> str:
        """The certificate authority of the store, in PEM."""
        return self._get("ca_cert")

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The credentials."""
        return self._get("credentials")

    @property
    def region(self) -> str:
        """The region."""
        return self._get("region")

    @property
    def s3_force_path_style(self) -> bool:
        """Whether the bucket stands in the path."""
        return self._get("s3_force_path_style")

    @property
    def s3_url(self) -> str:
        """The address of a store that is not AWS."""
        return self._get("s3_url")

    @property
    def use_restic(self) -> bool:
        """Whether disks are copied file by file."""
        return self._get("use_restic")


class BucketLocation(Model):
    """A bucket for backups. Mirrors `v1UserAssetsLocationS3`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> BucketLocationSpec:
        """Where it is."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class BucketLocationSpec(Model):
    """Where a bucket for backups is. Mirrors `v1UserAssetsLocationS3Spec`."""

    __slots__ = ()

    @property
    def bucket(self) -> Bucket | None:
        """The bucket."""
        return self._get("bucket")

    @property
    def is_default(self) -> bool:
        """Whether it is the default."""
        return self._get("is_default")

    @property
    def kind(self) -> str:
        """The kind, as a free word."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class BackupLocations(Calls):
    """Stores that keep backups."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BackupLocation]:
        """All of them.

        Mirrors `GET /v1/users/assets/locations`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("BackupLocations.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    def s3(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """A bucket of AWS S3.

        Mirrors `GET /v1/users/assets/locations/s3/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return self._client.invoke("BackupLocations.s3", {"uid": uid}, timeout)

    @checked
    def minio(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """A bucket of MinIO.

        Mirrors `GET /v1/users/assets/locations/minio/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return self._client.invoke("BackupLocations.minio", {"uid": uid}, timeout)

    @checked
    def create_s3(
        self,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a bucket of AWS S3 and returns its uid.

        Mirrors `POST /v1/users/assets/locations/s3`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("BackupLocations.create_s3", {
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    def validate_s3(
        self,
        *,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        folder: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can write to a bucket of AWS S3.

        Mirrors `POST /v1/clouds/aws/s3/validate`.

        Args:
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            folder: The folder in the bucket.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("BackupLocations.validate_s3", {
            "bucket": bucket,
            "credentials": credentials,
            "folder": folder,
            "region": region,
            "extra": extra,
        }, timeout)

    @checked
    def create_minio(
        self,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a bucket of MinIO and returns its uid.

        Mirrors `POST /v1/users/assets/locations/minio`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("BackupLocations.create_minio", {
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    def update_s3(
        self,
        uid: str | BackupLocation,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a bucket of AWS S3.

        Mirrors `PUT /v1/users/assets/locations/s3/{uid}`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        self._client.invoke("BackupLocations.update_s3", {
            "uid": uid,
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    def update_minio(
        self,
        uid: str | BackupLocation,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a bucket of MinIO.

        Mirrors `PUT /v1/users/assets/locations/minio/{uid}`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        self._client.invoke("BackupLocations.update_minio", {
            "uid": uid,
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    def set_default(
        self,
        kind: StorageKind,
        uid: str | BackupLocation,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes a store the default.

        Mirrors `PATCH /v1/users/assets/locations/{type}/{uid}/default`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        self._client.invoke("BackupLocations.set_default", {"kind": kind, "uid": uid}, timeout)

    @checked
    def delete(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> None:
        """Removes a store of any kind. The backups in it stay.

        Mirrors `DELETE /v1/users/assets/locations/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        self._client.invoke("BackupLocations.delete", {"uid": uid}, timeout)

    @checked
    def clusters(
        self,
        uid: str | BackupLocation,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.Reference]:
        """The clusters whose backups a store keeps.

        Mirrors `GET /v1/spectroclusters/features/backup/locations/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return self._client.invoke("BackupLocations.clusters", {"uid": uid}, timeout)


class AsyncBackupLocations(Calls):
    """Stores that keep backups."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BackupLocation]:
        """All of them.

        Mirrors `GET /v1/users/assets/locations`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("BackupLocations.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    async def s3(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """A bucket of AWS S3.

        Mirrors `GET /v1/users/assets/locations/s3/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return await self._client.invoke("BackupLocations.s3", {"uid": uid}, timeout)

    @checked
    async def minio(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """A bucket of MinIO.

        Mirrors `GET /v1/users/assets/locations/minio/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return await self._client.invoke("BackupLocations.minio", {"uid": uid}, timeout)

    @checked
    async def create_s3(
        self,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a bucket of AWS S3 and returns its uid.

        Mirrors `POST /v1/users/assets/locations/s3`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("BackupLocations.create_s3", {
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    async def validate_s3(
        self,
        *,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        folder: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can write to a bucket of AWS S3.

        Mirrors `POST /v1/clouds/aws/s3/validate`.

        Args:
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            folder: The folder in the bucket.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("BackupLocations.validate_s3", {
            "bucket": bucket,
            "credentials": credentials,
            "folder": folder,
            "region": region,
            "extra": extra,
        }, timeout)

    @checked
    async def create_minio(
        self,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a bucket of MinIO and returns its uid.

        Mirrors `POST /v1/users/assets/locations/minio`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("BackupLocations.create_minio", {
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    async def update_s3(
        self,
        uid: str | BackupLocation,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a bucket of AWS S3.

        Mirrors `PUT /v1/users/assets/locations/s3/{uid}`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        await self._client.invoke("BackupLocations.update_s3", {
            "uid": uid,
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    async def update_minio(
        self,
        uid: str | BackupLocation,
        *,
        name: str,
        bucket: str,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        region: str,
        ca_cert: str | None = None,
        s3_force_path_style: bool | None = None,
        s3_url: str | None = None,
        use_restic: bool | None = None,
        is_default: bool | None = None,
        kind: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a bucket of MinIO.

        Mirrors `PUT /v1/users/assets/locations/minio/{uid}`.

        Args:
            name: The name.
            bucket: The bucket's name.
            credentials: The credentials.
            region: The region.
            ca_cert: The certificate authority of the store, in PEM.
            s3_force_path_style: Whether the bucket stands in the path.
            s3_url: The address of a store that is not AWS.
            use_restic: Whether disks are copied file by file.
            is_default: Whether it is the default.
            kind: The kind, as a free word.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        await self._client.invoke("BackupLocations.update_minio", {
            "uid": uid,
            "name": name,
            "bucket": bucket,
            "ca_cert": ca_cert,
            "credentials": credentials,
            "region": region,
            "s3_force_path_style": s3_force_path_style,
            "s3_url": s3_url,
            "use_restic": use_restic,
            "is_default": is_default,
            "kind": kind,
            "extra": extra,
        }, timeout)

    @checked
    async def set_default(
        self,
        kind: StorageKind,
        uid: str | BackupLocation,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes a store the default.

        Mirrors `PATCH /v1/users/assets/locations/{type}/{uid}/default`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        await self._client.invoke("BackupLocations.set_default", {"kind": kind, "uid": uid}, timeout)

    @checked
    async def delete(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> None:
        """Removes a store of any kind. The backups in it stay.

        Mirrors `DELETE /v1/users/assets/locations/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        await self._client.invoke("BackupLocations.delete", {"uid": uid}, timeout)

    @checked
    async def clusters(
        self,
        uid: str | BackupLocation,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.Reference]:
        """The clusters whose backups a store keeps.

        Mirrors `GET /v1/spectroclusters/features/backup/locations/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return await self._client.invoke("BackupLocations.clusters", {"uid": uid}, timeout)
