/** Releases of Kubernetes and etcd, each in the form `1.36.3`. */
export interface ControlPlaneVersions {
  kubernetes: string;
  etcd: string;
}

/** The absolute paths of the programs of a Kubernetes control plane, such as etcd and kube-apiserver. */
export interface ControlPlaneBinaries {
  /** The folder of kube-apiserver. Programs from `PATH` can be in other folders. */
  folder: string;
  etcd: string;
  kubeApiserver: string;
  kubectl: string;
  /** The path of kube-controller-manager. Undefined if `KUBEBUILDER_ASSETS` or `PATH` lacks it. */
  kubeControllerManager?: string;
}

/** The programs that `findControlPlane` has found, with their versions and their source. */
export interface FoundControlPlane extends ControlPlaneBinaries {
  /** The versions of kube-apiserver and etcd. `unknown` for a program in `KUBEBUILDER_ASSETS` that prints none. */
  versions: ControlPlaneVersions;
  /** Where the programs come from. `cache` stands for the official releases in the user's cache. */
  source: "KUBEBUILDER_ASSETS" | "cache" | "PATH" | "conda-forge";
}
