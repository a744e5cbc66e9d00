/**
 * A testbed that has overridden the environment variables. If several overlap, the most recent running testbed takes
 * effect.
 */

interface Simulation {
  readonly servers: object;
  /** The previous value of each environment variable. */
  readonly before: Map<string, string | undefined>;
}

// Copies of the package share the environment.
const KEY = Symbol.for('palette-maas.simulations');
const running = ((globalThis as { [KEY]?: Simulation[] })[KEY] ??= []);

/** @internal Returns the testbed that the environment currently points to, if any. */
export function simulatedServers(): object | undefined {
  return running.at(-1)?.servers;
}

/** @internal Points the environment to a testbed. Returns a function that restores the variables. */
export function simulate(servers: object, variables: Record<string, string>): () => void {
  const simulation = { servers, before: new Map(Object.keys(variables).map((name) => [name, process.env[name]])) };
  for (const [name, value] of Object.entries(variables)) {
    if (value === '') delete process.env[name];
    else process.env[name] = value;
  }
  running.push(simulation);
  return () => {
    const index = running.indexOf(simulation);
    running.splice(index, 1);
    for (const [name, value] of simulation.before) {
      // A later testbed saved this testbed's values, and must restore the earlier ones instead.
      const next = running.slice(index).find(({ before }) => before.has(name));
      if (next) next.before.set(name, value);
      else if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  };
}

const ORIGINS = Symbol.for('palette-maas.simulator-origins');
const origins = ((globalThis as { [ORIGINS]?: Set<string> })[ORIGINS] ??= new Set());

/** Records that a URL belongs to a simulator of this process. */
export function addSimulator(url: string): void {
  origins.add(new URL(url).origin);
}

/** For a URL that was just read from the environment, returns a test of whether a simulator has replaced it since. */
export function watchReplacement(url: string): () => boolean {
  const known = [...running];
  return () => !origins.has(new URL(url).origin) && running.some((simulation) => !known.includes(simulation));
}
