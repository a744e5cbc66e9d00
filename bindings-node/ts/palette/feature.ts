// Made by `make generate` from the definitions in palette-client.

/** The user or system component that requested an operation. Mirrors `v1ClusterFeatureActor`. */
export interface Actor {
  /** The type of actor that started the operation: `user` or `system`. */
  actor_type: string;
  /** The UID of the user or service that started the operation. */
  uid: string;
}

/** The schedule of a recurring backup or scan. Mirrors `v1ClusterFeatureSchedule`. */
export interface Schedule {
  /** The schedule, as a cron expression. */
  cron: string;
}
