# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY

__dir__ = _module_dir(__name__)


StorageKind = Literal["s3", "gcp", "minio"]
"""The storage provider of a backup location. Mirrors `v1LocationType`.

A newer server may return other values.

* `s3`: AWS S3 or an S3-compatible store.
* `gcp`: Google Cloud Storage.
* `minio`: A MinIO object store.
"""


class BackupLocation(Model):
    """A summary of a backup location, as returned by list calls. Mirrors `v1UserAssetsLocation`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The backup location's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> BackupLocationSpec:
        """The specification of the backup location."""
        return self._get("spec")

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


class BackupLocationSpec(Model):
    """The provider and default flag of a backup location. Mirrors `v1UserAssetsLocationSpec`."""

    __slots__ = ()

    @property
    def is_default(self) -> bool:
        """Whether this is the default backup location."""
        return self._get("is_default")

    @property
    def storage(self) -> StorageKind | None:
        """The storage provider: S3, Google Cloud Storage or MinIO."""
        return self._get("storage")

    @property
    def kind(self) -> str:
        """The type of the backup location, as a free-form string."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Bucket(Model):
    """An AWS S3 or S3-compatible bucket. Mirrors `v1S3StorageConfig`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the bucket that stores the backups."""
        return self._get("name")

    @property
    def ca_cert(self) -> str:
        """The PEM-encoded CA certificate of the object store."""
        return self._get("ca_cert")

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The AWS credentials for accessing the bucket."""
        return self._get("credentials")

    @property
    def region(self) -> str:
        """The AWS region of the bucket."""
        return self._get("region")

    @property
    def s3_force_path_style(self) -> bool:
        """Whether to use path-style S3 URLs, which put the bucket name in the path."""
        return self._get("s3_force_path_style")

    @property
    def s3_url(self) -> str:
        """The endpoint URL of an S3-compatible store. Not needed for AWS."""
        return self._get("s3_url")

    @property
    def use_restic(self) -> bool:
        """Whether to back up volumes file by file with restic."""
        return self._get("use_restic")


class BucketLocation(Model):
    """A backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The backup location's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> BucketLocationSpec:
        """The bucket settings of the backup location."""
        return self._get("spec")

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


class BucketLocationSpec(Model):
    """The settings of a backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3Spec`."""

    __slots__ = ()

    @property
    def bucket(self) -> Bucket | None:
        """The bucket and its connection settings."""
        return self._get("bucket")

    @property
    def is_default(self) -> bool:
        """Whether this is the default backup location."""
        return self._get("is_default")

    @property
    def kind(self) -> str:
        """The type of the backup location, as a free-form string."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class BackupLocations(Calls):
    """Manages backup locations, the object stores that hold backups."""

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
        """Lists all backup locations.

        Calls `GET /v1/users/assets/locations`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("BackupLocations.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    def s3(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """Gets an AWS S3 backup location.

        Calls `GET /v1/users/assets/locations/s3/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return self._client.invoke("BackupLocations.s3", {"uid": uid}, timeout)

    @checked
    def minio(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """Gets a MinIO backup location.

        Calls `GET /v1/users/assets/locations/minio/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates an AWS S3 backup location and returns its UID.

        Calls `POST /v1/users/assets/locations/s3`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Checks whether Palette can write to an AWS S3 bucket.

        Calls `POST /v1/clouds/aws/s3/validate`.

        Args:
            bucket: The name of the bucket to check.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            folder: The folder to check in the bucket.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Creates a MinIO backup location and returns its UID.

        Calls `POST /v1/users/assets/locations/minio`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the settings of an AWS S3 backup location.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/locations/s3/{uid}`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the settings of a MinIO backup location.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/locations/minio/{uid}`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets the default backup location.

        Calls `PATCH /v1/users/assets/locations/{type}/{uid}/default`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        self._client.invoke("BackupLocations.set_default", {"kind": kind, "uid": uid}, timeout)

    @checked
    def delete(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a backup location of any type. The backups stored in it are kept.

        Calls `DELETE /v1/users/assets/locations/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the clusters that use a backup location.

        Calls `GET /v1/spectroclusters/features/backup/locations/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return self._client.invoke("BackupLocations.clusters", {"uid": uid}, timeout)


class AsyncBackupLocations(Calls):
    """Manages backup locations, the object stores that hold backups."""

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
        """Lists all backup locations.

        Calls `GET /v1/users/assets/locations`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("BackupLocations.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    async def s3(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """Gets an AWS S3 backup location.

        Calls `GET /v1/users/assets/locations/s3/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return await self._client.invoke("BackupLocations.s3", {"uid": uid}, timeout)

    @checked
    async def minio(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> BucketLocation:
        """Gets a MinIO backup location.

        Calls `GET /v1/users/assets/locations/minio/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates an AWS S3 backup location and returns its UID.

        Calls `POST /v1/users/assets/locations/s3`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Checks whether Palette can write to an AWS S3 bucket.

        Calls `POST /v1/clouds/aws/s3/validate`.

        Args:
            bucket: The name of the bucket to check.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            folder: The folder to check in the bucket.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Creates a MinIO backup location and returns its UID.

        Calls `POST /v1/users/assets/locations/minio`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates the settings of an AWS S3 backup location.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/locations/s3/{uid}`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the settings of a MinIO backup location.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/locations/minio/{uid}`.

        Args:
            name: The name of the backup location.
            bucket: The name of the bucket that stores the backups.
            credentials: The AWS credentials for accessing the bucket.
            region: The AWS region of the bucket.
            ca_cert: The PEM-encoded CA certificate of the object store.
            s3_force_path_style: Whether to use path-style S3 URLs, which put the bucket name in the path.
            s3_url: The endpoint URL of an S3-compatible store. Not needed for AWS.
            use_restic: Whether to back up volumes file by file with restic.
            is_default: Whether this is the default backup location.
            kind: The type of the backup location, as a free-form string.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets the default backup location.

        Calls `PATCH /v1/users/assets/locations/{type}/{uid}/default`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        await self._client.invoke("BackupLocations.set_default", {"kind": kind, "uid": uid}, timeout)

    @checked
    async def delete(self, uid: str | BackupLocation, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a backup location of any type. The backups stored in it are kept.

        Calls `DELETE /v1/users/assets/locations/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the clusters that use a backup location.

        Calls `GET /v1/spectroclusters/features/backup/locations/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such backup location.
        """
        return await self._client.invoke("BackupLocations.clusters", {"uid": uid}, timeout)
