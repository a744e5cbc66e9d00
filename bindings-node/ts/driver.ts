/** Checks, creates, updates and deletes Kubernetes clusters on MAAS machines. */

import './external.js';

import { withSnakeCase } from './any-case.js';
import { open, stringify } from './call.js';
import { decided } from './decisive.js';
import { DocumentSet, type SetApplyOptions, setArgument, type SetLimits, setPreviewArgument, type SetScheduleOptions, startSetOperation } from './document-set.js';
import { ClusterDocument, type ClusterInput, GatewayDocument, type GatewayDocumentInput, kindOf, ProfileDocument, type ProfileDocumentInput, targetOf, written } from './documents.js';
import { runQuery, watchClients } from './driver-calls.js';
import { invalidInput } from './error.js';
import type {
  AppliedCluster, ClusterPreview, DeletedCluster, DeletionPreview, GatewayQuestion,
  GatewayStep, InstalledGateway, DriverStatus as Status, MachineHolders, MachineSet, ObservedNode,
  Preflight, Resource, RepairedMachines, RepairPreview, ReplacedNodes, ServicedPools, ServicePreview, World,
} from './lifecycle-types.js';
import type { AppliedProfile, DeletedProfile, ProfilePreview, SetCheck, SetOutcome, SetPreview } from './lifecycle-types.js';
import { explainGuessedMethods } from './guessed-methods.js';
import { Client as MaasClient } from './maas.js';
import { environment, lifecycle, NativeDriver } from './native.js';
import {
  APPLY_LIMITS, APPLY_OPTIONS, type ApplyOptions, APPROVALS, CLUSTER_LIMITS, type GatewayApplyOptions, givenNames, LIMITS, type OperationLimits, type OperationOptions, type PruneOptions,
  rejectUnknown, splitLimits,
  type AllowOptions, type SecretOptions, withRunOption,
} from './operation-options.js';
import { Operation, type Wanted } from './operation.js';
import { type Cluster, type ClusterSummary, type Gateway, Client as PaletteClient } from './palette.js';
import { optionsOf } from './plain-data.js';
import { Secret } from './secret.js';
import { clusterRepairOf, type ClusterRepairOptions, type ClusterServiceOptions, clusterServiceOf, setOf } from './service.js';

export { type AnyDocument, type DocumentInput, DocumentSet, type DocumentSource, type PlannedDocument, type ReadOptions, type SetApplyOptions, type SetLimits, type SetPlan, type SetScheduleOptions } from './document-set.js';
export { ClusterDocument, type ClusterInput, type DescriptiveField, GatewayDocument, type GatewayDocumentInput, ProfileDocument, type ProfileDocumentInput, type WithPatches, type WithUndefined, Written } from './documents.js';
export type { AllowOptions, ApplyLimits, ApplyOptions, GatewayApplyOptions, OperationLimits, OperationOptions, PruneOptions, SecretOptions } from './operation-options.js';
export { Operation, OperationStopped } from './operation.js';
export type { DocumentCheck, DocumentKind, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview } from './lifecycle-types.js';
export type {
  Risk, SavedPlan, AppliedCluster, ClusterChange, ClusterPreview, DeletedCluster, DeletionPreview, Difference, Event, GatewayQuestion, InstalledGateway, Leftover, DriverStatus as Status, Plan,
  Preflight, Problem, Resource, RepairedMachines, RepairPreview, ReplacedNodes, ServicedPools, ServicePreview,
} from './lifecycle-types.js';
export type { AppliedProfile, DeletedProfile, PackManifest, PackValueChange, ProfileChange, ProfilePack, ProfilePreview, VariableDefinition } from './lifecycle-types.js';
export type { HeldMachine, HolderKind, MachineHolders } from './lifecycle-types.js';
export type { AffectedResource, Endpoints, ObservedCondition, ObservedMachine, UnhealthyMachine } from './lifecycle-types.js';
/** The types of the fields in a document. */
export type {
  AddonProfile, BindingSubject, NamespaceDocument, ProfileScope, RoleBindingDocument, SecretVariable,
  BackupPolicy, CloudAccount, ClusterProfile, ControlPlaneDocument, Features, ImageRegistry, MaasAccess, MachineRequirements, NetworkDocument, ObservedNode, OsPatching, PackOverride,
  PaletteAccess, Proxy, Scan, ScanPolicy, SecretSource, Strategy, Taint, WorkerPoolDocument,
} from './lifecycle-types.js';
export type { ClusterRepairOptions, ClusterServiceOptions, RepairOptions, ServiceOptions } from './service.js';

