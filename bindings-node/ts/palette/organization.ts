// Made by `make generate` from the definitions in palette-client.

/** The login methods of an organization. Mirrors `v1LoginResponse`. */
export interface LogInMethods {
  /** The environment name of the Palette installation. */
  app_env: string;
  /** The authentication type: `password` or `sso`. */
  auth_type: string;
  /** The organization's name. */
  org_name: string;
  /** The URL to redirect users to for login. */
  redirect_url: string;
  /** The root domain of the Palette installation. */
  root_domain: string;
  /** The security mode of the Palette installation, such as FIPS. */
  security_mode: string;
  /** The single sign-on (SSO) providers that users can log in with. */
  sso_logins: SsoProvider[];
  /** The number of organizations (tenants) in the installation. */
  total_tenants: number;
}

/** A Palette organization (tenant) and its login methods. Mirrors `v1Organization`. */
export interface Organization {
  /** The authentication type: `password` or `sso`. */
  auth_type: string;
  /** The name of the organization. */
  name: string;
  /** The URL to redirect users to for login. */
  redirect_url: string;
  /** The single sign-on (SSO) providers that users can log in with. */
  sso_logins: SsoProvider[];
}

/** A single sign-on (SSO) provider that users can log in with. Mirrors `v1SsoLogin`. */
export interface SsoProvider {
  /** The display name of the SSO provider. */
  display_name: string;
  /** The URL of the SSO provider's logo. */
  logo: string;
  /** The name of the SSO provider. */
  name: string;
  /** The URL to redirect users to for login. */
  redirect_uri: string;
}
