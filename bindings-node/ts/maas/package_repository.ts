// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** Beside name and address, what a new repository has. */
export interface CreatePackageRepository {
  /** Which releases it has. Default: that of the machine. */
  distributions?: Many<string> | undefined;
  /** Pockets that are left out. */
  disabled_pockets?: Many<string> | undefined;
  /** Components that are left out. */
  disabled_components?: Many<string> | undefined;
  /** Whether sources are left out. */
  disable_sources?: boolean | undefined;
  /** Its components. */
  components?: Many<string> | undefined;
  /** The architectures. */
  arches?: Many<string> | undefined;
  /** The key that signs it. */
  key?: string | undefined;
  /** Whether it is used. Default true. */
  enabled?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where machines get their packages. */
export interface PackageRepository {
  /** The number. */
  id: number;
  /** The name. */
  name: string;
  /** The address. */
  url: string;
  /** Which releases it has; empty for that of the machine. */
  distributions: string[];
  /** Pockets that are left out, e.g. `updates`; of Ubuntu's own only. */
  disabled_pockets: string[];
  /** Components that are left out, e.g. `multiverse`; of Ubuntu's own only. */
  disabled_components: string[];
  /** Whether sources are left out. */
  disable_sources: boolean;
  /** Its components; not of Ubuntu's own. */
  components: string[];
  /** The architectures. */
  arches: string[];
  /** The key that signs it. */
  key: string;
  /** Whether it is used. */
  enabled: boolean;
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a repository. */
export interface UpdatePackageRepository {
  /** A new name. */
  name?: string | undefined;
  /** The address. */
  url?: string | undefined;
  /** Which releases it has. */
  distributions?: Many<string> | null | undefined;
  /** Pockets that are left out. */
  disabled_pockets?: Many<string> | null | undefined;
  /** Components that are left out. */
  disabled_components?: Many<string> | null | undefined;
  /** Whether sources are left out. */
  disable_sources?: boolean | undefined;
  /** Its components. */
  components?: Many<string> | null | undefined;
  /** The architectures. */
  arches?: Many<string> | null | undefined;
  /** The key that signs it. */
  key?: string | null | undefined;
  /** Whether it is used. */
  enabled?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where machines get their packages. */
export class PackageRepositories extends Calls {
  /**
   * All repositories.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<PackageRepository>> {
    return this._list('PackageRepositories.list', {}, {}, call);
  }

  /**
   * One repository.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async get(repository: number | Pick<PackageRepository, 'id'>, call?: CallOptions): Promise<PackageRepository> {
    return this._value('PackageRepositories.get', { repository }, {}, call);
  }

  /**
   * Adds a repository. Needs an administrator.
   *
   * @throws Those of any call.
   */
  create(given: ({ name: string; url: string } & CreatePackageRepository & CallOptions)): Promise<PackageRepository>;
  create(name: string, url: string, options?: CreatePackageRepository & CallOptions, call?: CallOptions): Promise<PackageRepository>;
  async create(
    name: string | ({ name: string; url: string } & CreatePackageRepository & CallOptions),
    url?: string,
    options?: CreatePackageRepository & CallOptions,
    call?: CallOptions,
  ): Promise<PackageRepository> {
    return this._value('PackageRepositories.create', named({ name, url }), options, call);
  }

  /**
   * Changes a repository. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async update(
    repository: number | Pick<PackageRepository, 'id'>,
    options?: UpdatePackageRepository & CallOptions,
    call?: CallOptions,
  ): Promise<PackageRepository> {
    return this._value('PackageRepositories.update', { repository }, options, call);
  }

  /**
   * Deletes a repository. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such package repository.
   */
  async delete(repository: number | Pick<PackageRepository, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('PackageRepositories.delete', { repository }, {}, call);
  }
}
