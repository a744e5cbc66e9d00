// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { User } from './user.js';

/**
 * How urgent a notification is.
 *
 * Newer servers may send others.
 */
export const NotificationCategory = {
  /** Something failed. */
  Error: 'error',
  /** Something may fail. */
  Warning: 'warning',
  /** Something was done. */
  Success: 'success',
  /** Good to know. */
  Info: 'info',
} as const;
export type NotificationCategory = (typeof NotificationCategory)[keyof typeof NotificationCategory];

/** Beside its text, what a new notification has. */
export interface CreateNotification {
  /** A name of the sender's choice. */
  ident?: string | undefined;
  /** Values for `{name}` in the text. */
  context?: Record<string, unknown> | undefined;
  /** How urgent it is. */
  category?: NotificationCategory | undefined;
  /** The number of the one user who sees it. */
  user?: number | undefined;
  /** Whether all users see it. */
  users?: boolean | undefined;
  /** Whether all administrators see it. */
  admins?: boolean | undefined;
  /** Whether it can be put away. Default true. */
  dismissable?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A notification in MAAS's web page. */
export interface Notification {
  /** The number. */
  id: number;
  /** A name of the sender's choice. */
  ident: string | null;
  /** The text; `{name}` stands for a value of `context`. */
  message: string;
  /** Values for the text. */
  context: Record<string, unknown>;
  /** How urgent it is. */
  category: NotificationCategory;
  /** The one user who sees it. */
  user: User | null;
  /** Whether all users see it. */
  users: boolean;
  /** Whether all administrators see it. */
  admins: boolean;
  /** Whether it can be put away. */
  dismissable: boolean;
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a notification. */
export interface UpdateNotification {
  /** The text. */
  message?: string | undefined;
  /** A name of the sender's choice. */
  ident?: string | undefined;
  /** Values for `{name}` in the text. */
  context?: Record<string, unknown> | undefined;
  /** How urgent it is. */
  category?: NotificationCategory | undefined;
  /** The number of the one user who sees it. */
  user?: number | undefined;
  /** Whether all users see it. */
  users?: boolean | undefined;
  /** Whether all administrators see it. */
  admins?: boolean | undefined;
  /** Whether it can be put away. */
  dismissable?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Notifications in MAAS's web page. */
export class Notifications extends Calls {
  /**
   * The notifications that the user sees.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Notification>> {
    return this._list('Notifications.list', {}, {}, call);
  }

  /**
   * One notification.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async get(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<Notification> {
    return this._value('Notifications.get', { notification }, {}, call);
  }

  /**
   * Shows a notification. Needs an administrator.
   *
   * @throws Those of any call.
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
   * Changes a notification. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is none.
   */
  async update(notification: number | Pick<Notification, 'id'>, options?: UpdateNotification & CallOptions, call?: CallOptions): Promise<Notification> {
    return this._value('Notifications.update', { notification }, options, call);
  }

  /**
   * Puts a notification away for the user.
   *
   * @throws `SERVER_ERROR` if it cannot be put away.
   */
  async dismiss(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('Notifications.dismiss', { notification }, {}, call);
  }

  /**
   * Deletes a notification. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  async delete(notification: number | Pick<Notification, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Notifications.delete', { notification }, {}, call);
  }
}
