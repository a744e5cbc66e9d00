// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { User } from './user.js';

/**
 * The severity of a notification.
 *
 * A newer server may return other values.
 */
export const NotificationCategory = {
  /** An error notification. */
  Error: 'error',
  /** A warning notification. */
  Warning: 'warning',
  /** A notification that an operation succeeded. */
  Success: 'success',
  /** An informational notification. */
  Info: 'info',
} as const;
export type NotificationCategory = (typeof NotificationCategory)[keyof typeof NotificationCategory];

/** Optional settings for a new notification. */
export interface CreateNotification {
  /** An identifier chosen by the creator of the notification. */
  ident?: string | undefined;
  /** The values for `{name}` placeholders in the message. */
  context?: Record<string, unknown> | undefined;
  /** The severity of the notification. */
  category?: NotificationCategory | undefined;
  /** The ID of the user to show the notification to. */
  user?: number | undefined;
  /** Whether the notification is shown to all users. */
  users?: boolean | undefined;
  /** Whether the notification is shown to all admins. */
  admins?: boolean | undefined;
  /** Whether users can dismiss the notification. Default: true. */
  dismissable?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A notification that is shown in the MAAS web UI. */
export interface Notification {
  /** The ID of the notification. */
  id: number;
  /** An identifier chosen by the creator of the notification. */
  ident: string | null;
  /** The message text. `{name}` placeholders are filled from `context`. */
  message: string;
  /** The values for the placeholders in the message. */
  context: Record<string, unknown>;
  /** The severity of the notification. */
  category: NotificationCategory;
  /** The user who sees the notification, if it targets one user. */
  user: User | null;
  /** Whether the notification is shown to all users. */
  users: boolean;
  /** Whether the notification is shown to all admins. */
  admins: boolean;
  /** Whether users can dismiss the notification. */
  dismissable: boolean;
  /** The API path of the notification. */
  resource_uri: string;
}

/** The fields to update on a notification. */
export interface UpdateNotification {
  /** The text of the notification. */
  message?: string | undefined;
  /** An identifier chosen by the creator of the notification. */
  ident?: string | undefined;
  /** The values for `{name}` placeholders in the message. */
  context?: Record<string, unknown> | undefined;
  /** The severity of the notification. */
  category?: NotificationCategory | undefined;
  /** The ID of the user to show the notification to. */
  user?: number | undefined;
  /** Whether the notification is shown to all users. */
  users?: boolean | undefined;
  /** Whether the notification is shown to all admins. */
  admins?: boolean | undefined;
  /** Whether users can dismiss the notification. */
  dismissable?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages notifications in the MAAS web UI. */
export class Notifications extends Calls {
  /**
   * Lists the notifications that are visible to you.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Notification>> {
    return this._list('Notifications.list', {}, {}, call);
  }

  /**
   * Gets a notification.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async get(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<Notification> {
    return this._value('Notifications.get', { notification }, {}, call);
  }

  /**
   * Creates a notification. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  create(
    message: string | ({ message: string } & CreateNotification & CallOptions),
    options?: CreateNotification & CallOptions,
    call?: CallOptions,
  ): Promise<Notification>;
  create(message: string, options?: CreateNotification & CallOptions, call?: CallOptions): Promise<Notification>;
  async create(
    message: string | ({ message: string } & CreateNotification & CallOptions),
    options?: CreateNotification & CallOptions,
    call?: CallOptions,
  ): Promise<Notification> {
    return this._value('Notifications.create', named({ message }), options, call);
  }

  /**
   * Updates a notification. Requires admin permissions.
   *
   * @throws `NOT_FOUND` if the notification does not exist.
   */
  async update(notification: number | Pick<Notification, 'id'>, options?: UpdateNotification & CallOptions, call?: CallOptions): Promise<Notification> {
    return this._value('Notifications.update', { notification }, options, call);
  }

  /**
   * Dismisses a notification for the current user.
   *
   * @throws `SERVER_ERROR` if the notification cannot be dismissed.
   */
  async dismiss(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.dismiss', { notification }, {}, call);
  }

  /**
   * Deletes a notification. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async delete(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Notifications.delete', { notification }, {}, call);
  }
}
