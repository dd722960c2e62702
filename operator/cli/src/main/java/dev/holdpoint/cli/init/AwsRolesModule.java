package dev.holdpoint.cli.init;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.AwsAccounts;
import dev.holdpoint.cli.folder.AwsApplyRoles;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.TeamRoles;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.init.CloudAnswers.Pair;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.text.Sentences;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes one root module per AWS account that creates the stacks' roles. Each stack has a file, so a later run only adds files. */
final class AwsRolesModule {
    /** IAM allows 64 characters, including the prefix and the phase. */
    private static final int MAX_STACK = 48;

    private static final String LIST_PROVIDERS = "aws iam list-open-id-connect-providers";

    private final InitContext context;
    private final InstallFolder folder;
    private final boolean observe;
    private final Map<String, Path> modules = new LinkedHashMap<>();
    private final Map<Path, String> files = new LinkedHashMap<>();
    private final Map<Path, String> steps = new LinkedHashMap<>();
    private final Set<String> arns = new HashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private boolean issuerSought;
    private Optional<String> issuer = Optional.empty();

    /** @param observe whether the module leaves out the apply roles */
    AwsRolesModule(InitContext context, InstallFolder folder, boolean observe) {
        this.observe = observe;
        this.context = context;
        this.folder = folder;
    }

    /**
     * Adds a stack's roles to the account's module, and returns their ARNs.
     *
     * @param applies false if the stack needs no new apply role in this account, now or after a cutover
     */
    Pair add(String stack, StackSpec spec, String account, String region, boolean applies) {
        Path module = addAccount(account, region, spec);
        String name = roleName(stack);
        String text = AwsModule.template("stack.tf").replace("@STACK@", stack).replace("@ROLE@", name);
        addIfAbsent(
                module.resolve("stack-" + stack + ".tf"),
                !applies ? AwsApplyRoles.never(text) : observe ? AwsApplyRoles.without(text) : text);
        String arn = "arn:" + AwsModule.partition(region) + ":iam::" + account + ":role/" + name;
        Pair roles = new Pair(arn + "-plan", arn + "-apply");
        arns.addAll(applies ? List.of(roles.plan(), roles.apply()) : List.of(roles.plan()));
        return roles;
    }

    /** For a stack that lists the roles which its code assumes, and so never has to assume one. */
    void denyAssumingRoles(String stack, String account) {
        addIfAbsent(
                modules.get(account).resolve("stack-" + stack + ".assume.tf"),
                AwsModule.template("assume.tf").replace("@STACK@", stack));
    }

    /** Writes what the team's own roles need before these new stacks can apply. A stack that observes gets that at its cutover. */
    void addTeamRoles(Map<String, StackSpec> stacks, Map<String, StackSpec> earlier) {
        if (observe) {
            return;
        }
        Map<String, StackSpec> applying = new TreeMap<>(earlier);
        applying.values().removeIf(StackSpec::observes);
        applying.putAll(stacks);
        TeamRoles own = new TeamRoles(applying);
        List<String> lines =
                new ArrayList<>(own.trust(stacks.keySet(), issuer.or(() -> TeamRoles.issuer(AwsModule.all(folder)))));
        lines.addAll(own.denial(stacks.keySet()));
        if (!lines.isEmpty()) {
            Path file = folder.root().resolve("team-roles-" + new TreeSet<>(stacks.keySet()).getFirst() + ".txt");
            files.put(file, String.join("\n", lines) + "\n");
            steps.put(file, "Edit the policies of your own AWS roles, as " + file + " says.");
        }
    }

    /** Adds the policies about states to the stack's new files, once the states of all stacks are known. False if it has none. */
    boolean restrict(String stack, PlanRoleLimits limits) {
        List<Path> own = modules.values().stream()
                .map(it -> it.resolve("stack-" + stack + ".tf"))
                .filter(files::containsKey)
                .toList();
        own.forEach(file -> files.put(file, limits.addTo(files.get(file), roleName(stack))));
        return !own.isEmpty();
    }

    /** Adds a role with which a stack's plans can read only these states, and returns its ARN. */
    String addReader(String stack, StackSpec spec, String account, String region, Collection<String> states) {
        String name = roleName(stack) + "-state";
        addIfAbsent(
                addAccount(account, region, spec).resolve("stack-" + stack + "_state.tf"),
                PlanRoleLimits.reader(stack, name, states));
        String arn = "arn:" + AwsModule.partition(region) + ":iam::" + account + ":role/" + name;
        arns.add(arn);
        return arn;
    }

