"""SDK for Kubernetes on bare metal, with Canonical MAAS and Spectro Cloud Palette.

- `palette_maas.maas`: clients for the MAAS API.
- `palette_maas.palette`: clients for the Palette API.
- `palette_maas.driver`: creates, updates and deletes clusters from YAML documents.
- `palette_maas.pools`: manages machine pools on MAAS, without Palette.
- `palette_maas.cluster_api`: converts cluster documents to and from Cluster API manifests.
- `palette_maas.lifecycle`: the engine, which validates and plans changes without any I/O.
- `palette_maas.enums`: string enums for states and other values that you compare.
- `palette_maas.testbed`: simulated MAAS and Palette servers for tests.

Every exception derives from `Error` and has a stable `code`. The `palette_maas.maas` and `palette_maas.palette` loggers
record each API call at DEBUG level.
"""

import logging

from . import errors
from ._list import List
from ._listing import module_dir
from ._native import ANY, KEEP, Response, ResponseLog, ResponseMeta, Secret, WaitProgress, __version__
from ._pages import AsyncPages, Pages
from .errors import *  # noqa: F403

__all__ = [
    "ANY",
    "KEEP",
    "AsyncPages",
    "List",
    "Pages",
    "Response",
    "ResponseLog",
    "ResponseMeta",
    "Secret",
    "WaitProgress",
    "__version__",
]
__all__ += errors.__all__
__dir__ = module_dir(__name__)

# Print no log records unless the application configures logging.
logging.getLogger(__name__).addHandler(logging.NullHandler())
