// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';

/**
 * What a notification asks for. Mirrors `v1NotificationAction.actionType`.
 *
 * Newer servers may send others.
 */
export const NotificationActionType = {
  /** To update packs. */
  UpdatePacks: 'NotifyActionPacksUpdate',
  /** To update a profile. */
  UpdateProfile: 'NotifyActionClusterProfileUpdate',
  /** To read a registry again. */
  UpdateRegistry: 'NotifyActionPackRegistryUpdate',
  /** To update a cluster. */
  UpdateCluster: 'NotifyActionClusterUpdate',
  /** Nothing. */
  None: 'NotifyActionNone',
} as const;
export type NotificationActionType = (typeof NotificationActionType)[keyof typeof NotificationActionType];

/**
 * What a notification is about. Mirrors `v1Notification.type`.
 *
 * Newer servers may send others.
 */
export const NotificationType = {
  /** Newer packs. */
  PackUpdate: 'NotificationPackUpdate',
  /** A registry that has newer packs. */
  RegistryUpdate: 'NotificationPackRegistryUpdate',
  /** Nothing in particular. */
  None: 'NotificationNone',
} as const;
export type NotificationType = (typeof NotificationType)[keyof typeof NotificationType];

/** Something that waits for a decision. Mirrors `v1Notification`. */
export interface Notification {
  /** What it asks for. */
  action: NotificationAction | null;
  /** Name and uid. */
  metadata: Metadata;
  /** What it belongs to. */
  related_object: Reference | null;
  /** Who says so. */
  source: NotificationSource | null;
  /** What it is about. */
  kind: NotificationType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: NotificationType | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a notification asks for. Mirrors `v1NotificationAction`. */
export interface NotificationAction {
  /** Whether it has been seen. */
  is_seen: boolean;
  /** What to do, for people. */
  message: string;
  /** What to do. */
  kind: NotificationActionType | null;
  /** What it is about, by kind. */
  events: Record<string, Record<string, string>>;
  /** Whether it is settled. */
  is_done: boolean;
  /** Whether it only informs. */
  is_info: boolean;
  /** The address to go on at. */
  link: string;
}

/** Which notifications of a cluster to list, and in which order. */
export interface NotificationFilter {
  /** Settled ones, or those that wait. By default both. */
  is_done?: boolean;
  /** A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.creationTimestamp=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which notifications of the whole scope to list, and in which order. */
export interface NotificationSearch {
  /** A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.creationTimestamp=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Who tells. Mirrors `v1NotificationSource`. */
export interface NotificationSource {
  /** The component. */
  component: string;
}

/** What waits for a decision, in the whole scope. */
export class Notifications extends Calls {
  /**
   * The notifications, page by page.
   *
   * Mirrors `GET /v1/notifications/`.
   *
   * @throws Those of any call.
   */
  list(filter?: NotificationSearch & CallOptions, call?: CallOptions): Pages<Notification> {
    return this._pages('Notifications.list', {}, () => definite(filter), call);
  }

  /**
   * Marks one as seen.
   *
   * Mirrors `PATCH /v1/notifications/{uid}/ack`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async setSeen(uid: string | Pick<Notification, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.set_seen', { uid }, {}, call);
  }

  /**
   * Marks one as settled.
   *
   * Mirrors `PATCH /v1/notifications/{uid}/done`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async setDone(uid: string | Pick<Notification, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.set_done', { uid }, {}, call);
  }
}
