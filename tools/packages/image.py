"""Writes a container image that holds one program: `docker load`, `podman load` and `skopeo` read it.

The archive is an OCI layout with the `manifest.json` that older versions of Docker look for. The same files give the same image.
"""

import argparse
import gzip
import hashlib
import io
import json
import tarfile
from pathlib import Path

import certifi

# A number, which Kubernetes can compare with root's.
USER = 65532


def archive(files: dict[str, bytes], executable: str = "") -> bytes:
    """A tar archive of these files and their folders, without times and owners."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        folders = {str(folder) for name in files for folder in Path(name).parents} - {"."}
        for folder in sorted(folders):
            entry = tarfile.TarInfo(folder)
            entry.type, entry.mode = tarfile.DIRTYPE, 0o755
            tar.addfile(entry)
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755 if name == executable else 0o644
            tar.addfile(entry, io.BytesIO(content))
    return buffer.getvalue()


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def image(program: Path, architecture: str, name: str, created: str, labels: dict[str, str]) -> bytes:
    sources = Path(__file__).parents[2]
    layer = archive(
        {
            "palette-maas": program.read_bytes(),
            "etc/ssl/certs/ca-certificates.crt": Path(certifi.where()).read_bytes(),
            "LICENSE": (sources / "LICENSE").read_bytes(),
            "NOTICE": (sources / "NOTICE").read_bytes(),
            "THIRD-PARTY.txt": (sources / "THIRD-PARTY.txt").read_bytes(),
        },
        executable="palette-maas",
    )
    blobs: dict[str, bytes] = {}

    def add(content: bytes, kind: str) -> dict[str, object]:
        blobs[f"blobs/sha256/{digest(content)}"] = content
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{digest(content)}", "size": len(content)}

    def to_json(value: object) -> bytes:
        return json.dumps(value).encode()

    configuration = {
        "created": created,
        "architecture": architecture,
        "os": "linux",
        "config": {"Entrypoint": ["/palette-maas"], "User": f"{USER}:{USER}", "WorkingDir": "/", "Labels": labels},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest(layer)}"]},
    }
    layers = [add(gzip.compress(layer, mtime=0), "layer.v1.tar+gzip")]
    config = add(to_json(configuration), "config.v1+json")
    manifest = {"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json", "config": config, "layers": layers}
    entry = add(to_json(manifest), "manifest.v1+json") | {
        "platform": {"architecture": architecture, "os": "linux"},
        "annotations": {"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name.rpartition(":")[2]},
    }

    def file_of(blob: dict[str, object]) -> str:
        return "blobs/" + str(blob["digest"]).replace(":", "/")

    return archive(
        blobs
        | {
            "oci-layout": to_json({"imageLayoutVersion": "1.0.0"}),
            "index.json": to_json({"schemaVersion": 2, "mediaType": "application/vnd.oci.image.index.v1+json", "manifests": [entry]}),
            "manifest.json": to_json([{"Config": file_of(config), "RepoTags": [name], "Layers": [file_of(layer) for layer in layers]}]),
        }
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("architecture", choices=["amd64", "arm64"])
    parser.add_argument("name", help="with a tag")
    parser.add_argument("file", type=Path)
    parser.add_argument("--created", required=True, metavar="TIME", help="such as 2026-01-31T12:00:00Z")
    parser.add_argument("--label", action="append", default=[], type=lambda label: label.split("=", 1))
    arguments = parser.parse_args()
    content = image(arguments.program, arguments.architecture, arguments.name, arguments.created, dict(arguments.label))
    arguments.file.write_bytes(content)
