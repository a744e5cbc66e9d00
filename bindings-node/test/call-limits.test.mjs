// Every asynchronous call accepts `signal` and `timeoutMs`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { lifecycle, testbed } from 'palette-maas';
import { ClusterDocument, DocumentSet, Operation } from 'palette-maas/driver';
import ts from 'typescript';

import { createDrivers, listCalls } from './driver-methods.mjs';

const servers = await testbed.start({ environment: true });
after(() => servers.stop());
await servers.injectFault({ method: '*', path: '*', kind: 'delay', ms: 600_000 });

for (const [backEnd, driver] of Object.entries(createDrivers(servers))) {
  test(`every method of the ${backEnd} driver takes a timeout and a signal`, async () => {
    const wrong = [];
    for (const [method, call] of listCalls(backEnd, driver)) {
      const signal = AbortSignal.timeout(10);
      const pending = call({ signal, timeoutMs: 60_000 });
      const aborted = await pending.catch((error) => error);
      if (!signal.aborted || ![aborted, aborted?.cause].includes(signal.reason)) wrong.push(`${method}: ${aborted}`);

      // An operation checks its timeout between polls.
      if (pending instanceof Operation) continue;
      const timedOut = await call({ timeoutMs: 30, signal: AbortSignal.timeout(10_000) }).catch((error) => error);
      if (timedOut?.code !== 'TIMEOUT') wrong.push(`${method}: ${timedOut}`);
    }
    assert.deepEqual(wrong, []);
  });
}

test('calls without a server take both options', async () => {
  const calls = [
    (options) => ClusterDocument.read('cluster.yaml', options),
    (options) => DocumentSet.read('cluster.yaml', options),
    (options) => lifecycle.planRolloutAsync({ size: 3, ...options }),
  ];
  for (const call of calls) {
    assert.ok(await call({ timeoutMs: 60_000 }));
    await assert.rejects(call({ signal: AbortSignal.abort() }), { name: 'AbortError' });
  }
});

test('every exported function and method that returns a promise declares both options', () => {
  const root = 'node_modules/palette-maas';
  const entries = JSON.stringify(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).exports).match(/dist[^"*]+\.d\.ts/g);
  const program = ts.createProgram(entries.map((entry) => join(root, entry)), { strict: true, target: ts.ScriptTarget.ESNext, module: ts.ModuleKind.NodeNext });
  const checker = program.getTypeChecker();
  // The language's own methods, and those that continue a call which has its options already.
  const protocols = /^(_|then$|catch$|finally$|next$|return$|fromAsync$|showProgress$)/;
  const hasLimits = (parameter) => {
    const type = checker.getTypeOfSymbol(parameter);
    return (type.isUnion() ? type.types : [type]).some((option) => option.getProperty('signal') && option.getProperty('timeoutMs'));
  };

  const declaresLimits = new Map();
  for (const entry of program.getRootFileNames()) {
    for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))) {
      const members = [checker.getTypeOfSymbol(exported), checker.getDeclaredTypeOfSymbol(exported)].flatMap((type) => type.getProperties());
      for (const symbol of [exported, ...members.filter((member) => member.flags & ts.SymbolFlags.Method && !protocols.test(member.name))]) {
        const signatures = checker.getTypeOfSymbol(symbol).getCallSignatures().filter((signature) => signature.getReturnType().getProperty('then'));
        if (signatures.length > 0) declaresLimits.set(`${exported.name}.${symbol.name}`, signatures.some(({ parameters }) => parameters.some(hasLimits)));
      }
    }
  }
  assert.ok(declaresLimits.size > 400, `only ${declaresLimits.size} calls were found`);
  assert.deepEqual([...declaresLimits].filter(([, isDeclared]) => !isDeclared).map(([name]) => name), []);
});
