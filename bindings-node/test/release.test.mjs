// Compatibility with release 0.1.0 (tests/fixtures/release-0.1.0) and the later API records (tests/fixtures/api-*).
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, copyFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

const source = process.env.SOURCE ?? join(import.meta.dirname, '../..');
const fixtures = join(source, 'tests/fixtures/release-0.1.0');
const modules = join(source, 'bindings-node/node_modules');
const require = createRequire(import.meta.url);
const ts = require(join(modules, 'typescript'));
// Within the folder in which the package is installed.
const folder = mkdtempSync(join(import.meta.dirname, 'release-'));

test('its TypeScript program compiles', () => {
  copyFileSync(join(fixtures, 'consumer.ts'), join(folder, 'consumer.ts'));
  const flags = '--noEmit --strict --exactOptionalPropertyTypes --noUncheckedIndexedAccess --target es2022 --lib es2023,esnext.disposable --module nodenext --types node';
  const { stdout } = spawnSync(process.execPath, [join(modules, 'typescript/bin/tsc'), ...flags.split(' '), '--typeRoots', join(modules, '@types'), 'consumer.ts'], { cwd: folder, encoding: 'utf8' });
  // What was a mistake then may be right now.
  assert.deepEqual(stdout.split('\n').filter((line) => line !== '' && !line.includes('TS2578')), []);
});

test('each of its names is there and takes what it took', () => {
  const released = join(folder, 'released');
  mkdirSync(released);
  execFileSync('tar', ['-xzf', join(fixtures, 'api.tar.gz'), '-C', released, 'bindings-node/ts']);
  const entries = ['.', './driver', './lifecycle', './maas', './palette', './testbed'];
  assertCompatible(entries.map((name) => [name, join(released, 'bindings-node/ts', `${name === '.' ? 'index' : name}.ts`)]));
});

const records = readFileSync(join(source, 'tests/public-api/records.txt'), 'utf8').trim().split(/\s+/).map((name) => `api-${name}`);
for (const [index, record] of records.entries()) {
  test(`the names recorded in ${record} keep their signatures and types`, () => {
    // A record omits what later records have. TypeScript merges interfaces, and otherwise uses a name's first declaration.
    const recorded = join(folder, record);
    for (const part of records.slice(index).map((name) => join(source, 'tests/fixtures', name, 'node'))) {
      for (const file of readdirSync(part, { recursive: true }).filter((name) => name.endsWith('.d.ts'))) {
        mkdirSync(dirname(join(recorded, file)), { recursive: true });
        appendFileSync(join(recorded, file), readFileSync(join(part, file)));
      }
    }
    // Merged options can gain a `Secret`, whose private fields make two copies of the class incompatible.
    const secret = join(dirname(require.resolve('palette-maas')), 'secret.js');
    if (index < records.length - 1) writeFileSync(join(recorded, 'secret.d.ts'), `export * from ${JSON.stringify(secret)};\n`);

    const entries = Object.entries(require(join(source, 'tests/fixtures', record, 'node/entry-points.json')));
    assertCompatible(entries.map(([name, file]) => [name, join(recorded, file)]), { compareResults: true });
  });
}

/** Compares the installed package with earlier declarations, given as pairs of an entry point and a file. */
function assertCompatible(entries, { compareResults = false } = {}) {
  const files = entries.map(([name, file]) => [file, require.resolve(join('palette-maas', name)).replace(/\.js$/, '.d.ts')]);
  const program = ts.createProgram(files.flat(), {
    target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.Node16, strict: true, noEmit: true, skipLibCheck: true, lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'], typeRoots: [join(modules, '@types')], types: ['node'],
  });
  assert.deepEqual(files.flat().filter((file) => program.getSourceFile(file) === undefined), []);
  const lost = new Set(files.flatMap(([then, now]) => [...lostIn(program, then, now, compareResults)]));
  assert.equal([...lost].join('\n'), '');
}

/**
 * Yields each incompatible change between two modules, as `NodeStatus: …`. With `compareResults`, that includes the
 * types of results and fields, constructors and static members.
 */
