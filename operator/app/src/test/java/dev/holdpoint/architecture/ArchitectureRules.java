package dev.holdpoint.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import dev.holdpoint.cli.route.SettingsRoute;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of the architecture, over any root package, so that they can also be run over planted violations. */
final class ArchitectureRules {
    /** Left to right as data flows; imports point left. */
    private static final List<String> STAGES = List.of(
            "text",
            "digest",
            "intake",
            "change",
            "scan",
            "plan",
            "verdict",
            "approval",
            "apply",
            "backend",
            "ledger",
            "flow");

    /** The same inside the verdict; the empty name is the package {@code verdict} itself. */
    private static final List<String> VERDICT = List.of(
            "",
            "catalog",
            "attributes",
            "kubernetes",
            "template",
            "input",
            "network",
            "iam",
            "dataloss",
            "secrets",
            "planfile",
            "check");

    /** The CLI's packages from the lowest to the highest. */
    private static final List<String> CLI = List.of(
            "host",
            "",
            "clone",
            "settings",
            "folder",
            "stateimport",
            "doctor",
            "workstation",
            "route",
            "cdk",
            "adopt",
            "ci",
            "checkout",
            "hook",
            "agent",
            "check",
            "approval",
            "show",
            "ledger",
            "report",
            "state",
            "propose",
            "follow",
            "notifications",
            "guard",
            "cutover",
            "install",
            "init",
            "recover",
            "emergency",
            "admin");

    /** Shared work of the CLI, which declares no command. */
    private static final String CLI_WORK =
            "host|clone|settings|folder|stateimport|doctor|workstation|route|adopt|ci|checkout";

    /** Code that decides; it reaches the outside through {@code ports} alone. */
    private static final String[] DECIDING = {
        "ports..",
        "review.derive..",
        "review",
        "review.redaction..",
        "review.text..",
        "review.scan..",
        "settings..",
        "reconcile..",
        "controller..",
        "attestor..",
        "runner",
        "runner.gate..",
        "admission.policy.."
    };

    private static final String[] ADAPTERS = {
        "git..",
        "forge..",
        "kubernetes..",
        "encryption..",
        "aws..",
        "providercache..",
        "review.engine..",
        "review.catalog..",
        "review.cel..",
        "runner.transport..",
        "admission.canary.."
    };

    private static final String COMMAND = "picocli.CommandLine$Command";

    private final String root;

    ArchitectureRules(String root) {
        this.root = root;
    }

    Map<String, ArchRule> all() {
        Map<String, ArchRule> rules = new LinkedHashMap<>();
        rules.put("core depends on the JDK alone", coreOnJdk());
        rules.put("core is pure", corePure());
        rules.put("what an agent names is not probed linearly", noLinearProbing());
        rules.put("stages point left", stagesPointLeft());
        rules.put("parts of the verdict point left", verdictPointsLeft());
        rules.put("api is data", apiIsData());
        rules.put("only wiring and commands name an adapter", adaptersAreNamedByWiring());
        rules.put("adapters do not know each other's callers", adaptersPointInward());
        rules.put("JGit has one home", jgit());
        rules.put("SSH has one home", home("org.apache.sshd..", "git.."));
        rules.put("picocli has one home", home("picocli..", "cli..", "mcp..", "app.."));
        rules.put("only the CLI's commands and options use picocli", picocliOnlyParses());
        rules.put(
                "the CLI's packages point left",
                classes().that().resideInAPackage(root + ".cli..").should(new PointsLeft(root + ".cli", CLI)));
        rules.put(
                "the CLI's shared work has no command",
                noClasses()
                        .that()
                        .haveNameMatching(".*\\.cli\\.(" + CLI_WORK + ")\\..*")
                        .should()
                        .beAnnotatedWith(COMMAND));
        rules.put("a command is no library", commandsAreNotCalled());
        rules.put(
                "the CLI edits settings through one buffer", inCliOnly("SettingsBuffer", ".*\\.SettingsRewrite\\..*"));
        rules.put("only the one editor knows where YAML values end", oneYamlEditor());
        rules.put(
                "only other programs get temporary folders",
                inCliOnly(
                        "TemporaryFolder|KeygenSigner|TagSigner|RoleKeys|LocalEngine|EngineCall|BaseCheckout|NewStacks|FetchedLedger|WorkingTree",
                        ".*(TemporaryFolder.create|Files.createTempDirectory)"));
        rules.put("nothing asks which route settings take", routesAreNotTested());
        rules.put("the CLI has one error for bad input", oneUserError());
        rules.put(
                "the CLI reaches picocli's streams and errors in one place",
                inCliOnly("CliCommand", "picocli.CommandLine(\\$ParameterException|\\$Model\\$CommandSpec)?\\..*"));
        rules.put(
                "the CLI has one terminal",
                inCliOnly(
                        "UserTerminal|UserSession",
                        "java.io.Print(Writer|Stream).(print.*|format|write)|java.io.Console.*|.*UserSession.(input|keyboard)"));
        rules.put("the CLI has one poller", inCliOnly("Poller", "java.*\\.(sleep|nanoTime|parkNanos)"));
        rules.put(
                "the CLI has one runner of programs",
                inCliOnly("ProgramCall", "java.lang.(ProcessBuilder.*|Runtime.exec)"));
        rules.put("the CLI shares its plain mappers", inCliOnly("Mappers|Outputs", "com.fasterxml.*Mapper.<init>"));
        rules.put("CEL has its homes", home("dev.cel..", "review.cel..", "admission.local"));
        rules.put("Tink has one home", home("com.google.crypto.tink..", "encryption"));
        rules.put("the AWS SDK has one home", home("software.amazon.awssdk..", "encryption.kms..", "aws.."));
        rules.put("the operator SDK has one home", home("io.javaoperatorsdk..", "reconcile..", "app.."));
        rules.put(
                "Jackson has its homes",
                home(
                        "com.fasterxml.jackson..",
                        "forge..",
                        "git..",
                        "kubernetes..",
                        "providercache..",
                        "admission..",
                        "retention..",
                        "cli..",
                        "ports..",
                        "mcp..",
                        "runner.check",
                        "review.engine..",
                        "review.catalog..",
                        "review.cel..",
                        "review",
                        "review.text..",
                        "review.scan..",
                        "settings.edit",
                        "settings.proposal",
                        "settings"));
        rules.put("the Kubernetes client has its homes", kubernetesClient());
        rules.put("no cycles", noCycles());
        rules.put("no cycles between packages of one part", noCyclesWithin());
        rules.put("no role knows another one", rolesApart());
        rules.put("no forge knows another one", forgesApart());
        rules.put("no names that say nothing", names());
        return rules;
    }

