// Made by `make generate` from the definitions in maas-client.

/** A reference to another MAAS object, containing only its identifying fields. */
export interface Reference {
  /** The ID of the object, if it has a numeric ID. */
  id: number | null;
  /** The system ID, if the object is a node. */
  system_id: string | null;
  /** The name of the referenced object. */
  name: string | null;
  /** The hostname without the domain, if the object is a node. */
  hostname: string | null;
  /** The API path of the referenced object. */
  resource_uri: string | null;
  /** Whether MAAS returned only some of this object's fields. */
  incomplete: boolean | null;
}