function* lostIn(program, then, now, compareResults) {
  const checker = program.getTypeChecker();
  const seen = new Set();
  const module = (file) => checker.getSymbolAtLocation(program.getSourceFile(file));
  const isPublic = (symbol) => !/^[_#]/.test(symbol.name) && !symbol.getJsDocTags(checker).some((tag) => tag.name === 'internal');
  const target = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  const parts = (type) => (type.isUnion() ? type.types : [type]);
  // `type Old = New` keeps the old name of a type, so compare it under its new name.
  const aliases = program.getSourceFile(join(dirname(now), 'lifecycle-types.d.ts')).text.matchAll(/^export type (\w+) = ([A-Z]\w+);$/gm);
  const currentNames = new Map(Array.from(aliases, ([, old, current]) => [old, current]));
  const text = (type) => checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation).replace(/\w+/g, (name) => currentNames.get(name) ?? name);
  // Classes of both versions are strangers to each other, so names decide first.
  const same = (one, part) => text(one) === text(part) || checker.isTypeAssignableTo(part, one);
  // More options may stand beside those that there were.
  const all = (type) => (type.isIntersection() ? type.types : [type]);
  const isOptional = (type) => checker.getPropertiesOfType(type).every(({ flags }) => flags & ts.SymbolFlags.Optional);
  const takes = (one, part) => same(one, part) || (one.isIntersection() && all(one).every((need) => all(part).some((has) => same(need, has)) || isOptional(need)));
  const accepts = (type, given) => parts(given).every((part) => parts(type).some((one) => takes(one, part)));
  // A result can become more specific, or gain variants other than `null` and `undefined`.
  const isNullable = (type) => parts(type).some(({ flags }) => flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined));
  const gainsVariants = (old, here) => here.isUnion() && accepts(here, old) && (isNullable(old) || !isNullable(here));
  const keepsResult = (old, here) => text(old) === text(here) || text(old) === 'void' || accepts(old, here) || gainsVariants(old, here) || keepsElement(old, here);
  // Each version has its own `List` class, so compare the elements of a container.
  const elementOf = (type) => (['Promise', 'List'].includes(type.symbol?.name) ? checker.getTypeArguments(type)[0] : undefined);
  const keepsElement = (old, here) => elementOf(old) !== undefined && old.symbol.name === here.symbol?.name && keepsResult(elementOf(old), elementOf(here));
  const isObjectLiteral = (type) => all(type).every((part) => (part.symbol?.flags ?? 0) & ts.SymbolFlags.TypeLiteral);

  // A new required field breaks only the types that programs pass to calls, which are known after the comparison.
  const inputs = new Set();
  const newRequiredFields = [];
  function addInput(type) {
    if (inputs.has(type)) return;
    inputs.add(type);
    const isData = (type.symbol?.flags ?? 0) & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeLiteral);
    const isOwn = type.symbol?.declarations?.some((node) => node.getSourceFile().fileName.startsWith(dirname(then)));
    const fields = isData && isOwn ? checker.getPropertiesOfType(type).map((field) => checker.getTypeOfSymbol(field)) : [];
    const elements = type.objectFlags & ts.ObjectFlags.Reference ? checker.getTypeArguments(type) : [];
    [...(type.types ?? []), ...(type.aliasTypeArguments ?? []), ...elements, ...fields].forEach(addInput);
  }

  function* exports(before, after, path) {
    const present = new Map(checker.getExportsOfModule(after).map((symbol) => [symbol.name, target(symbol)]));
    for (const symbol of checker.getExportsOfModule(before)) {
      const [name, old] = [symbol.name, target(symbol)];
      const here = present.get(name);
      if (!isPublic(old)) continue;
      if (here === undefined) yield `${path}${name}: is gone`;
      else if (seen.has(old)) continue;
      else if (seen.add(old) && old.flags & ts.SymbolFlags.ValueModule) yield* exports(old, here, `${path}${name}.`);
      else yield* declaration(old, here, `${path}${name}`);
    }
  }

  function* declaration(old, here, path) {
    const isType = (old.flags & ts.SymbolFlags.Type) !== 0;
    if (isType) yield* members(checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(here), path);
    if (!(old.flags & ts.SymbolFlags.Value) || (isType && !compareResults)) return;
    const [before, after] = [old, here].map((symbol) => checker.getTypeOfSymbol(symbol));
    if (!(here.flags & ts.SymbolFlags.Value)) yield `${path}: is only a type now`;
    else if (!(old.flags & ts.SymbolFlags.Class)) yield* value(before, after, path);
    else {
      yield* members(before, after, path);
      yield* calls(before.getConstructSignatures(), after.getConstructSignatures(), `new ${path}`);
    }
  }

  function* members(old, here, path, isVariant = false) {
    if (compareResults && old.isUnion()) {
      // A variant can gain fields, so compare it field by field.
      const keeps = (part) => (isObjectLiteral(part) ? parts(here).some((one) => members(part, one, path, true).next().done) : accepts(here, part));
      for (const part of old.types.filter((part) => !keeps(part))) yield `${path}: no longer has ${text(part)}`;
      return;
    }
    if (!isVariant && (old.isUnion() || !(old.flags & ts.TypeFlags.Object))) {
      if (!accepts(here, old)) yield `${path}: takes less than ${text(old)}`;
      return;
    }
    const before = checker.getPropertiesOfType(old).filter((property) => isPublic(property) && property.name !== 'prototype');
    const known = new Set(before.map(({ name }) => name));
    const optional = ({ flags }) => (flags & ts.SymbolFlags.Optional) !== 0;
    // Only what calls take has optional fields. Every object has `toString`.
    const added = checker.getPropertiesOfType(here).filter((property) => !known.has(property.name) && property.name !== 'prototype' && !optional(property) && !(property.name in Object.prototype));
    const problem = `${path}: now needs ${added.map(({ name }) => name).join(', ')}`;
    if (!compareResults && before.some(optional) && added.length > 0) yield problem;
    if (compareResults && !isVariant && added.length > 0) newRequiredFields.push([old, problem]);
    for (const property of before) {
      const present = checker.getPropertyOfType(here, property.name);
      if (present === undefined) yield `${path}.${property.name}: is gone`;
      else if (optional(property) && !optional(present)) yield `${path}.${property.name}: is needed now`;
      else yield* value(checker.getTypeOfSymbol(property), checker.getTypeOfSymbol(present), `${path}.${property.name}`, optional(property));
    }
  }

  function* value(old, here, path, given = false) {
    yield* calls(old.getCallSignatures(), here.getCallSignatures(), path);
    if (given && !accepts(here, old)) yield `${path}: takes less than ${text(old)}`;
    else if (compareResults && !given && old.getCallSignatures().length === 0 && !keepsResult(old, here)) yield `${path}: was ${text(old)}, and is now ${text(here)}`;
  }

  function* calls(before, after, path) {
    const types = (signature) => signature.parameters.map((parameter) => checker.getTypeOfSymbol(parameter));
    for (const signature of before) {
      if (compareResults) types(signature).forEach(addInput);
      const fitting = after.filter((now) => now.minArgumentCount <= signature.minArgumentCount && types(signature).every((type, index) => types(now)[index] && accepts(types(now)[index], type)));
      const result = signature.getReturnType();
      if (fitting.length === 0) yield `${path}: does not take ${checker.signatureToString(signature)}`;
      else if (compareResults && !path.startsWith('new ') && !fitting.some((now) => keepsResult(result, now.getReturnType()))) yield `${path}: no longer returns ${text(result)}`;
    }
  }

  yield* exports(module(then), module(now), '');
  // Calls accept objects that they returned, such as a `Machine`, but only types that programs write have optional fields.
  const isWritten = (type) => inputs.has(type) && checker.getPropertiesOfType(type).some(({ flags }) => flags & ts.SymbolFlags.Optional);
  yield* newRequiredFields.filter(([type]) => isWritten(type)).map(([, problem]) => problem);
}