    /** Returns the account's module, which is created if the folder has none. */
    Path addAccount(String account, String region, StackSpec spec) {
        Path module = modules.computeIfAbsent(account, any -> module(account, region));
        addStep(module, Optional.of(account), spec.engine.name);
        return module;
    }

    /** Without the phase. */
    private static String roleName(String stack) {
        return "holdpoint-"
                + (stack.length() <= MAX_STACK
                        ? stack
                        : stack.substring(0, MAX_STACK - 9) + "-"
                                + Sha256.of(stack.getBytes(StandardCharsets.UTF_8))
                                        .hex()
                                        .substring(0, 8));
    }

    private void addStep(Path module, Optional<String> account, EngineName engine) {
        steps.putIfAbsent(
                module,
                "Create the roles, as an administrator of "
                        + account.map(it -> "AWS account " + it).orElse("their AWS account") + ": "
                        + new AwsModule(module).applyCommand(program(engine)));
    }

    /**
     * Adds the emergency role to the module of each account, old or new.
     *
     * @param email gets the alarm
     */
    void addEmergencyRole(String email) {
        if (!email.matches("[-\\w.+']+@[-\\w]+(\\.[-\\w]+)+")) {
            throw UserError.badInputLine(
                    "--emergency-role takes the email address that gets the alarm, such as on-call@example.com");
        }
        Map<Path, Optional<String>> all = allModules();
        if (all.isEmpty()) {
            throw UserError.badInputLine("--emergency-role adds to the roles that --aws-account writes, and "
                    + folder.root() + " has none. To create such a role yourself, see docs/operate/emergencies.md");
        }
        all.forEach((module, account) -> {
            Path file = module.resolve("emergency.tf");
            if (Files.exists(file)) {
                notes.add(file + " exists and stays as it is. Edit the alarm's address there.");
            } else {
                files.put(file, AwsModule.template("emergency.tf").replace("@EMAIL@", email));
                addStep(module, account, EngineName.Terraform);
                notes.add(
                        "The emergency role is an administrator that applies without approval. Its denials stop accidents only,"
                                + " and have not been tried against real IAM. Confirm the subscription that " + email
                                + " gets, and rehearse docs/operate/emergencies.md.");
            }
        });
    }

    /** The account of each module, old or new. */
    private SortedMap<Path, Optional<String>> allModules() {
        SortedMap<Path, Optional<String>> all = new TreeMap<>();
        AwsModule.all(folder).forEach(it -> all.put(it.root(), it.account()));
        modules.forEach((account, module) -> all.put(module, Optional.of(account)));
        return all;
    }

    AwsAccounts accounts() {
        return new AwsAccounts(allModules());
    }

    /**
     * Lets the attestor write these states, and denies them to all roles. New roles and accounts get the earlier denials too.
     *
     * @param earlier the states of earlier stacks, for a folder that has no module to take them from
     */
    void addWriteBack(Map<String, S3Backend> states, List<S3Backend> earlier) {
        if (states.isEmpty() && modules.isEmpty()) {
            return;
        }
        Map<String, S3Backend> denied = new TreeMap<>(states);
        if (AwsModule.all(folder).isEmpty()) {
            earlier.forEach(it -> denied.put("_" + it.path().replaceAll("[^-\\w.]", "_"), it));
        }
        AwsAccounts accounts = accounts();
        Map<Path, String> added = new LinkedHashMap<>(WriteBackFiles.denials(accounts, this::stacksIn, denied));
        added.putAll(WriteBackFiles.grants(accounts, states));
        files.putAll(added);
        accounts.modules().forEach((root, account) -> {
            if (added.keySet().stream().anyMatch(file -> file.startsWith(root))) {
                addStep(root, account, EngineName.Terraform);
            }
        });
    }

    private Set<String> stacksIn(AwsModule module) {
        Set<String> stacks = new TreeSet<>(module.stacks());
        files.keySet().stream()
                .filter(file -> module.root().equals(file.getParent()))
                .flatMap(file -> AwsModule.stackOf(file.getFileName().toString()))
                .forEach(stacks::add);
        return stacks;
    }

