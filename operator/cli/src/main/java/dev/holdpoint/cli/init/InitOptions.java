package dev.holdpoint.cli.init;

import dev.holdpoint.api.BranchRequirement;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.ClusterOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code init}. A field is null when its flag is absent. */
final class InitOptions {
    static final String DETAILS = "print everything about each stack and CI file, in place of a summary";
    static final String ENV =
            "a plain environment variable for the Terragrunt units that read it with get_env; it is written to their stacks; may be given several times";

    @Option(
            names = "--repo",
            paramLabel = "URL",
            description = "the repository on its forge (default: the origin of the current checkout)")
    String repo;

    @Option(
            names = "--observe",
            description =
                    "write stacks that only plan, against the state in your backend, while your pipeline goes on applying (default on a later run: if all stacks observe)")
    boolean observe;

    @Option(
            names = "--branch",
            paramLabel = "NAME",
            description = "the base branch (default: the repository's default branch)")
    String branch;

    @Option(names = "--forge", paramLabel = "TYPE", description = "${COMPLETION-CANDIDATES} (default: detected)")
    ForgeType forge;

    @Option(
            names = "--requires",
            paramLabel = "RULE",
            split = ",",
            description =
                    "rules of the base branch that Gitea and Forgejo hide from a writer: ${COMPLETION-CANDIDATES}")
    List<BranchRequirement> requires = new ArrayList<>();

    @Option(names = "--ca-file", paramLabel = "FILE", description = "PEM certificates of the forge's private CA")
    Path caFile;

    @Mixin
    TokenOptions tokens = new TokenOptions();

    @Option(
            names = "--approver",
            paramLabel = "LOGIN[=FILE]",
            split = ",",
            description =
                    "a person who approves, by forge login; FILE is a public key to use in place of those on the forge")
    List<String> approvers = new ArrayList<>();

    @Option(
            names = "--me",
            paramLabel = "LOGIN",
            description = "which approver you are (default: the only one, or the one who has your SSH key)")
    String me;

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your SSH key, which signs the settings (default: one in ~/.ssh)")
    Path key;

    @Option(
            names = "--spare-key",
            paramLabel = "FILE",
            description =
                    "write a second key of yours to this new file, to keep offline (default: ask; none with --yes)")
    String spareKey;

    @Option(
            names = "--agent",
            paramLabel = "NAME[=OWNER]",
            split = ",",
            description =
                    "an agent's service account, and the approver who is responsible for it (default: agent for you, and NAME-agent for each other approver)")
    List<String> agents = new ArrayList<>();

    @Option(
            names = "--author",
            paramLabel = "LOGIN",
            split = ",",
            description = "a person whose pull requests are planned, and who does not approve; also on a later run")
    List<String> authors = new ArrayList<>();

    @Option(
            names = "--bot",
            paramLabel = "LOGIN[=OWNER]",
            split = ",",
            description =
                    "a bot whose pull requests are planned, such as 'renovate[bot]', and the person who is responsible for it (default: you); also on a later run")
    List<String> bots = new ArrayList<>();

    @Option(
            names = "--image",
            paramLabel = "NAME@DIGEST",
            description = "Holdpoint's image (default: that of this release)")
    String image;

    @Option(
            names = "--installer",
            paramLabel = "USER",
            description = "the Kubernetes user who installs and upgrades (default: you)")
    String installer;

    @Option(names = "--no-cluster", description = "do not ask the cluster for any names; needs --installer")
    boolean noCluster;

    @Option(names = "--values", paramLabel = "FILE", description = "more chart values")
    List<Path> valueFiles = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "one more chart value, such as replicas=1 or runs.nodeSelector.pool=infra")
    List<String> sets = new ArrayList<>();

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description = "read this checkout of the base branch (default: clone it)")
    Path checkout;

    @Option(
            names = "--commit",
            paramLabel = "SHA",
            description = "on a later run, add the root modules that this commit of a pull request adds")
    String commit;

    @Option(
            names = "--engine",
            paramLabel = "NAME@VERSION",
            description = "the engine of all stacks (default: as the repository pins it, else the bundled OpenTofu)")
    String engine;

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = ENV)
    Map<String, String> unitEnvironment = new TreeMap<>();

    @Option(names = "--offline", description = "download no modules")
    boolean offline;

    @Option(names = "--provider-mirror", paramLabel = "URL", description = "a provider network mirror for all stacks")
    String providerMirror;

    @Option(
            names = "--provider-registry",
            paramLabel = "URL",
            description = "a provider registry in place of the engine's")
    String providerRegistry;

    @Option(names = "--module-registry", paramLabel = "URL", description = "a module registry in place of the engine's")
    String moduleRegistry;

    @Option(
            names = "--release-mirror",
            paramLabel = "URL",
            description = "a mirror of the release sites of Terraform, OpenTofu and Terragrunt")
    String releaseMirror;

    @Option(
            names = "--provider-ca-file",
            paramLabel = "FILE",
            description = "PEM certificates of the private CA of those mirrors and registries")
    Path providerCaFile;

    @Option(
            names = "--secrets",
            paramLabel = "FOLDER",
            description = "where keys and tokens wait for install (default: below ~/.local/state/holdpoint)")
    Path secrets;

    @Option(
            names = "--emergency-role",
            paramLabel = "EMAIL",
            description =
                    "add an AWS role for applies outside Holdpoint, with MFA and an alarm to this address; also on a later run")
    String emergencyRole;

    @Option(
            names = "--write-back",
            negatable = true,
            description =
                    "keep the new stacks' S3 backends current and locked; other backends are not supported yet (default: ask; with --yes, only if all earlier stacks do)")
    Boolean writeBack;

    @Option(names = "--details", description = DETAILS)
    boolean details;

    @Option(names = "--yes", description = "accept all defaults, and write without confirmation")
    boolean yes;

    /** Only {@code stack add} sets it, because its user edits no file before signing. */
    Stage stage;

    @Mixin
    CloudOptions cloud = new CloudOptions();

    @Mixin
    LocalOptions local = new LocalOptions();

    @Mixin
    CopiesOptions copies = new CopiesOptions();

    @Mixin
    ClusterOptions cluster;
}