/** Return this value from the `ask` callback of {@link Driver.gatewayWizard} to go back to the previous prompt. */
export const BACK: unique symbol = Symbol('back');

/** A cluster as the Palette client returns it. */
export type ListedCluster = Cluster | ClusterSummary;

/** Options for {@link Driver.upgradeGateway}. */
export type GatewayUpgradeOptions = Pick<ApplyOptions, 'ignoreBlockers' | 'maxLost' | 'plan' | 'signal' | 'timeoutMs'>;

/** Options for {@link Driver.scale}. You can omit `pool` if the cluster has only one worker pool. */
export type ScaleOptions = { pool?: string } & Pick<ApplyOptions, 'maxLost' | 'plan' | 'signal' | 'timeoutMs'>;

/** The nodes that {@link Driver.replace} replaces. Set either `nodes` or `pool`. */
export interface ReplaceSelection {
  /** The nodes to replace, by hostname or MAAS system ID. */
  nodes?: readonly string[];
  /** The node pool whose nodes are all replaced. */
  pool?: string;
  /**
   * The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a MAAS administrator's
   * key, a spare machine for each node, and a node pool that names a resource pool.
   */
  keepOut?: string;
}

/** Options for {@link Driver.replace}. */
export interface ReplaceOptions extends ReplaceSelection, Pick<ApplyOptions, 'approveRepave' | 'maxLost' | 'plan' | 'signal' | 'timeoutMs'> {
  /** Cancels the cluster's unfinished replacements instead. Their remaining nodes stay. */
  cancel?: boolean;
}

const SELECTION = ['nodes', 'pool', 'keepOut'];

/** Separates the selection of a replacement from the other options. */
function splitSelection<T extends ReplaceSelection>(what: T, options?: OperationOptions): [object, Omit<T, keyof ReplaceSelection>] {
  const given = { ...optionsOf(what), ...optionsOf(options) };
  decided(given, 'keepOut');
  const { nodes, pool, keepOut, ...others } = given;
  return [{ nodes, pool, keep_out: keepOut }, others];
}

/** Builds an operation's request, separating the limits from the operation's own options. */
function withLimits(document: object, own: object, options?: OperationOptions, extra: unknown[] = []): Wanted {
  const limits: Record<string, unknown> = {};
  const others: Record<string, unknown> = {};
  for (const [name, value] of Object.entries({ ...optionsOf(own), ...optionsOf(options) })) (CLUSTER_LIMITS.includes(name) ? limits : others)[name] = value;
  // An option for another kind of document may be `undefined`. An unknown one may not, because it can be meant as a limit.
  const names = [...givenNames(others), ...Object.keys(others).filter((name) => !APPLY_OPTIONS.includes(name))];
  rejectUnknown(names, [...APPROVALS, ...CLUSTER_LIMITS, ...(extra.length > 0 ? ['manifest', 'bootstrapKubeconfig'] : [])], 'apply');
  return { given: [written(document), withSnakeCase(others, APPROVALS), ...extra], options: limits, known: CLUSTER_LIMITS };
}

/** Options for creating a {@link Driver}. */
export interface DriverOptions {
  /**
   * The MAAS API key for the Palette gateway to use. Required only if the driver has to create the cloud account.
   * Palette stores this key. `undefined` is rejected, because it usually indicates an unset variable.
   */
  maasApiKey?: string | Secret | undefined;
  /** The URL at which the Palette gateway reaches MAAS. Default: the MAAS client's URL. */
  maasEndpoint?: string;
  /**
   * Kubeconfig, with one context, of the temporary cluster to which the driver applies a new gateway's manifest.
   * `check()` and `preview()` test that cluster. Default: you apply the manifest.
   */
  bootstrapKubeconfig?: string | undefined;
  /**
   * Send MAAS no request, and add and remove nodes without the checks that need it. Palette may then release a machine
   * that is in maintenance, or allocate one whose disks a machine pool keeps. Default: false.
   */
  withoutMaas?: boolean | undefined;
  /** Polling interval during an operation, in milliseconds on the MAAS client's clock. Default: 20,000, and 50,000 in a long wait. */
  intervalMs?: number | undefined;
  /**
   * Maximum duration of an operation, in milliseconds. Default: 24 hours, or twice the planned duration if that is
   * longer.
   */
  timeoutMs?: number | undefined;
}

