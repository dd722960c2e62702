package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Five agents and three reviewers on three stacks that keep approvals. Each stack's file, and the shared module, has several resources. */
abstract class OnBusyStacks extends OnSeveralStacks {
    static final int RESOURCES = 6;
    static final List<String> AGENTS =
            IntStream.range(0, 5).mapToObj(i -> Shop.AGENT + "-" + i).toList();

    WorkingCopy copy;
    private int opened;
    private int tags;

    OnBusyStacks(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void createResources() throws Exception {
        createResources(settings -> {});
    }

    void createResources(Consumer<HasMetadata> more) throws Exception {
        install(false, true, settings -> {
            adjust(settings);
            more.accept(settings);
        });

        copy = cloneAs("ada");
        String resources = IntStream.range(0, RESOURCES)
                .mapToObj(i -> "\nresource \"terraform_data\" \"r" + i + "\" {\n  input = \"0\"\n}\n")
                .collect(Collectors.joining());
        DayProposal first = proposal(AGENTS.getFirst(), 0, "0", MODULE, file("app"), file("dns"), file("network"));
        open(first, git("rev-parse", "main"), text -> text + resources, null);
        applyFirst(first);
    }

    /** Applies the change that creates the resources. */
    void applyFirst(DayProposal first) throws Exception {
        awaitCounted(first);
        click("carl", first, HostedRepository.ReviewAction.APPROVE);
        awaitMerged(first);
    }

    static void adjust(HasMetadata settings) {
        if (settings instanceof ChangePolicy policy) {
            policy.getSpec().edition = 2;
            policy.getSpec().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);
        } else if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().requesters = AGENTS;
        } else if (settings instanceof ApproverRoster roster) {
            roster.getSpec().agents = AGENTS.stream()
                    .map(account -> {
                        AgentSpec agent = new AgentSpec();
                        agent.account = account;
                        agent.owners = List.of("dora");
                        return agent;
                    })
                    .toList();
        }
    }

    static String file(String stack) {
        return stack + "/main.tf";
    }

    DayProposal proposal(String agent, int resource, String value, String... files) {
        return new DayProposal("change-" + ++opened, agent, List.of(files), resource, value);
    }

    DayProposal propose(String agent, int resource, String... files) throws IOException {
        DayProposal proposal = proposal(agent, resource, "v" + opened, files);
        open(proposal, git("rev-parse", "main"), proposal::edit, null);
        return proposal;
    }

    /** With the same effects, only a comment differs. Otherwise the agent starts again from the base branch. */
    DayProposal revise(DayProposal older, boolean sameEffects) throws IOException {
        DayProposal revision = proposal(
                older.agent,
                older.resource,
                sameEffects ? older.value : "v" + opened,
                older.files.toArray(String[]::new));
        open(revision, sameEffects ? older.fork : git("rev-parse", "main"), revision::edit, older.name);
        return revision;
    }

    private void open(DayProposal proposal, String fork, UnaryOperator<String> edit, String supersedes)
            throws IOException {
        copy.git("fetch", "-q", "origin", "main");
        copy.git("checkout", "-q", "--detach", fork);
        List<FileEditSpec> files = new ArrayList<>();
        for (String path : proposal.files) {
            FileEditSpec file = inline(edit.apply(Files.readString(copy.folder.resolve(path))))
                    .files
                    .getFirst();
            file.path = path;
            files.add(file);
        }
        proposal.fork = fork;
        create(proposal, spec -> {
            spec.supersedes = supersedes;
            spec.source.files = files;
            spec.source.baseCommit = fork;
        });
    }

    void create(DayProposal proposal, Consumer<ChangeSpec> source) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(proposal.name);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "Set r" + proposal.resource;
        change.getSpec().reasoning = "It is needed.";
        change.getSpec().stacks = List.of(STACKS.stream()
                .filter(it -> proposal.files.contains(file(it)))
                .findFirst()
                .orElse("dns"));
        change.getSpec().requester = proposal.agent;
        source.accept(change.getSpec());
        shop.world.install(change);
    }

    private InfrastructureChange change(String place) {
        return shop.world
                .changes()
                .find(place.split("/")[0], place.split("/")[1])
                .orElseThrow();
    }

    ChangeStatus status(DayProposal proposal) {
        return Objects.requireNonNullElseGet(change("agents/" + proposal.name).getStatus(), ChangeStatus::new);
    }

    /** The proposal's change, or its members if it is split. */
    List<InfrastructureChange> parts(DayProposal proposal) {
        List<MemberStatus> members = status(proposal).members;
        return members == null || members.stream().anyMatch(it -> it.change == null)
                ? List.of(change("agents/" + proposal.name))
                : members.stream().map(it -> change(it.change)).toList();
    }

    boolean all(DayProposal proposal, Predicate<ChangeStatus> test) {
        return parts(proposal).stream().allMatch(it -> it.getStatus() != null && test.test(it.getStatus()));
    }

    /** Whether people can decide on it, with the attestor's count in its comment. */
    boolean isCounted(DayProposal proposal) {
        return all(
                proposal,
                it -> (it.phase == Phase.AwaitingApproval || it.phase == Phase.Rejected)
                        && it.round.equals(it.countedRound));
    }

    void awaitCounted(DayProposal... proposals) throws Exception {
        stacks.workUntil("the reviews", () -> Stream.of(proposals).allMatch(this::isCounted));
    }

    void awaitMerged(DayProposal... proposals) throws Exception {
        stacks.workUntil(
                "the merges",
                () -> Stream.of(proposals)
                        .allMatch(one -> all(one, it -> it.outcome != null && it.outcome.merged != null)));
    }

    List<String> comments(DayProposal proposal) {
        return hosted.comments(status(proposal).pullRequest.number);
    }

    void click(String person, DayProposal proposal, HostedRepository.ReviewAction action) {
        hosted.advance(Duration.ofMinutes(1));
        hosted.review(person, status(proposal).pullRequest.number, action);
    }

    /** Signs each of the proposal's plans with plain Git. */
    void sign(String person, DayProposal proposal, String decision) throws IOException {
        sign(person, parts(proposal), decision);
    }

    void sign(String person, List<InfrastructureChange> changes, String decision) throws IOException {
        for (InfrastructureChange change : changes) {
            String branch = RefNames.branch(ChangeIds.of(change));
            String prefix = branch + "/r" + change.getStatus().round + "/" + person + "/";
            String tag = prefix + (copy.git("tag", "-l", prefix + "*").lines().count() + 1);
            copy.git("fetch", "-q", "--no-tags", "origin", branch);
            String statement = git("show", branch + ":" + ChangeIds.of(change).folder() + "APPROVE.txt") + "\n";
            pushTag(person, tag, DataConfirmation.fill(statement, decision, List.of()));
        }
    }

    History ledger() {
        return shop.world.ports().ledgers().apply(shop.world.repository()).read(Optional.empty());
    }

    /** Ben pauses or resumes a stack. */
    void intervene(InterventionRequest.Action action, String stack) throws IOException {
        InterventionRequest request = new InterventionRequest(action, stack, ledger().head(), "");
        pushTag("ben", request.ref("ben").substring("refs/tags/".length()), request.message());
    }

    /** Ahead of the forge's clock, which each review moves on. */
    Instant signingTime() {
        return Instant.now().plus(Duration.ofDays(1)).plusSeconds(++tags);
    }

    /** Tags the commit that was fetched last. */
    void pushTag(String person, String tag, String message) throws IOException {
        Path text = Files.writeString(pods.resolve("decision"), message);
        long time = signingTime().getEpochSecond();
        Processes.must(
                copy.folder,
                "env",
                "GIT_COMMITTER_DATE=" + time + " +0000",
                "git",
                "-c",
                "user.name=" + person,
                "-c",
                "user.email=" + person + "@shop.example",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + shop.world.shop.keyFile(person),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-F",
                text.toString(),
                tag,
                "FETCH_HEAD");
        copy.git("push", "-q", "origin", "refs/tags/" + tag);
    }
}
