// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List } from '../calls.js';

/** A file that a user has stored in MAAS. Each user has a separate set of files. */
export interface File {
  /** The file name. May contain slashes. */
  filename: string;
  /** A URI from which anyone can download the file without an API key. */
  anon_resource_uri: string;
  /** The file content, base64-encoded. Not included in list results. */
  content: string | null;
  /** The API path of the file. */
  resource_uri: string;
}

/** Manages the files that the current user has stored in MAAS. */
export class Files extends Calls {
  /**
   * Lists your files, optionally only those whose names start with `prefix`.
   *
   * @throws The errors that any API call can return.
   */
  async list(options?: { prefix?: string | undefined } & CallOptions, call?: CallOptions): Promise<List<File>> {
    return this._list('Files.list', {}, options, call);
  }

  /**
   * Gets a file with its base64-encoded content. Use `Files.read` to get the raw bytes.
   *
   * @throws `NOT_FOUND` if there is no such file.
   */
  async get(filename: string | Pick<File, 'filename'>, call?: CallOptions): Promise<File> {
    return this._value('Files.get', { filename }, {}, call);
  }

  /**
   * Downloads the content of a file.
   *
   * @throws `NOT_FOUND` if the file does not exist.
   */
  async read(filename: string | Pick<File, 'filename'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Files.read', { filename }, {}, call);
  }

  /**
   * Downloads a file without credentials, using the secret key in its `anon_resource_uri`.
   *
   * @throws `NOT_FOUND` if the file does not exist.
   */
  async readByKey(key: string, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Files.read_by_key', { key }, {}, call);
  }

  /**
   * Uploads a file of at most 10 MiB. Replaces an existing file with the same name.
   *
   * @throws The errors that any API call can return.
   */
  async create(filename: string, content: string | Uint8Array, call?: CallOptions): Promise<void> {
    await this._value('Files.create', { filename, content }, {}, call);
  }

  /** Deletes a file. Returns whether it existed. */
  async delete(filename: string | Pick<File, 'filename'>, call?: CallOptions): Promise<boolean> {
    return this._value('Files.delete', { filename }, {}, call);
  }
}
