package dev.holdpoint.devtools.cluster;

import java.util.Optional;
import java.util.Set;

/**
 * A program written in Go that the demo or the tests run. It comes from conda-forge, or is built from a Go module of
 * {@code devtools/tools}; the module pins the version, and Go's checksum database vouches for the source.
 *
 * @see <a href="https://go.dev/doc/modules/managing-dependencies#tools">Go modules, tool dependencies</a>
 */
public enum GoTool {
    ETCD("etcd", "etcd", "go.etcd.io/etcd/server/v3"),
    KUBE_APISERVER("kube-apiserver", "kubernetes", "k8s.io/kubernetes/cmd/kube-apiserver"),
    KUBE_CONTROLLER_MANAGER("kube-controller-manager", "kubernetes", "k8s.io/kubernetes/cmd/kube-controller-manager"),
    KUBE_SCHEDULER("kube-scheduler", "kubernetes", "k8s.io/kubernetes/cmd/kube-scheduler"),
    KUBELET("kubelet", "kubernetes", "k8s.io/kubernetes/cmd/kubelet"),
    KUBECTL("kubectl", "kubernetes", "k8s.io/kubernetes/cmd/kubectl"),
    TOFU("tofu", "opentofu", "github.com/opentofu/opentofu/cmd/tofu"),
    HELM("helm", "helm", "helm.sh/helm/v4/cmd/helm"),
    REGISTRY("registry", "registry", "github.com/distribution/distribution/v3/cmd/registry"),
    /** Enforces NetworkPolicies. */
    KUBE_ROUTER("kube-router", "kube-router", "github.com/cloudnativelabs/kube-router/v2/cmd/kube-router"),
    /** A small provider of the engines that talks to nobody. */
    PROVIDER_TIME("terraform-provider-time", "provider-time", "github.com/hashicorp/terraform-provider-time"),
    /** From conda-forge only: Gitea's Go module lacks the web assets, which are built with Node.js. */
    GITEA("gitea", "", ""),
    /** An S3 store with object lock, from conda-forge only. */
    MINIO("minio", "", "");

    /** The programs of every native cluster. A node with containers also needs the kubelet. */
    public static final Set<GoTool> OF_A_CLUSTER =
            Set.of(ETCD, KUBE_APISERVER, KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER, KUBECTL);

    private final String program;
    private final String module;
    private final String mainPackage;

    GoTool(String program, String module, String mainPackage) {
        this.program = program;
        this.module = module;
        this.mainPackage = mainPackage;
    }

    Optional<CondaPackage> condaPackage() {
        return switch (this) {
            case ETCD -> Optional.of(CondaPackage.ETCD);
            case KUBE_APISERVER, KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER -> Optional.of(CondaPackage.KUBERNETES_SERVER);
            case KUBELET -> Optional.of(CondaPackage.KUBERNETES_NODE);
            case KUBECTL -> Optional.of(CondaPackage.KUBERNETES_CLIENT);
            case TOFU -> Optional.of(CondaPackage.OPENTOFU);
            case HELM -> Optional.of(CondaPackage.HELM);
            case PROVIDER_TIME -> Optional.of(CondaPackage.PROVIDER_TIME);
            case GITEA -> Optional.of(CondaPackage.GITEA);
            case MINIO -> Optional.of(CondaPackage.MINIO);
            case REGISTRY, KUBE_ROUTER -> Optional.empty();
        };
    }

    boolean hasModule() {
        return !module.isEmpty();
    }

    /** Whether the program must have the API server's version, or an older one. */
    boolean ofControlPlane() {
        return switch (this) {
            case KUBE_APISERVER, KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER -> true;
            case ETCD, KUBELET, KUBECTL, TOFU, HELM, REGISTRY, KUBE_ROUTER, PROVIDER_TIME, GITEA, MINIO -> false;
        };
    }

    String program() {
        return program;
    }

    /** Folder below {@code devtools/tools}. */
    String module() {
        return module;
    }

    String mainPackage() {
        return mainPackage;
    }

    /** Linker flags; Kubernetes answers an empty {@code /version} without its stamp and clients misbehave. */
    String linkerFlags(String kubernetesVersion) {
        return switch (this) {
            case ETCD, HELM, REGISTRY, KUBE_ROUTER, PROVIDER_TIME, GITEA, MINIO -> "-s -w";
            case TOFU -> "-s -w -X github.com/opentofu/opentofu/version.dev=no";
            case KUBE_APISERVER, KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER, KUBELET, KUBECTL ->
                "-s -w" + stamp("k8s.io/component-base/version", kubernetesVersion)
                        + stamp("k8s.io/client-go/pkg/version", kubernetesVersion);
        };
    }

    private static String stamp(String versionPackage, String version) {
        if (version.isEmpty()) {
            throw new ClusterTrouble("go.mod requires no version of k8s.io/kubernetes", "Restore the file from Git.");
        }
        String[] numbers = version.substring(1).split("\\.", -1);
        return " -X %1$s.gitVersion=%2$s -X %1$s.gitMajor=%3$s -X %1$s.gitMinor=%4$s -X %1$s.gitTreeState=clean"
                .formatted(versionPackage, version, numbers[0], numbers[1]);
    }
}
