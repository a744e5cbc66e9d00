// Made by `make generate` from the definitions in palette-client.

/** A DNS domain in MAAS. Mirrors `v1MaasDomain`. */
export interface MaasDomain {
  /** The name of the MAAS domain. */
  name: string;
}

/** A resource pool in MAAS. Mirrors `v1MaasPool`. */
export interface MaasResourcePool {
  /** A description of the MAAS resource pool. */
  description: string;
  /** The name of the MAAS resource pool. */
  name: string;
}

/** A subnet in MAAS. Mirrors `v1MaasSubnet`. */
export interface MaasSubnet {
  /** The MAAS ID of the subnet. */
  id: number;
  /** The name of the MAAS subnet. */
  name: string;
  /** The MAAS space that contains the subnet. */
  space: string;
  /** The VLAN that the subnet is on. */
  vlan: MaasVlan | null;
}

/** A tag in MAAS. Mirrors `v1MaasTag`. */
export interface MaasTag {
  /** A comment on the tag. */
  comment: string;
  /** The `XPath` expression that applies the tag automatically. */
  definition: string;
  /** The kernel command-line options for machines with this tag. */
  kernel_opts: string;
  /** The name of the MAAS tag. */
  name: string;
  /** The path of the tag in the MAAS API. */
  resource_uri: string;
}

/** A VLAN in MAAS. Mirrors `v1MaasVlan`. */
export interface MaasVlan {
  /** The fabric that contains the VLAN. */
  fabric: string;
  /** The MAAS ID of the VLAN. */
  id: number;
  /** The name of the MAAS VLAN. */
  name: string;
}

/** An availability zone in MAAS. Mirrors `v1MaasZone`. */
export interface MaasZone {
  /** A description of the MAAS zone. */
  description: string;
  /** The name of the MAAS zone. */
  name: string;
}
