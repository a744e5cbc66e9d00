// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';

/**
 * The action that a notification requests. Mirrors `v1NotificationAction.actionType`.
 *
 * A newer server may return other values.
 */
export const NotificationActionType = {
  /** The notification asks you to update packs. */
  UpdatePacks: 'NotifyActionPacksUpdate',
  /** The notification asks you to update a cluster profile. */
  UpdateProfile: 'NotifyActionClusterProfileUpdate',
  /** The notification asks you to synchronize a pack registry. */
  UpdateRegistry: 'NotifyActionPackRegistryUpdate',
  /** The notification asks you to update a cluster. */
  UpdateCluster: 'NotifyActionClusterUpdate',
  /** The notification needs no action. */
  None: 'NotifyActionNone',
} as const;
export type NotificationActionType = (typeof NotificationActionType)[keyof typeof NotificationActionType];

/**
 * The kind of update that a Palette notification announces. Mirrors `v1Notification.type`.
 *
 * A newer server may return other values.
 */
export const NotificationType = {
  /** Newer pack versions are available. */
  PackUpdate: 'NotificationPackUpdate',
  /** A registry has newer packs. */
  RegistryUpdate: 'NotificationPackRegistryUpdate',
  /** The notification does not announce a pack or registry update. */
  None: 'NotificationNone',
} as const;
export type NotificationType = (typeof NotificationType)[keyof typeof NotificationType];

/** A Palette notification that may need a decision, such as a pack update. Mirrors `v1Notification`. */
export interface Notification {
  /** The action that the notification requests. */
  action: NotificationAction | null;
  /** The notification's metadata, including its name and UID. */
  metadata: Metadata;
  /** The resource that the notification belongs to. */
  related_object: Reference | null;
  /** The component that reported the notification. */
  source: NotificationSource | null;
  /** The type of update that the notification announces. */
  kind: NotificationType | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: NotificationType | null;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The action that a notification requests, and its status. Mirrors `v1NotificationAction`. */
export interface NotificationAction {
  /** Whether the notification has been acknowledged. */
  is_seen: boolean;
  /** A human-readable description of the requested action. */
  message: string;
  /** The type of the requested action. */
  kind: NotificationActionType | null;
  /** The events that triggered the notification, grouped by kind. */
  events: Record<string, Record<string, string>>;
  /** Whether the notification has been resolved. */
  is_done: boolean;
  /** Whether the notification is only informational. */
  is_info: boolean;
  /** A link to the page where you can take the action. */
  link: string;
}

/** Filter and sort options for listing a cluster's notifications. */
export interface NotificationFilter {
  /** Whether to list only resolved (true) or only open (false) notifications. Default: both. */
  is_done?: boolean;
  /**
   * A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or `OR`, without
   * spaces.
   */
  filters?: string;
  /** The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Filter and sort options for listing all notifications in the project or tenant. */
export interface NotificationSearch {
  /**
   * A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or `OR`, without
   * spaces.
   */
  filters?: string;
  /** The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The component that raised a notification. Mirrors `v1NotificationSource`. */
export interface NotificationSource {
  /** The name of the reporting component. */
  component: string;
}

/** Manages the notifications in the client's project or tenant. */
export class Notifications extends Calls {
  /**
   * Lists the notifications, one page at a time.
   *
   * Calls `GET /v1/notifications/`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<NotificationSearch> & CallOptions, call?: CallOptions): Pages<Notification> {
    return this._pages('Notifications.list', {}, () => definite(filter), call);
  }

  /**
   * Marks a notification as acknowledged.
   *
   * Calls `PATCH /v1/notifications/{uid}/ack`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async setSeen(uid: string | Pick<Notification, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.set_seen', { uid }, {}, call);
  }

  /**
   * Marks a notification as resolved.
   *
   * Calls `PATCH /v1/notifications/{uid}/done`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async setDone(uid: string | Pick<Notification, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.set_done', { uid }, {}, call);
  }
}
