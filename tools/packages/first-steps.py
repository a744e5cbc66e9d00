"""A machine is deployed and a cluster planned, on simulated servers: the package is whole."""

from palette_maas import maas, palette, testbed
from palette_maas.driver import ClusterDocument, Driver

with testbed.start(speed=2000, healthy=True) as servers, testbed.environment(servers):
    machines = maas.Client.from_env()
    machine = machines.machine(machines.machines.allocate(min_cpu=4))
    machine.deploy(distro_series="jammy")
    print(f"{machine.wait_deployed().fqdn} is deployed")
    driver = Driver(machines, palette.Client.from_env(), maas_api_key=servers.maas_api_key)
    plan = str(driver.preview(ClusterDocument.read("cluster.yaml")))
    assert "edge-lab" in plan, plan
    print(plan)
