/** Web Storage for tests. As in a browser, the items are the object's own properties. */
export class FakeStorage {
  getItem(key: string): string | null {
    return Reflect.get(this as object, key) ?? null;
  }
  setItem(key: string, text: string): void {
    Reflect.set(this, key, text);
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}
