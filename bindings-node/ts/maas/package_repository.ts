// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** Optional settings for a new package repository. */
export interface CreatePackageRepository {
  /** The distributions (releases) to use. Default: the machine's own release. */
  distributions?: Many<string> | undefined;
  /** The pockets to disable, such as `updates`. */
  disabled_pockets?: Many<string> | undefined;
  /** The components to disable, such as `multiverse`. */
  disabled_components?: Many<string> | undefined;
  /** Whether source packages (`deb-src`) are disabled. */
  disable_sources?: boolean | undefined;
  /** The components to enable, such as `main`. */
  components?: Many<string> | undefined;
  /** The architectures that the repository supports. */
  arches?: Many<string> | undefined;
  /** The GPG public key that verifies the repository. */
  key?: string | undefined;
  /** Whether the package repository is enabled. Default: true. */
  enabled?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An APT repository that deployed machines install packages from. */
export interface PackageRepository {
  /** The ID of the package repository. */
  id: number;
  /** The name of the package repository. */
  name: string;
  /** The URL of the repository. */
  url: string;
  /** The distributions (releases) to use. Empty means the machine's own release. */
  distributions: string[];
  /** The pockets to disable, such as `updates`. Ubuntu archives only. */
  disabled_pockets: string[];
  /** The components to disable, such as `multiverse`. Ubuntu archives only. */
  disabled_components: string[];
  /** Whether source packages (`deb-src`) are disabled. */
  disable_sources: boolean;
  /** The components to enable. Does not apply to Ubuntu archives. */
  components: string[];
  /** The architectures that the repository supports. */
  arches: string[];
  /** The GPG public key that verifies the repository. */
  key: string;
  /** Whether the package repository is enabled. */
  enabled: boolean;
  /** The API path of the package repository. */
  resource_uri: string;
}

/** The fields to update on a package repository. */
export interface UpdatePackageRepository {
  /** The new name of the package repository. */
  name?: string | undefined;
  /** The URL of the repository. */
  url?: string | undefined;
  /** The distributions (releases) to use from the repository. */
  distributions?: Many<string> | null | undefined;
  /** The pockets to disable, such as `updates`. */
  disabled_pockets?: Many<string> | null | undefined;
  /** The components to disable, such as `multiverse`. */
  disabled_components?: Many<string> | null | undefined;
  /** Whether source packages (`deb-src`) are disabled. */
  disable_sources?: boolean | undefined;
  /** The components to enable, such as `main`. */
  components?: Many<string> | null | undefined;
  /** The architectures that the repository supports. */
  arches?: Many<string> | null | undefined;
  /** The GPG public key that verifies the repository. */
  key?: string | null | undefined;
  /** Whether the package repository is enabled. */
  enabled?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the APT repositories that machines install packages from. */
export class PackageRepositories extends Calls {
  /**
   * Lists all package repositories.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<PackageRepository>> {
    return this._list('PackageRepositories.list', {}, {}, call);
  }

  /**
   * Gets a package repository.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async get(repository: number | Pick<PackageRepository, 'id'>, call?: CallOptions): Promise<PackageRepository> {
    return this._value('PackageRepositories.get', { repository }, {}, call);
  }

  /**
   * Adds a package repository. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  create(given: (AnyCase<{ name: string; url: string }> & AnyCase<CreatePackageRepository> & CallOptions)): Promise<PackageRepository>;
  create(name: string, url: string, options?: AnyCase<CreatePackageRepository> & CallOptions, call?: CallOptions): Promise<PackageRepository>;
  async create(
    name: string | (AnyCase<{ name: string; url: string }> & AnyCase<CreatePackageRepository> & CallOptions),
    url?: string,
    options?: AnyCase<CreatePackageRepository> & CallOptions,
    call?: CallOptions,
  ): Promise<PackageRepository> {
    return this._value('PackageRepositories.create', named({ name, url }), options, call);
  }

  /**
   * Updates a package repository. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async update(
    repository: number | Pick<PackageRepository, 'id'>,
    options?: AnyCase<UpdatePackageRepository> & CallOptions,
    call?: CallOptions,
  ): Promise<PackageRepository> {
    return this._value('PackageRepositories.update', { repository }, options, call);
  }

  /**
   * Deletes a package repository. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async delete(repository: number | Pick<PackageRepository, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('PackageRepositories.delete', { repository }, {}, call);
  }
}
