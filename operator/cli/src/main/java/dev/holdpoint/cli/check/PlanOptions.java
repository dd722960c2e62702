package dev.holdpoint.cli.check;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.SpecFile;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.apply.Calendar;
import dev.holdpoint.core.approval.Electorate;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.ReplaceAddresses;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.review.derive.Disposal;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.review.derive.VerdictFacts;
import dev.holdpoint.review.engine.StateJson;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.review.text.Subject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command-line options that {@code check} and {@code review} share: local files with the plan and the settings to
 * judge it by.
 */
public final class PlanOptions {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PLAN.json",
            description = "output of show -json of a plan; - is standard input")
    private String plan;

    @Option(
            names = "--stack",
            paramLabel = "FILE",
            description = "the InfrastructureStack; without it production is assumed")
    private Path stack;

    @Option(names = "--policy", paramLabel = "FILE", description = "a file with ChangePolicy objects; repeatable")
    private List<Path> policies = new ArrayList<>();

    @Option(names = "--guard", paramLabel = "FILE", description = "a file with DeletionGuard objects; repeatable")
    private List<Path> guards = new ArrayList<>();

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "the current state, from state pull; needed to detect a plan made without it")
    private Path state;

    @Option(
            names = "--change",
            paramLabel = "FILE",
            description = "the InfrastructureChange; needed to compare the plan with its declared intent")
    private Path change;

    @Mixin
    private PlanOrigin origin = new PlanOrigin();

    /** For the parser of options, which fills it. */
    PlanOptions() {}

    /** Of a plan and nothing else. */
    PlanOptions(String plan) {
        this.plan = plan;
    }

    @Mixin
    private PlanVoters voters = new PlanVoters();

    /** The plan's file as a URI relative to where it is checked. */
    String place() {
        String name = plan.equals("-") ? "plan.json" : Path.of(plan).normalize().toString();
        return URI.create("file:///").resolve(encoded(name)).getRawPath().substring(1);
    }

    private static String encoded(String path) {
        try {
            return new URI(null, null, "/" + path.replace('\\', '/'), null).getRawPath();
        } catch (URISyntaxException e) {
            return "plan.json";
        }
    }

    /** Reads everything and judges it. */
    ReviewModel judge() {
        return judge(Optional.empty());
    }

    /** The same, where a second template or {@code cdk.out} folder may be given to compare the first with. */
    ReviewModel judge(Optional<Path> proposed) {
        if (plan == null) {
            throw UserError.badInput(
                    "name a plan: the output of `terraform show -json` or `tofu show -json`, or - for standard"
                            + " input");
        }
        Optional<SpecFile<StackSpec>> stackFile = stack == null
                ? Optional.empty()
                : Optional.of(InputFiles.spec(stack, "InfrastructureStack", StackSpec.class));
        List<SpecFile<PolicySpec>> policyFiles = new ArrayList<>();
        for (Path file : policies) {
            policyFiles.addAll(InputFiles.specs(file, "ChangePolicy", PolicySpec.class));
        }
        List<PolicySpec> policySpecs = policyFiles.stream().map(SpecFile::spec).toList();
        List<PolicySpec> counting = stackFile
                .map(file -> MinimumQuorum.under(policySpecs, file.spec()))
                .orElse(policySpecs);
        EffectivePolicy terms = EffectivePolicies.of(
                stackFile.map(SpecFile::spec), counting, guards(stackFile.map(SpecFile::name)), CatalogFiles.load());
        Instant now = Instant.now();
        terms = terms.disposable(stackFile.flatMap(file -> Disposal.until(file.spec(), now)));
        Optional<Calendar.Closed> closed = Calendars.closed(counting, now);
        if (closed.isPresent()) {
            terms = terms.closed(Calendars.words(closed.get()));
        }
        Plan read = proposed.isPresent() ? TemplateComparison.plan(Path.of(plan), proposed.get()) : readPlan();
        StateFacts registered = state == null ? new StateFacts.Unproven() : readState();
        PlanOrigin.Given given = origin.read(read, stackFile.map(SpecFile::spec));
        Optional<SpecFile<ChangeSpec>> changed = change == null ? Optional.empty() : Optional.of(changeFile());
        Optional<ChangeSpec> request = changed.map(SpecFile::spec);
        VerdictFacts.Judged judged = new VerdictFacts(
                        read,
                        given.file(),
                        registered,
                        given.sources(),
                        request.map(it -> EffectivePolicies.intent(Optional.ofNullable(it.intent))
                                .replacing(ReplaceAddresses.of(it.replace))),
                        given.background(request))
                .judge(terms, counting, new CelRules());
        Redactor redactor = Redactor.of(judged.shown());
        Verdict verdict = redactor.verdict(judged.raw());
        Quorum quorum = voters.effective(Quorums.of(verdict.tier(), counting));
        List<String> remarks = new ArrayList<>(voters.remarks(new Electorate.Question(
                stackFile.map(SpecFile::name),
                changed.map(file -> file.spec().requester),
                verdict.tier(),
                verdict instanceof Verdict.Refused ? Quorum.nobody() : quorum,
                stackFile
                        .filter(file -> file.spec().forgeReviews == ForgeReviews.Count)
                        .isPresent())));
        new AutoApprovalRemarks(policyFiles, stackFile.map(SpecFile::spec), now)
                .of(judged.seen(), verdict).stream().map(redactor::ownSentence).forEach(remarks::add);
        ReviewModel model = new ReviewModel(
                judged.shown(),
                verdict,
                quorum,
                Optional.empty(),
                redactor,
                changed.map(PlanOptions::subject),
                place(stackFile, terms)
                        + stackFile
                                .map(file -> missing(file.spec(), policyFiles))
                                .orElse(""),
                remarks);
        return stackFile.map(file -> model.on(file.spec())).orElse(model);
    }

    private static String place(Optional<SpecFile<StackSpec>> stack, EffectivePolicy terms) {
        return stack.map(file ->
                        "Stack " + file.name() + " (" + (terms.production() ? "production" : "not production") + "). ")
                .orElse("No stack was given, so production is assumed. ");
    }

    /** The operator judges by all that a stack lists. */
    private static String missing(StackSpec stack, List<SpecFile<PolicySpec>> given) {
        List<String> names = new ArrayList<>(Objects.requireNonNullElse(stack.policies, List.of()));
        names.removeAll(given.stream().map(SpecFile::name).toList());
        return names.isEmpty()
                ? ""
                : "Not checked against these policies of the stack (give them with --policy): "
                        + String.join(", ", names) + ". ";
    }

    private SpecFile<ChangeSpec> changeFile() {
        SpecFile<ChangeSpec> file = InputFiles.spec(change, "InfrastructureChange", ChangeSpec.class);
        boolean named = NAME.matcher(file.name()).matches()
                && (file.namespace().isEmpty() || NAME.matcher(file.namespace()).matches());
        if (!named || file.spec().title == null || file.spec().reasoning == null || file.spec().requester == null) {
            throw UserError.badInput(change + " contains a change without a valid name, title, reasoning or requester");
        }
        return file;
    }

    private static Subject subject(SpecFile<ChangeSpec> file) {
        String namespace = file.namespace().isEmpty() ? "default" : file.namespace();
        return new Subject(
                namespace,
                file.name(),
                1,
                file.spec().title,
                file.spec().reasoning,
                file.spec().requester,
                RefNames.branch(new ChangeId(namespace, file.name())));
    }

    private Map<String, GuardSpec> guards(Optional<String> stackName) {
        Map<String, GuardSpec> all = new TreeMap<>();
        for (Path file : guards) {
            for (SpecFile<GuardSpec> guard : InputFiles.specs(file, "DeletionGuard", GuardSpec.class)) {
                if (stackName.isPresent() && !stackName.get().equals(guard.spec().stack)) {
                    throw UserError.badInput(
                            file + " guards the stack " + guard.spec().stack + ", not " + stackName.get());
                }
                if (all.put(guard.name(), guard.spec()) != null) {
                    throw UserError.badInput(file + ": DeletionGuard '" + guard.name()
                            + "' is given twice, and one would replace the other; give each guard its own name");
                }
            }
        }
        return all;
    }

    private Plan readPlan() {
        try (InputStream in = plan.equals("-") ? System.in : Files.newInputStream(Path.of(plan))) {
            return PlanInput.read(plan, in);
        } catch (IOException e) {
            throw InputFiles.unreadable(plan, e);
        }
    }

    private StateFacts readState() {
        return switch (StateJson.read(InputFiles.text(state).getBytes(StandardCharsets.UTF_8))) {
            case StateReading.Sound(var read) ->
                new StateFacts.At(read, !read.managed().isEmpty());
            case StateReading.Unreadable(var where, var why) ->
                throw UserError.badInput("the state " + state + " cannot be read (" + where + "): " + why);
        };
    }
}
