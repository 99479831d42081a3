export interface Reservation {
  uid: string;
  namespace: string;
  name: string;
  ageSeconds: number;
}

/** Creates a ledger in memory. Its reservations, by their paths, only age when a test changes them. */
export function createLedger(getLimit = (namespace: string): number => (namespace === "full" ? 0 : Infinity)) {
  const reservations = new Map<string, Reservation>();
  const hasRoom = (namespace: string) =>
    [...reservations.values()].filter((other) => other.namespace === namespace).length < getLimit(namespace);

  async function ledger(request: Request): Promise<unknown> {
    const { pathname: path, searchParams } = new URL(request.url);
    if (path === "/check") return { granted: hasRoom(searchParams.get("namespace") ?? "") };
    if (request.method === "GET") {
      return [...reservations].flatMap(([key, reservation]) => (key.startsWith(`${path}/`) ? [reservation] : []));
    }
    if (request.method === "DELETE") {
      reservations.delete(path);
      return new Response(null, { status: 204 });
    }
    const { namespace, name } = (await request.json()) as Pick<Reservation, "namespace" | "name">;
    if (!reservations.has(path) && hasRoom(namespace)) {
      reservations.set(path, { uid: path.slice(path.lastIndexOf("/") + 1), namespace, name, ageSeconds: 0 });
    }
    return { granted: reservations.has(path) };
  }
  return { ledger, reservations };
}

export default createLedger().ledger;