/** Options for {@link Driver.clusterApi}: the MAAS client and the management cluster. */
export interface ClusterApiOptions {
  /** A client for the MAAS region that the provider allocates machines from. The driver uses this client's clock. */
  maas: MaasClient;
  /**
   * Path of the management cluster's kubeconfig.
   *
   * Default: the same as `kubectl`, which is the files in `KUBECONFIG`, or `~/.kube/config`, or the service account
   * inside a pod.
   */
  kubeconfig?: string;
  /** The kubeconfig context to use. Default: the current context. */
  context?: string;
  /**
   * The namespace for the Cluster API objects, created if it does not exist. Default: the namespace of the context, or
   * `default`.
   */
  namespace?: string;
  /** Polling interval during an operation, in milliseconds on the MAAS client's clock. Default: 20,000, and 50,000 in a long wait. */
  intervalMs?: number | undefined;
  /**
   * Maximum duration of an operation, in milliseconds. Default: 24 hours, or twice the planned duration if that is
   * longer.
   */
  timeoutMs?: number | undefined;
}

function maasFromEnv(isSkipped?: boolean): MaasClient | null {
  try {
    const client = new MaasClient();
    // A client reads its settings on first use.
    void client._connection.native;
    return client;
  } catch (error) {
    const variables = Object.fromEntries(Object.entries(process.env).filter(([name]) => name.startsWith('MAAS_')));
    if (!isSkipped && open(lifecycle('is_maas_configured', [stringify({ variables })]))) throw error;
    return null;
  }
}

/** Passed to the constructor instead of a Palette client to select Cluster API. */
class ManagementCluster {
  constructor(readonly places: object) {}
}

/** Options for {@link Driver.forceDelete}. */
export interface ForceDeleteOptions extends OperationOptions {
  /** The reason for the force delete, which is recorded. */
  reason: string;
}

/**
 * Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.
 *
 * Describe the cluster in a {@link ClusterDocument}. Then call `check()` to validate it, `preview()` to see the plan,
 * and `apply()` to make the changes. Methods that make changes return an {@link Operation}. The driver is stateless:
 * each call reads the current state from MAAS and Palette. Use {@link Driver.clusterApi} to work without Palette.
 *
 * ```ts
 * import { maas, palette } from 'palette-maas';
 * import { ClusterDocument, Driver } from 'palette-maas/driver';
 *
 * // Palette stores this key in the cloud account that the driver creates.
 * const driver = new Driver(new maas.Client(), new palette.Client(), { maasApiKey: process.env.MAAS_API_KEY });
 * const document = await ClusterDocument.read('cluster.yaml');
 * const preview = await driver.preview(document);
 * console.log(preview);
 * await driver.apply(document, { plan: preview });
 * console.log(await driver.status(document));
 * ```
 */
export class Driver {
  readonly #native = new NativeDriver();

  static {
    explainGuessedMethods(Driver.prototype, () => 'Driver');
  }

  /** Creates an instance whose servers and API keys come from the environment variables. Those of MAAS are optional. */
  static fromEnv(options?: DriverOptions): Driver {
    return new Driver(maasFromEnv(options?.withoutMaas), new PaletteClient(), options);
  }