    private ArchRule coreOnJdk() {
        return classes()
                .that()
                .resideInAPackage(root + ".core..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "javax.crypto..", root + ".core..");
    }

    private ArchRule corePure() {
        Set<String> forbidden = Set.of(
                "java.time.Instant.now",
                "java.time.Clock.systemUTC",
                "java.time.LocalDate.now",
                "java.time.LocalDateTime.now",
                "java.time.ZonedDateTime.now",
                "java.lang.System.currentTimeMillis",
                "java.lang.System.nanoTime",
                "java.lang.System.getenv",
                "java.lang.System.getProperty",
                "java.lang.Math.random",
                "java.util.UUID.randomUUID",
                "java.lang.Thread.sleep");
        DescribedPredicate<JavaClass> world = DescribedPredicate.describe(
                "files, sockets, threads, processes or random numbers",
                type -> type.getPackageName().startsWith("java.nio.file")
                        || type.getPackageName().startsWith("java.net")
                        || type.getPackageName().startsWith("java.util.concurrent")
                        || Set.of(
                                        "java.io.File",
                                        "java.io.FileInputStream",
                                        "java.io.FileOutputStream",
                                        "java.util.Random",
                                        "java.security.SecureRandom",
                                        "java.lang.ProcessBuilder",
                                        "java.lang.Runtime",
                                        "java.lang.Thread")
                                .contains(type.getName()));
        return noClasses()
                .that()
                .resideInAPackage(root + ".core..")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "clock, chance, environment or sleep",
                        access -> forbidden.contains(access.getTargetOwner().getName() + "."
                                + access.getTarget().getName())))
                .orShould()
                .dependOnClassesThat(world);
    }

    /** {@code Frozen} says why. */
    private ArchRule noLinearProbing() {
        Set<String> forbidden = Set.of(
                "java.util.Set.copyOf",
                "java.util.Map.copyOf",
                "java.util.stream.Collectors.toUnmodifiableSet",
                "java.util.stream.Collectors.toUnmodifiableMap");
        return noClasses()
                .that()
                .resideInAnyPackage(
                        root + ".core.scan..",
                        root + ".core.plan..",
                        root + ".core.verdict..",
                        root + ".review.engine..",
                        root + ".review.derive..",
                        root + ".review",
                        root + ".review.redaction..",
                        root + ".review.text..")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "tables that probe linearly; use Frozen",
                        access -> forbidden.contains(access.getTargetOwner().getName() + "."
                                + access.getTarget().getName())));
    }

    private ArchRule stagesPointLeft() {
        return classes()
                .that()
                .resideInAPackage(root + ".core..")
                .should(new PointsLeft(root + ".core", STAGES))
                .as("imports of core's stages point left: " + STAGES);
    }

    private ArchRule verdictPointsLeft() {
        return classes()
                .that()
                .resideInAPackage(root + ".core.verdict..")
                .should(new PointsLeft(root + ".core.verdict", VERDICT))
                .as("imports inside the verdict point left: its words" + String.join(", ", VERDICT));
    }

    private ArchRule apiIsData() {
        return classes()
                .that()
                .resideInAPackage(root + ".api..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        root + ".api..",
                        "io.fabric8.kubernetes.api.model..",
                        "io.fabric8.kubernetes.client",
                        "io.fabric8.kubernetes.model.annotation..",
                        "io.fabric8.generator.annotation..",
                        "io.fabric8.crd.generator.annotation..",
                        "com.fasterxml.jackson.annotation..");
    }

    private ArchRule adaptersAreNamedByWiring() {
        return noClasses()
                .that()
                .resideInAnyPackage(packages(DECIDING))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(ADAPTERS));
    }

    private ArchRule adaptersPointInward() {
        return noClasses()
                .that()
                .resideInAnyPackage(packages(ADAPTERS))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        packages("reconcile..", "controller..", "attestor..", "runner.gate..", "cli..", "app.."));
    }

    /** Both arguments are regular expressions: for simple class names, and for {@code CLASS.MEMBER}. */
    private ArchRule inCliOnly(String homes, String members) {
        return noClasses()
                .that()
                .resideInAPackage(root + ".cli..")
                .and()
                .haveNameNotMatching(".*\\.(" + homes + ")(\\$.*)?")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        members,
                        access -> (access.getTargetOwner().getName() + "." + access.getName()).matches(members)));
    }

    private ArchRule commandsAreNotCalled() {
        return noClasses()
                .that()
                .resideInAPackage(root + ".cli..")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "another command",
                        access -> access.getTargetOwner().isAnnotatedWith(COMMAND)
                                && access.getTargetOwner().getModifiers().contains(JavaModifier.FINAL)
                                && !access.getOriginOwner()
                                        .getName()
                                        .startsWith(access.getTargetOwner().getName())));
    }

    private ArchRule oneYamlEditor() {
        return noClasses()
                .that()
                .resideInAnyPackage(packages("cli..", "settings.."))
                .and()
                .doNotHaveSimpleName("YamlLayout")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "a node's end", access -> access.getName().equals("getEndMark")));
    }

    private ArchRule routesAreNotTested() {
        return noClasses()
                .that()
                .resideInAPackage(root + ".cli..")
                .should(ArchCondition.from(DescribedPredicate.<JavaClass>describe(
                        "test for a route",
                        type -> type.getInstanceofChecks().stream()
                                .anyMatch(it -> it.getRawType().isAssignableTo(SettingsRoute.class)))));
    }

    private ArchRule picocliOnlyParses() {
        DescribedPredicate<JavaClass> work = DescribedPredicate.describe(
                "declare no command or option",
                type -> Stream.concat(
                                type.getAnnotations().stream(),
                                type.getFields().stream().flatMap(field -> field.getAnnotations().stream()))
                        .noneMatch(it ->
                                it.getRawType().getName().matches("picocli.*\\$(Command|Option|Parameters|Mixin)")));
        return noClasses()
                .that(work)
                .and()
                .resideInAPackage(root + ".cli..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..");
    }

    /** Other exceptions stay inside their package, except {@code Clone.Odd}, which {@code verify} prints as its result. */
    private ArchRule oneUserError() {
        return classes()
                .that()
                .resideInAPackage(root + ".cli..")
                .and()
                .areAssignableTo(Throwable.class)
                .and()
                .arePublic()
                .and()
                .doNotHaveSimpleName("Odd")
                .should()
                .beAssignableTo(root + ".cli.UserError");
    }

    private String[] packages(String... names) {
        return Stream.of(names).map(name -> root + "." + name).toArray(String[]::new);
    }

    private ArchRule home(String library, String... homes) {
        return outside(homes).should().dependOnClassesThat().resideInAPackage(library);
    }

    /** Reviews use its line diff, which does no I/O. */
    private ArchRule jgit() {
        return outside("git..", "cli..", "app..")
                .and()
                .haveNameNotMatching(".*\\.review\\.text\\.LineDiff(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.eclipse.jgit..");
    }

    /** Our kinds extend CustomResource, so whoever reads a kind touches that one class. */
    private ArchRule kubernetesClient() {
        return outside(
                        "kubernetes..",
                        "admission.canary..",
                        "retention..",
                        "reconcile..",
                        "controller..",
                        "attestor..",
                        "runner.gate..",
                        "console.data",
                        "settings",
                        "cli..",
                        "app..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.fabric8.kubernetes.client..").and(not(type(CustomResource.class))));
    }

    private GivenClassesConjunction outside(String... homes) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages("api..", "core.."))
                .and()
                .resideOutsideOfPackages(packages(homes));
    }

    private ArchRule noCycles() {
        return slices().matching(root + ".(*)..").should().beFreeOfCycles();
    }

    /** Each package by itself, such as those within {@code reconcile}. */
    private ArchRule noCyclesWithin() {
        return slices().matching(root + ".(**)").should().beFreeOfCycles();
    }

    /** Each of them verifies the others' work, so shared code belongs in a library module. */
    private ArchRule rolesApart() {
        return slices().matching(root + ".(controller|attestor|runner)..")
                .should()
                .notDependOnEachOther();
    }

    private ArchRule forgesApart() {
        return slices().matching(root + ".forge.(github|gitlab|gitea)..")
                .should()
                .notDependOnEachOther();
    }

    private ArchRule names() {
        return noClasses()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .haveNameMatching(".*(Utils?|Helpers?|Managers?|Impl)(?![a-z]).*")
                .orShould()
                .haveSimpleNameStartingWith("Abstract");
    }
}
