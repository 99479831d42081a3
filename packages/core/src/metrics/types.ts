/** Name, description and labels of a Prometheus metric that a plugin declares. */
export interface MetricDeclaration<Label extends string = never> {
  /**
   * Last part of the metric's name, in lower-case snake case. Names of counters end in `_total` by convention.
   * `calls_total` of the plugin `no-latest` becomes `gatewright_plugin_no_latest_calls_total`.
   */
  name: string;
  /** Description in one line, for readers of the metrics. */
  help: string;
  /**
   * Names of the labels. The server adds `webhook`.
   * @default none
   */
  labelNames?: readonly Label[];
}

/** Labels and value of a change, such as `({ code: 404 }, 2)`. Metrics without labels have only the value. */
type Change<Label extends string, Value extends [value?: number]> = [Label] extends [never]
  ? Value
  : [labels: Readonly<Record<Label, string | number>>, ...value: Value];

/** Prometheus counter of a plugin: a number that only increases. */
export interface PluginCounter<Label extends string = never> {
  /** Increases the counter by 1, or by `value`. */
  inc(...change: Change<Label, [value?: number]>): void;
}

/** Prometheus gauge of a plugin: a number that can increase and decrease. */
export interface PluginGauge<Label extends string = never> {
  set(...change: Change<Label, [value: number]>): void;
  /** Increases the gauge by 1, or by `value`. */
  inc(...change: Change<Label, [value?: number]>): void;
  /** Decreases the gauge by 1, or by `value`. */
  dec(...change: Change<Label, [value?: number]>): void;
  /** Removes a series until it is set again. */
  remove(...labels: Change<Label, []>): void;
}

/** Prometheus histogram of a plugin, such as the durations of calls in seconds. */
export interface PluginHistogram<Label extends string = never> {
  observe(...change: Change<Label, [value: number]>): void;
}

/**
 * Creates the Prometheus metrics of a plugin, with the methods of `prom-client`. Declare all metrics in `setup`. A metric
 * has at most 1,000 time series in each webhook: the server drops any others and logs this once.
 *
 * All methods throw GatewrightError `GW_BAD_METRIC` for a wrong declaration, and an Error for a wrong value or label.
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
