/** Name, description and labels of a Prometheus metric that a plugin declares. */
export interface MetricDeclaration<Label extends string = never> {
  /**
   * The metric name's suffix, in snake_case. By convention, counters end in `_total`. For the `no-latest` plugin,
   * `calls_total` becomes `gatewright_plugin_no_latest_calls_total`.
   */
  name: string;
  /** One line of help text. */
  help: string;
  /**
   * Names of the labels. The server adds `webhook`.
   * @default none
   */
  labelNames?: readonly Label[];
}

/** Arguments for updating a metric, such as `({ code: 404 }, 2)`. Metrics without labels take only the value. */
type Change<Label extends string, Value extends [value?: number]> = [Label] extends [never]
  ? Value
  : [labels: Readonly<Record<Label, string | number>>, ...value: Value];

/** A Prometheus counter: a value that only increases. */
export interface PluginCounter<Label extends string = never> {
  /** Increases the counter by 1, or by `value`. */
  inc(...change: Change<Label, [value?: number]>): void;
}

/** A Prometheus gauge: a value that can go up and down. */
export interface PluginGauge<Label extends string = never> {
  set(...change: Change<Label, [value: number]>): void;
  /** Increases the gauge by 1, or by `value`. */
  inc(...change: Change<Label, [value?: number]>): void;
  /** Decreases the gauge by 1, or by `value`. */
  dec(...change: Change<Label, [value?: number]>): void;
  /** Removes a series until it is set again. */
  remove(...labels: Change<Label, []>): void;
}

/** A Prometheus histogram, for example of request latency in seconds. */
export interface PluginHistogram<Label extends string = never> {
  observe(...change: Change<Label, [value: number]>): void;
}

/**
 * Creates a plugin's Prometheus metrics, with an API modeled on `@prometheus-io/client`. Declare all metrics in `setup`.
 * Cardinality is limited to 1,000 series per metric and webhook. The server drops further series and logs this once.
 *
 * An invalid declaration throws a GatewrightError with the code `GW_BAD_METRIC`. An invalid value or label throws an
 * Error.
 */
export interface PluginMetrics {
  /** Declares a counter. Without labels, it starts at 0. With labels, each series starts at its first `inc`. */
  counter<Label extends string = never>(declaration: MetricDeclaration<Label>): PluginCounter<Label>;
  gauge<Label extends string = never>(declaration: MetricDeclaration<Label>): PluginGauge<Label>;
  histogram<Label extends string = never>(
    declaration: MetricDeclaration<Label> & {
      /** Upper bounds. @default from 0.005 to 10, for seconds */
      buckets?: readonly number[];
    },
  ): PluginHistogram<Label>;
}
