/** SDK for Kubernetes on bare metal: Canonical MAAS, Spectro Cloud Palette and a pure lifecycle engine. */

import './external.js';

export * from './error.js';
export type { CallOptions } from './call.js';
export { type Logger, type LogRecord, setLogger } from './log.js';
export { Endless, List, Pages } from './list.js';
export { ANY } from './plain-data.js';
export type { AnyCall } from './maas.js';
export { type Fields, Response, ResponseLog, type ResponseMeta } from './response.js';
export { Secret } from './secret.js';
export type { WaitOptions, WaitProgress } from './wait.js';
export * as maas from './maas.js';
export * as palette from './palette.js';
export * as clusterApi from './cluster-api.js';
export * as driver from './driver.js';
export * as lifecycle from './lifecycle.js';
export * as testbed from './testbed.js';
