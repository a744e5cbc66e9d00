// Made by `make generate` from the definitions in palette-client.

/** A problem that prevents a cluster or a profile from being created. */
export interface ClusterProblem {
  /** The node pool or pack that has the problem. */
  subject: string;
  /** A short machine-readable code for the problem. */
  code: string;
  /** A human-readable description of the problem with the cluster. */
  message: string;
}
