// Made by `make generate` from the definitions in palette-client.

/** A banner that users must accept before they log in. Mirrors `v1LoginBannerSettings`. */
export interface LoginBanner {
  /** Whether the login banner is shown. */
  is_enabled: boolean;
  /** The title of the login banner. */
  title: string;
  /** The text of the login banner. */
  message: string;
}

/** A banner that users must accept before they log in. Mirrors `v1LoginBannerSettings`. */
export interface LoginBannerOptions {
  /** Whether the login banner is shown. Default: true if `message` is set. */
  is_enabled?: boolean | undefined;
  /** The title of the login banner. */
  title?: string | undefined;
  /** The text of the login banner. */
  message?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
