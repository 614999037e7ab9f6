export interface LookupsContent {
  readonly pod: string;
  /** Undefined while the Pod does not run. */
  readonly ndots: number | undefined;
  readonly lookups: readonly Lookup[];
  readonly isFailed: boolean;
}

export interface Lookup {
  readonly name: string;
  readonly queries: readonly Query[];
  /** The candidates that the resolver did not get to. */
  readonly unsent: readonly string[];
  readonly maxQueries?: number | undefined;
  readonly isGood: boolean;
}

export interface Query {
  readonly name: string;
  /** An address, or an error such as NXDOMAIN. */
  readonly reply: string | undefined;
  readonly isFound: boolean;
}
