package dev.holdpoint.devtools.cluster;

/**
 * A package of conda-forge at a pinned version.
 *
 * @param folder where the package installs its programs, relative to the environment
 */
public record CondaPackage(String name, String version, String folder) {
    private static final String KUBERNETES = "1.34.3";

    static final CondaPackage KUBERNETES_SERVER = new CondaPackage("kubernetes-server", KUBERNETES, "bin");
    static final CondaPackage KUBERNETES_NODE = new CondaPackage("kubernetes-node", KUBERNETES, "bin");
    static final CondaPackage KUBERNETES_CLIENT = new CondaPackage("kubernetes-client", KUBERNETES, "bin");
    static final CondaPackage ETCD = new CondaPackage("etcd", "3.4.16", "bin");
    public static final CondaPackage OPENTOFU = new CondaPackage("opentofu", "1.11.5", "bin");
    static final CondaPackage HELM = new CondaPackage("kubernetes-helm", "4.2.0", "bin");
    static final CondaPackage GITEA = new CondaPackage("gitea", "1.25.5", "bin");
    static final CondaPackage MINIO = new CondaPackage("minio-server", "2025.01.20.14.49.07", "bin");
    static final CondaPackage PROVIDER_TIME = provider("time", "0.14.0");

    /** Providers are installed in the layout of a filesystem mirror. */
    private static CondaPackage provider(String type, String version) {
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        return new CondaPackage(
                "terraform-provider-" + type,
                version,
                "plugins/registry.terraform.io/hashicorp/%s/%s/linux_%s".formatted(type, version, architecture));
    }

    /** The file of a program, relative to the environment. A provider's file name ends with its version. */
    String file(String program) {
        return folder + "/" + program + (name.startsWith("terraform-provider-") ? "_v" + version : "");
    }
}
