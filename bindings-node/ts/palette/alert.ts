// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';

/**
 * The delivery method of an alert channel. Mirrors `v1Channel.type`.
 *
 * A newer server may return other values.
 */
export const AlertChannelType = {
  /** Sends alerts by email. */
  Email: 'email',
  /** Shows a notification in the Palette console. */
  App: 'app',
  /** Sends alerts as HTTP requests to a webhook. */
  Http: 'http',
} as const;
export type AlertChannelType = (typeof AlertChannelType)[keyof typeof AlertChannelType];

/** An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`. */
export interface AlertChannelOptions {
  /** The delivery method: email, console notification or webhook. */
  kind: AlertChannelType;
  /** Whether the channel is active. Default: true. */
  is_active?: boolean | undefined;
  /** Whether to notify all users of the project. */
  all_users?: boolean | undefined;
  /** The email addresses to notify. */
  identifiers?: Many<string> | undefined;
  /** The URL of the webhook that receives the alerts. */
  url?: string | undefined;
  /** The HTTP method of the webhook request, such as `POST`. */
  method?: string | undefined;
  /** The HTTP headers of the webhook request. */
  headers?: Record<string, string> | undefined;
  /** The body of the webhook request. */
  body?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The notification channels of an alert. Mirrors `v1AlertEntity`. */
export interface AlertOptions {
  /** The notification channels. An empty list removes the alert. */
  channels?: Many<AlertChannelOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
