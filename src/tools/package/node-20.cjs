// Polyfills for Node.js 20.12. Every module of the package loads this file first.

/**
 * @template Item, Key
 * @param {Iterable<Item>} items
 * @param {(item: Item, index: number) => Key} keyOf
 * @returns {Map<Key, Item[]>}
 */
function groupBy(items, keyOf) {
  /** @type {Map<Key, Item[]>} */
  const groups = new Map();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** @type {typeof Object.groupBy} */
const groupInObject = (items, keyOf) => Object.assign(Object.create(null), Object.fromEntries(groupBy(items, keyOf)));

process.getBuiltinModule ??= require;
Map.groupBy ??= groupBy;
Object.groupBy ??= groupInObject;
