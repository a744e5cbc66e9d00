/** Checks, creates, updates and deletes Kubernetes clusters on MAAS machines. */

import './external.js';

import { open, stringify } from './call.js';
import { decided } from './decisive.js';
import { GatewayDocument } from './documents.js';
import { watchClients } from './driver-calls.js';
import { DriverMethods } from './driver-methods.js';
import { invalidInput } from './error.js';
import type { GatewayQuestion, GatewayStep } from './lifecycle-types.js';
import { Client as MaasClient } from './maas.js';
import { environment, lifecycle } from './native.js';
import type { OperationOptions } from './operation-options.js';
import { type Cluster, type ClusterSummary, Client as PaletteClient } from './palette.js';
import { optionsOf } from './plain-data.js';
import type { Secret } from './secret.js';

export { type AnyDocument, type DocumentInput, DocumentSet, type DocumentSource, type PlannedDocument, type ReadOptions, type SetPlan } from './document-set.js';
export { ClusterDocument, type ClusterInput, type DescriptiveField, GatewayDocument, type GatewayDocumentInput, ProfileDocument, type ProfileDocumentInput, type WithPatches, type WithUndefined, Written } from './documents.js';
export type * from './driver-methods.js';
export type { ApprovedPlan, OperationOptions } from './operation-options.js';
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

/** Return this value from the `ask` callback of {@link Driver.gatewayWizard} to go back to the previous prompt. */
export const BACK: unique symbol = Symbol('back');

/** A cluster as the Palette client returns it. */
export type ListedCluster = Cluster | ClusterSummary;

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
export class Driver extends DriverMethods {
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
    super();
    const all = given.length > 0 ? given : [maasFromEnv(), new PaletteClient()];
    const [maas, palette] = all as [MaasClient | null, PaletteClient];
    const options = optionsOf(all[2] as DriverOptions | undefined);
    if ((palette as unknown) instanceof ManagementCluster) {
      if (!(maas instanceof MaasClient)) throw invalidInput('`maas` must be a MAAS client');
      const { places } = palette as unknown as ManagementCluster;
      this._open((native) => {
        open(native.openClusterApi(maas._connection.native, stringify(places), stringify(options), environment()));
        watchClients(native, maas._connection);
      });
      return;
    }
    if (!(maas === null || maas instanceof MaasClient) || !(palette instanceof PaletteClient)) {
      throw invalidInput('expected a MAAS client and a Palette client, in this order');
    }
    decided(options, 'maasApiKey', 'maasEndpoint');
    this._open((native) => {
      open(native.open(maas?._connection.native, palette._connection.native, stringify(options)));
      watchClients(native, ...(maas ? [maas._connection] : []), palette._connection);
    });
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

  /**
   * Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.
   *
   * Each prompt offers the choices that exist in your environment. `ask` is called with each prompt, including the
   * validation error if the previous answer was rejected. It returns the answer, or {@link BACK} to go back one prompt.
   */
  async gatewayWizard(ask: (question: GatewayQuestion) => unknown, options?: OperationOptions): Promise<GatewayDocument> {
    if (typeof ask !== 'function') throw invalidInput('`ask` must be a function');
    const answers: Record<string, unknown> = {};
    const signatures = [{ result: 'GatewayStep', options: {} }];
    const call = { name: 'gateway_question', signatures, kind: undefined, target: () => null, positional: { answers }, options: [options] };
    for (;;) {
      const step = await this._ask<GatewayStep>(call);
      if ('done' in step) return GatewayDocument._of(step.done);
      const { path, before } = step.ask;
      const answer = await ask(step.ask);
      if (answer === undefined) throw invalidInput(`\`ask\` returned undefined for ${path}`, 'return null to leave the field empty');
      if (answer !== BACK) answers[path] = answer;
      else for (const back of [path, before]) if (back != null) delete answers[back];
    }
  }
}
