"""A user's module, which creates its clients and its driver before the host program forks."""

import json
import os

from celery import Celery

from palette_maas import maas, palette
from palette_maas.pools import PoolDriver

IMPORTED_BY = os.getpid()
maas_client = maas.Client.from_env()
palette_client = palette.Client.from_env()
driver = PoolDriver(maas_client)
maas_client.whoami()

queue = Celery(broker="filesystem://", backend=f"file://{os.getcwd()}")
queue.conf.broker_transport_options = {"data_folder_in": "queue", "data_folder_out": "queue", "polling_interval": 0.1}


def deploy(name):
    driver.apply({"name": name, "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]}).result()
    return {
        "is_forked": os.getpid() != IMPORTED_BY,
        "gateways": [gateway.name for gateway in palette_client.gateways.list()],
    }


deploy_task = queue.task(deploy)


def serve(environment, start_response):
    result = deploy(environment["PATH_INFO"].strip("/"))
    start_response("200 OK", [])
    return [json.dumps(result).encode()]