    private Path module(String account, String region) {
        Path first = folder.root().resolve("aws-roles");
        Path main = first.resolve("main.tf");
        Path other = folder.root().resolve("aws-roles-" + account);
        boolean taken = files.containsKey(main)
                || (Files.exists(main) && !SettingsReader.text(main).contains("[\"" + account + "\"]"));
        Path module = taken || Files.exists(other) ? other : first;
        if (!Files.exists(module.resolve("main.tf"))) {
            // A backend's region comes from the repository, and an administrator applies this file.
            if (!region.matches("[\\w.-]+")) {
                throw UserError.badInputLine("the backend of a state in AWS account " + account + " has the region "
                        + Sentences.visible(Excerpt.of(region, 64))
                        + ", which is not the name of a region; correct it in the repository");
            }
            if (!issuerSought) {
                issuer = ClusterIssuer.find(context);
                issuerSought = true;
            }
            files.put(
                    module.resolve("main.tf"),
                    AwsModule.template("main.tf")
                            .replace("@ACCOUNT@", account)
                            .replace("@REGION@", region)
                            .replace(
                                    "@ISSUER@\n",
                                    issuer.map(url -> "  default     = \"" + url + "\"\n")
                                            .orElse(""))
                            .replace("@CREATE@", String.valueOf(!hasProvider(account))));
            addIfAbsent(module.resolve(".gitignore"), ".terraform/\n*.backup\n");
        }
        return module;
    }

    /** Some tools register an EKS cluster's issuer with IAM, and only in the cluster's own account. */
    private boolean hasProvider(String account) {
        if (isEks() && context.asks()) {
            context.say("To look up the next answer, run this in AWS account " + account + ": " + LIST_PROVIDERS);
        }
        return isEks()
                && context.yesOrNo(
                        "Does account " + account + " have an IAM OIDC provider for " + issuer.orElseThrow() + "?",
                        true);
    }

    private boolean isEks() {
        return issuer.filter(url -> url.matches("https://oidc[.-]eks\\..*")).isPresent();
    }

    private void addIfAbsent(Path file, String text) {
        if (!Files.exists(file)) {
            files.put(file, text);
        }
    }

    /** The stack's engine, unless only the other one is installed. */
    private String program(EngineName engine) {
        List<String> names =
                engine == EngineName.OpenTofu ? List.of("tofu", "terraform") : List.of("terraform", "tofu");
        return names.stream()
                .filter(name -> Programs.of(context.environment()).find(name).isPresent())
                .findFirst()
                .orElse(names.getFirst());
    }

    boolean creates(String arn) {
        return arns.contains(arn);
    }

    Map<Path, String> files() {
        return files;
    }

    /** One command for each account. */
    List<String> steps() {
        return List.copyOf(steps.values());
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(notes);
        if (context.options().emergencyRole == null
                && AwsModule.all(folder).stream().anyMatch(AwsModule::hasEmergencyRole)
                && !modules.values().stream().map(AwsModule::new).allMatch(AwsModule::hasEmergencyRole)) {
            warnings.add(
                    "An account of these stacks has no emergency role, which on-call needs in each. Pass --emergency-role.");
        }
        if (!modules.isEmpty()) {
            warnings.add((observe || arns.stream().noneMatch(arn -> arn.endsWith("-apply"))
                            ? "A new plan role can read most of the account, including its secrets. You can narrow it in "
                            : "A new apply role is an administrator, and a new plan role can read most of the account, including its secrets. You can narrow both in ")
                    + (modules.size() == 1 ? modules.values().iterator().next() : "each account's module of roles")
                    + ".");
        }
        issuer.filter(ClusterIssuer::isPrivate)
                .ifPresent(
                        url -> warnings.add(
                                "AWS cannot reach the cluster's OIDC issuer " + url
                                        + ", so it will refuse the runs' tokens. Give the cluster a public issuer (docs/install/cloud-sign-in.md)."));
        if (isEks() && !context.asks()) {
            warnings.add(
                    "The roles expect an IAM OIDC provider for the cluster in each account, and EKS creates none by itself. If `"
                            + LIST_PROVIDERS
                            + "` does not list it, set create_oidc_provider in that account's main.tf.");
        }
        return warnings;
    }
}
