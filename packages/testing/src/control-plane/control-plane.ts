import type { ApiRequest, ApiResponse, KubectlOptions, KubectlResult } from "./kubectl.ts";
import type { ControlPlaneBinaries } from "../programs/binaries.ts";

/** Options of `startControlPlane`, which starts a real Kubernetes control plane for tests. */
export interface ControlPlaneOptions {
  /**
   * Users in addition to `admin` (group `system:masters`), with their groups. At first, RBAC allows these users
   * nothing.
   * @default { alice: [], bob: [] }
   */
  users?: Record<string, string[]>;
  /**
   * Whether kube-controller-manager runs. Plain webhook calls do not need it.
   * Needed for service accounts, ResourceQuotas, `kube-root-ca.crt`, the end of namespaces, and workload controllers.
   * Without kube-controller-manager, pods need no service account.
   * @default true, but false if `KUBEBUILDER_ASSETS` or `PATH` has no kube-controller-manager
   */
  controllerManager?: boolean;
  /** For `--admission-control-config-file`: an AdmissionConfiguration, or the path of a file with one. */
  admissionControlConfig?: object | string;
  /** More flags of kube-apiserver, such as `--audit-log-path=…`, after the default flags. */
  apiServerArgs?: string[];
  /** More flags of kube-controller-manager, after the default flags. */
  controllerManagerArgs?: string[];
  /** Receives one line of progress at a time. @default writes the line to stderr */
  log?: (line: string) => void;
  /** The result of `findControlPlane()`. @default `findControlPlane()` is called, which can download the programs */
  binaries?: ControlPlaneBinaries;
  /**
   * Folder for the data of etcd. `stop()` does not remove it, so that the next control plane has the same objects.
   * @default a temporary folder
   */
  etcdFolder?: string;
  /** Milliseconds until each component must be ready. @default 120_000 */
  readyTimeoutMs?: number;
}

/** A running Kubernetes control plane for tests: etcd, kube-apiserver and kube-controller-manager on 127.0.0.1. */
export interface ControlPlane extends AsyncDisposable {
  /** The API server's URL, `https://127.0.0.1:<port>`. It stays the same after a restart. */
  url: string;
  /** The CA of the API server, in PEM. */
  ca: string;
  /** The path of the file with `ca`. */
  caFile: string;
  /** The version of the API server, such as `v1.36.3`. */
  version: string;
  /** The temporary folder, with logs such as `logs/kube-apiserver.log`. `stop()` removes the folder. */
  dir: string;
  /** The process ids of the running components, by the name of the binary. */
  readonly pids: Readonly<Record<string, number>>;
  /** The path of etcd's Unix socket. Only the current user can open it. */
  etcdSocket: string;
  /** The path of the kubeconfig for `admin`. */
  kubeconfig: string;
  /**
   * Returns the path of a user's kubeconfig.
   * @throws Error for an unknown user
   */
  kubeconfigFor(user: string): string;
  /**
   * Returns a user's bearer token.
   * @throws Error for an unknown user
   */
  token(user: string): string;
  /** Runs kubectl, by default as `admin`. A failure is an `exitCode`, not an exception. */
  kubectl(args: string[], options?: KubectlOptions): Promise<KubectlResult>;
  /** Sends one request to the API server, by default as `admin`. An error status is not an exception. */
  request(path: string, options?: ApiRequest): Promise<ApiResponse>;
  /** Stops and starts the API server. The address and the data stay the same. */
  apiServer: {
    stop(): Promise<void>;
    /** Resolves when the API server is ready. */
    start(): Promise<void>;
  };
  /**
   * Ends all processes with SIGTERM, and with SIGKILL after at most 5 s. Then removes the folder.
   * A second call returns the same promise.
   */
  stop(): Promise<void>;
}