  /** Creates a driver whose MAAS and Palette clients are configured from environment variables. */
  constructor();
  /**
   * Creates a driver from a MAAS client and a Palette client that is scoped to the project to work in.
   *
   * If `maas` is `null`, the driver uses only Palette, and adds or removes nodes only if `withoutMaas` is set.
   */
  constructor(maas: MaasClient | null, palette: PaletteClient, options?: DriverOptions);
  constructor(...given: unknown[]) {
    const all = given.length > 0 ? given : [maasFromEnv(), new PaletteClient()];
    const [maas, palette] = all as [MaasClient | null, PaletteClient];
    const options = optionsOf(all[2] as DriverOptions | undefined);
    if ((palette as unknown) instanceof ManagementCluster) {
      if (!(maas instanceof MaasClient)) throw invalidInput('`maas` must be a MAAS client');
      const { places } = palette as unknown as ManagementCluster;
      open(this.#native.openClusterApi(maas._connection.native, stringify(places), stringify(options), environment()));
      watchClients(this.#native, maas._connection);
      return;
    }
    if (!(maas === null || maas instanceof MaasClient) || !(palette instanceof PaletteClient)) {
      throw invalidInput('expected a MAAS client and a Palette client, in this order');
    }
    decided(options, 'maasApiKey', 'maasEndpoint');
    open(this.#native.open(maas?._connection.native, palette._connection.native, stringify(options)));
    watchClients(this.#native, ...(maas ? [maas._connection] : []), palette._connection);
  }

  /**
   * Creates a driver that manages clusters through Cluster API and its MAAS provider, without Palette.
   *
   * {@link Driver.check}, {@link Driver.preview}, {@link Driver.apply}, {@link Driver.delete}, {@link Driver.describe}
   * and {@link Driver.kubeconfig} accept the same documents and return the same types as they do with Palette.
   *
   * ```ts
   * import { maas } from 'palette-maas';
   * import { ClusterDocument, Driver } from 'palette-maas/driver';
   *
   * const driver = Driver.clusterApi({ maas: new maas.Client(), kubeconfig: 'management.kubeconfig' });
   * console.log(await driver.check(await ClusterDocument.read('cluster.yaml')));
   * ```
   */
  static clusterApi(options: ClusterApiOptions): Driver {
    const given = optionsOf(options);
    decided(given, 'kubeconfig', 'context', 'namespace');
    const { maas, kubeconfig, context, namespace, ...others } = given;
    const places = new ManagementCluster({ kubeconfig, context, namespace });
    return new Driver(maas, places as unknown as PaletteClient, others);
  }

  /** Checks every document of a set against what the earlier documents will leave. Changes nothing. */
  check(documents: DocumentSet, options?: OperationOptions & AllowOptions): Promise<SetCheck>;
  /**
   * Checks every prerequisite of {@link Driver.apply} and reports all findings together. Changes nothing.
   *
   * Accepts a cluster, gateway or profile document, whether or not the cluster exists. For an existing cluster, a finding is an
   * error only if it prevents the update. With Cluster API, checks that need the management cluster are skipped if it
   * is unreachable.
   */
  check(document: ClusterInput | GatewayDocumentInput | ProfileDocumentInput, options?: OperationOptions): Promise<Preflight>;
  async check(document: ClusterInput | GatewayDocumentInput | ProfileDocumentInput | DocumentSet, options?: OperationOptions & AllowOptions): Promise<Preflight | SetCheck> {
    if (document instanceof DocumentSet) return this.#ask<SetCheck>('check', 'SetCheck', ...withRunOption('allow', setArgument(document), options));
    return this.#ask('check', 'Preflight', written(document), options);
  }

  /** Returns one plan for a set, in which each free machine counts for one document. Changes nothing. */
  preview(documents: DocumentSet, options?: OperationOptions & AllowOptions & PruneOptions & SetScheduleOptions): Promise<SetPreview>;
  /** Returns what applying a profile document would publish, without changing anything. */
  preview(document: ProfileDocumentInput, options?: OperationOptions): Promise<ProfilePreview>;
  /**
   * Returns the plan for {@link Driver.apply}, without changing anything.
   *
   * Accepts a cluster or gateway document. The result shows which nodes would be replaced and whether that needs
   * approval. `blockers` lists the problems that would prevent the operation.
   */
  preview(document: ClusterInput | GatewayDocumentInput, options?: OperationOptions & PruneOptions): Promise<ClusterPreview>;
  async preview(document: ClusterInput | GatewayDocumentInput | ProfileDocumentInput | DocumentSet, options?: OperationOptions & AllowOptions & PruneOptions): Promise<ClusterPreview | ProfilePreview | SetPreview> {
    if (document instanceof DocumentSet) {
      const asked = setPreviewArgument(document, options);
      return this.#ask<SetPreview>('preview', 'SetPreview', asked.argument, asked.options);
    }
    const result = kindOf(document) === 'profile' ? 'ProfilePreview' : 'ClusterPreview';
    return this.#ask('preview', result, ...withRunOption('prune', written(document), options));
  }

  /** Exports an installed gateway as a document, which refers to environment variables for its secrets. */
  async describeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<GatewayDocument> {
    return GatewayDocument._of(await this.#ask('describe_gateway', 'GatewayDocument', targetOf(gateway), options));
  }

  /** Exports a cluster profile, such as `'base@1.2.0'`, as a document. Without a version, exports the highest. */
  async describeProfile(profile: string | ProfileDocumentInput, options?: OperationOptions & SecretOptions): Promise<ProfileDocument> {
    return new ProfileDocument(await this.#ask('describe_profile', 'ProfileDocument', ...withRunOption('showSecrets', targetOf(profile), options)));
  }

  /** Exports the version of a cluster profile that a document names. */
  describe(profile: ProfileDocumentInput, options?: OperationOptions & SecretOptions): Promise<ProfileDocument>;
  /** Exports a gateway. To pass its name, use {@link Driver.describeGateway}. */
  describe(gateway: GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<GatewayDocument>;
  /**
   * Exports a running cluster as a document. Applying the document changes nothing. Use `toYaml()` to save it.
   *
   * With `patches`, pack overrides have a `patch` in place of `values` wherever it gives the same result.
   */
  describe(cluster: string | ClusterInput | ListedCluster, options?: OperationOptions & SecretOptions & { patches?: boolean }): Promise<ClusterDocument>;
  async describe(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway | ProfileDocumentInput, options?: OperationOptions & SecretOptions & { patches?: boolean }): Promise<ClusterDocument | GatewayDocument | ProfileDocument> {
    const { patches, ...others } = optionsOf(options);
    if (kindOf(cluster) === 'profile') return this.describeProfile(cluster as ProfileDocumentInput, others);
    if (kindOf(cluster) === 'gateway') return this.describeGateway(cluster as GatewayDocumentInput, others);
    return ClusterDocument._of(await this.#ask(patches ? 'describe_with_patches' : 'describe', 'ClusterDocument', ...withRunOption('showSecrets', targetOf(cluster), others)));
  }

  /** Lists every allocated or deployed machine with what holds it, according to MAAS and this back end. */
  async machineHolders(options?: OperationOptions): Promise<MachineHolders> {
    return this.#ask('machine_holders', 'MachineHolders', null, options);
  }

  /**
   * Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
   *
   * Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes a warning.
   */
  async beginMaintenance(machines: string | MachineSet, options?: OperationOptions): Promise<string[]> {
    return this.#ask('begin_maintenance', 'string', setOf(machines), options);
  }

  /** Takes machines out of maintenance, and returns their hostnames. */
  async endMaintenance(machines: string | MachineSet, options?: OperationOptions): Promise<string[]> {
    return this.#ask('end_maintenance', 'string', setOf(machines), options);
  }

  /** Returns the current nodes of a cluster. */
  async nodes(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<ObservedNode[]> {
    return (await this.status(cluster, options)).nodes;
  }

  /** Returns the current state of a cluster, with its nodes and machines. */
  async status(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<Status> {
    return this.#ask('status', 'Status', targetOf(cluster), options);
  }

  /** Returns the cluster's admin kubeconfig. The value prints as `***`; call {@link Secret.expose} to read it. */
  async kubeconfig(cluster: string | ClusterInput | ListedCluster, options?: OperationOptions): Promise<Secret> {
    return new Secret(await this.#ask<string>('kubeconfig', 'string', targetOf(cluster), options));
  }

  /**
   * Returns the resources in `created` that still exist, plus the machines of any cluster among them.
   *
   * Use it to find out what an interrupted operation left behind.
   */
  async readBack(created: readonly Resource[], options?: OperationOptions): Promise<Resource[]> {
    return this.#ask('read_back', 'Resource', created, options);
  }

  /**
   * Applies the documents of a set, one at a time, or resumes an interrupted run.
   *
   * A blocker, a missing approval or an exceeded limit in any document stops all of them before the first change. If a
   * document fails later, the others continue, and the operation then fails with its error. `details.documents` lists
   * every result.
   */
  apply(documents: DocumentSet, options?: SetApplyOptions): Operation<SetOutcome>;
  /** Creates or edits one version of a cluster profile, and publishes it. Fails if it would edit a version in use. */
  apply(document: ProfileDocumentInput, options?: OperationLimits): Operation<AppliedProfile>;
  /**
   * Installs a gateway, or updates it to match the document. An update can grow the gateway from one node to three.
   * Replacing the gateway's nodes requires `approveRepave`.
   */
  apply(document: GatewayDocumentInput, apply?: GatewayApplyOptions, options?: OperationOptions): Operation<InstalledGateway>;
  /**
   * Creates or updates the cluster to match the document, or resumes an interrupted run.
   *
   * The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
   * the preview as `plan`:
   *
   * ```ts
   * const preview = await driver.preview(document);
   * console.log(preview);
   * await driver.apply(document, { plan: preview });
   * ```
   */
  apply(document: ClusterInput, apply?: ApplyOptions, options?: OperationOptions): Operation<AppliedCluster>;
  apply(
    document: ClusterInput | GatewayDocumentInput | ProfileDocumentInput | DocumentSet, apply: GatewayApplyOptions | SetApplyOptions = {}, options?: OperationOptions,
  ): Operation<AppliedCluster> | Operation<InstalledGateway> | Operation<AppliedProfile> | Operation<SetOutcome> {
    if (document instanceof DocumentSet) return startSetOperation(this.#native, 'apply', document, [apply, options]);
    const kind = kindOf(document);
    if (kind === 'profile') return new Operation<AppliedProfile>(this.#native, 'apply', 'AppliedProfile', () => withLimits(document, apply, options));
    if (kind !== 'gateway') {
      return new Operation<AppliedCluster>(this.#native, 'apply', 'AppliedCluster', () => withLimits(document, apply, options));
    }
    return new Operation<InstalledGateway>(this.#native, 'apply', 'InstalledGateway', () => {
      const { manifest, bootstrapKubeconfig, ...others } = optionsOf(apply);
      if (manifest !== undefined && typeof manifest !== 'string') throw invalidInput('`manifest` must be a file path, as a string');
      const call = withLimits(document, others, options, [manifest ?? null]);
      if (bootstrapKubeconfig === undefined) return call;
      const limits = { ...call.options, bootstrapKubeconfig };
      return { ...call, options: limits, known: [...CLUSTER_LIMITS, 'bootstrapKubeconfig'] };
    });
  }

  /** Deletes one version of a cluster profile, given by its document or as `'base@1.2.0'`. Fails if clusters use it. */
  deleteProfile(profile: string | ProfileDocumentInput, options?: OperationLimits): Operation<DeletedProfile> {
    return new Operation(this.#native, 'delete_profile', 'DeletedProfile', () => ({ given: targetOf(profile), options, known: LIMITS }));
  }

  /** Deletes the existing resources of a set, in reverse order. If any deletion is blocked, nothing is changed. */
  delete(documents: DocumentSet, options?: SetLimits): Operation<SetOutcome>;
  /** Deletes the version of a cluster profile that a document names. */
  delete(profile: ProfileDocumentInput, options?: OperationLimits): Operation<DeletedProfile>;
  /**
   * Deletes a cluster, given by name or document, and the cloud account that was created for it.
   *
   * Waits until MAAS has released every machine, then checks for leftover resources. Fails if the cluster is still
   * provisioning; use {@link Driver.abort} in that case.
   */
  delete(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway, options?: OperationLimits): Operation<DeletedCluster>;
  delete(
    cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway | ProfileDocumentInput | DocumentSet, limits?: OperationLimits | SetLimits,
  ): Operation<DeletedCluster> | Operation<DeletedProfile> | Operation<SetOutcome> {
    if (cluster instanceof DocumentSet) return startSetOperation(this.#native, 'delete', cluster, [limits]);
    const options = limits as OperationLimits | undefined;
    if (kindOf(cluster) === 'profile') return this.deleteProfile(cluster as ProfileDocumentInput, options);
    return new Operation<DeletedCluster>(this.#native, 'delete', 'DeletedCluster', () => ({ given: targetOf(cluster), options, known: LIMITS }));
  }

  /** Returns the plan for deleting the existing resources of a set. Changes nothing. */
  previewDelete(documents: DocumentSet, options?: OperationOptions & AllowOptions): Promise<SetPreview>;
  /**
   * Lists the resources that {@link Driver.delete} would release, without changing anything.
   *
   * To approve the result, pass it back: `driver.delete('lab', { plan: preview })`. `blockers` lists the problems
   * that would prevent the deletion.
   */
  previewDelete(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway | ProfileDocumentInput, options?: OperationOptions): Promise<DeletionPreview>;
  async previewDelete(cluster: string | ClusterInput | ListedCluster | GatewayDocumentInput | Gateway | ProfileDocumentInput | DocumentSet, options?: OperationOptions & AllowOptions): Promise<DeletionPreview | SetPreview> {
    if (cluster instanceof DocumentSet) return this.#ask<SetPreview>('preview_delete', 'SetPreview', ...withRunOption('allow', setArgument(cluster), options));
    return this.#ask('preview_delete', 'DeletionPreview', targetOf(cluster), options);
  }

  /**
   * Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.
   *
   * Each node is drained first. Health checks and the provider do not replace a machine while it is out of service. The
   * first failure stops the operation, and the failed machine stays out of service. After an interruption or a repair,
   * repeat the call to continue with the remaining machines. Palette clusters support restarts only, not tests.
   */
  service(cluster: string | ClusterInput | ListedCluster, what: ClusterServiceOptions & OperationOptions & AllowOptions = {}, options?: OperationLimits & AllowOptions): Operation<ServicedPools> {
    return new Operation(this.#native, 'service', 'ServicedPools', () => {
      const [own, limits] = splitLimits(what, options);
      const { service, hooks } = clusterServiceOf(own);
      return { given: [targetOf(cluster), service], options: limits, known: [...LIMITS, 'allow'], hooks };
    });
  }

  /**
   * Repairs unreachable workers of a running cluster, following the repair policy in `allowed`.
   *
   * Also handles repair requests made with node labels. Machines listed in `machines` are repaired immediately, even if
   * they are healthy.
   */
  repair(cluster: string | ClusterInput | ListedCluster, what: ClusterRepairOptions & OperationOptions = {}, options?: OperationLimits): Operation<RepairedMachines> {
    return new Operation(this.#native, 'repair', 'RepairedMachines', () => {
      const [own, limits] = splitLimits(what, options);
      const { repair, hooks } = clusterRepairOf(own);
      return { given: [targetOf(cluster), repair], options: limits, known: LIMITS, hooks };
    });
  }

  /** Lists the unhealthy workers and the steps that {@link Driver.repair} would take. Changes nothing. */
  async previewRepair(cluster: string | ClusterInput | ListedCluster, what: ClusterRepairOptions & OperationOptions = {}, options?: OperationOptions): Promise<RepairPreview> {
    return new Operation<RepairPreview>(this.#native, 'preview_repair', 'RepairPreview', () => {
      const [own, limits] = splitLimits(what, options);
      const { repair, hooks } = clusterRepairOf(own);
      return { given: [targetOf(cluster), repair], options: limits, known: LIMITS, hooks };
    });
  }

  /**
   * Returns the plan for {@link Driver.service}, without changing anything or calling any hook.
   *
   * `blockers` lists the problems that would prevent the operation.
   */
  async previewService(cluster: string | ClusterInput | ListedCluster, what: ClusterServiceOptions & OperationOptions & AllowOptions = {}, options?: OperationOptions & AllowOptions): Promise<ServicePreview> {
    const [own, limits] = splitLimits(what, options);
    const { service, hooks } = clusterServiceOf(own);
    return this.#ask('preview_service', 'ServicePreview', ...withRunOption('allow', [targetOf(cluster), service, Object.keys(hooks)], limits));
  }

  /**
   * Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.
   *
   * Also edit the cluster's document, or the next {@link Driver.apply} restores the old size.
   */
  scale(cluster: string | ClusterInput | ListedCluster, size: number, options?: ScaleOptions): Operation<AppliedCluster> {
    return new Operation(this.#native, 'scale', 'AppliedCluster', () => {
      const { pool, ...limits } = optionsOf(options);
      return { given: [targetOf(cluster), pool ?? null, size], options: limits, known: [...APPLY_LIMITS, 'pool'] };
    });
  }

  /** Returns the plan for {@link Driver.scale}, without changing anything. */
  async previewScale(cluster: string | ClusterInput | ListedCluster, size: number, options?: { pool?: string } & OperationOptions): Promise<ClusterPreview> {
    const { pool, ...others } = optionsOf(options);
    return this.#ask('preview_scale', 'ClusterPreview', [targetOf(cluster), pool ?? null, size], others);
  }

  /** Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again. */
  resizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, options?: OperationLimits): Operation<AppliedCluster> {
    return new Operation(this.#native, 'resize_gateway', 'AppliedCluster', () => ({ given: [targetOf(gateway), size], options, known: LIMITS }));
  }

  /** Returns the plan for {@link Driver.resizeGateway}, without changing anything. */
  async previewResizeGateway(gateway: string | GatewayDocumentInput | Gateway, size: number, options?: OperationOptions): Promise<ClusterPreview> {
    return this.#ask('preview_resize_gateway', 'ClusterPreview', [targetOf(gateway), size], options);
  }

  /** Returns the current state of a gateway, with its nodes and machines. */
  async gatewayStatus(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<Status> {
    return this.#ask('gateway_status', 'Status', targetOf(gateway), options);
  }

  /** Reads a Palette cluster's state as a `World`, the input of the lifecycle engine. A document may describe a new cluster. */
  async observe(cluster: string | ClusterInput | ListedCluster, options?: OperationOptions): Promise<World> {
    return this.#ask('observe', 'World', targetOf(cluster), options);
  }

  /**
   * Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted run.
   *
   * A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its quorum. The
   * call needs `approveRepave`, or the result of {@link Driver.previewReplace} as `plan`.
   */
  replace(cluster: string | ClusterInput | ListedCluster, what: ReplaceOptions, options?: OperationOptions): Operation<ReplacedNodes> {
    return new Operation(this.#native, 'replace', 'ReplacedNodes', () => {
      const [selection, { approveRepave = false, cancel = false, ...limits }] = splitSelection(what, options);
      const given = [targetOf(cluster), { ...selection, approve_repave: approveRepave, cancel }];
      return { given, options: limits, known: [...APPLY_LIMITS, ...SELECTION, 'approveRepave', 'cancel'] };
    });
  }

  /** Returns the plan for {@link Driver.replace}, without changing anything. To approve the result, pass it as `plan`. */
  async previewReplace(cluster: string | ClusterInput | ListedCluster, what: ReplaceSelection & OperationOptions, options?: OperationOptions): Promise<ClusterPreview> {
    const [selection, others] = splitSelection(what, options);
    return this.#ask('preview_replace', 'ClusterPreview', [targetOf(cluster), selection], others);
  }

  /** Cancels a cluster that is still provisioning, and releases its resources. */
  abort(cluster: string | ClusterInput | ListedCluster, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'abort', 'DeletedCluster', () => ({ given: targetOf(cluster), options }));
  }

  /**
   * Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.
   *
   * The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver asks
   * Palette for the role of the API key first.
   */
  forceDelete(cluster: string | ClusterInput | ListedCluster, force: ForceDeleteOptions, options?: OperationOptions): Operation<DeletedCluster> {
    return new Operation(this.#native, 'force_delete', 'DeletedCluster', () => {
      const { reason, ...limits } = optionsOf(force);
      if (reason === undefined) throw invalidInput('`reason` is missing');
      return { given: [targetOf(cluster), reason], options: splitLimits(limits, options)[1] };
    });
  }

  /**
   * Deletes a private cloud gateway, given by name or document, and waits until MAAS has released its machines.
   *
   * The result's `leftovers` lists any machines that were not released, with the command that releases them.
   */
  deleteGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationLimits): Operation<DeletedCluster> {
    return new Operation(this.#native, 'delete_gateway', 'DeletedCluster', () => ({ given: targetOf(gateway), options, known: LIMITS }));
  }

  /**
   * Lists the resources that {@link Driver.deleteGateway} would release, without changing anything.
   *
   * To approve the result, pass it as `plan`. `blockers` lists the problems that would prevent the deletion.
   */
  async previewDeleteGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<DeletionPreview> {
    return this.#ask('preview_delete_gateway', 'DeletionPreview', targetOf(gateway), options);
  }

  /** Returns the plan for {@link Driver.upgradeGateway}, without changing anything. */
  async previewUpgradeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: OperationOptions): Promise<ClusterPreview> {
    return this.#ask('preview_upgrade_gateway', 'ClusterPreview', targetOf(gateway), options);
  }

  /**
   * Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.
   *
   * The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines is
   * locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted upgrade.
   */
  upgradeGateway(gateway: string | GatewayDocumentInput | Gateway, options?: GatewayUpgradeOptions): Operation<AppliedCluster> {
    return new Operation(this.#native, 'upgrade_gateway', 'AppliedCluster', () => {
      const { ignoreBlockers = false, ...limits } = optionsOf(options);
      return { given: [targetOf(gateway), { ignore_blockers: ignoreBlockers }], options: limits, known: [...APPLY_LIMITS, 'ignoreBlockers'] };
    });
  }

  /**
   * Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.
   *
   * Each prompt offers the choices that exist in your environment. `ask` is called with each prompt, including the
   * validation error if the previous answer was rejected. It returns the answer, or {@link BACK} to go back one prompt.
   */
  async gatewayWizard(ask: (question: GatewayQuestion) => unknown, options?: OperationOptions): Promise<GatewayDocument> {
    if (typeof ask !== 'function') throw invalidInput('`ask` must be a function');
    const answers: Record<string, unknown> = {};
    for (;;) {
      const step: GatewayStep = await this.#ask('gateway_question', 'GatewayStep', answers, options);
      if ('done' in step) return GatewayDocument._of(step.done);
      const { path, before } = step.ask;
      const answer = await ask(step.ask);
      if (answer === undefined) throw invalidInput(`\`ask\` returned undefined for ${path}`, 'return null to leave the field empty');
      if (answer !== BACK) answers[path] = answer;
      else for (const back of [path, before]) if (back != null) delete answers[back];
    }
  }

  /**
   * Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.
   *
   * Covers the current Palette CLI and the 2021 installer container.
   */
  async vendorInstallers(gateway: GatewayDocumentInput, options?: OperationOptions): Promise<string[]> {
    return this.#ask('vendor_installers', 'string', written(gateway), options);
  }

  async #ask<T>(name: string, kind: string, given: object | string | null, options?: OperationOptions): Promise<T> {
    return runQuery(this.#native, name, kind, given, options);
  }
}
