package dev.holdpoint.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.holdpoint.api.AccountsSpec;
import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.FreezeSpec;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HarmlessEffect;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.RosterProfile;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.api.SignedRelease;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.StandingRuleSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.VoteCheck;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsDigest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A small company with real keys: two people, an agent, an attestor, a roster, a repository, a policy. */
public final class Shop {
    public static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");
    public static final String LONG_AGO = "2026-01-01T00:00:00Z";
    public static final String STACK = "shop-prod";
    /** The release of Holdpoint that the shop's people signed for. */
    public static final AdmissionHealth.Installed RELEASE =
            new AdmissionHealth.Installed("localhost/holdpoint@sha256:" + "1".repeat(64), "2".repeat(64));

    public static final String AGENT = "system:serviceaccount:holdpoint-agents:claude";
    public static final String PREVIEW = "1111111111111111111111111111111111111111";
    public static final byte[] REVIEW = "# What would happen\n".getBytes(StandardCharsets.UTF_8);

    /** The commit with edits that its templates put before people. */
    public String changeCommit = "89e6849b89e6849b89e6849b89e6849b89e6849b";

    /** Made once per process: hundreds of shops open in it, and nobody compares the keys of two. */
    private static final Map<String, KeyFiles> MADE = new ConcurrentHashMap<>();

    /** Edits each roster, repository, policy and stack before it is signed. */
    public Consumer<HasMetadata> adjust = settings -> {};

    private final Path folder;
    private final Map<String, SshPrivateKey> keys = new HashMap<>();

    private record KeyFiles(String secret, String open) {}

    /** @param folder an empty folder for key files */
    public Shop(Path folder) {
        this.folder = folder;
        for (String name : List.of("ada", "ben", "attestor", "attestor2", "mallory")) {
            keys.put(name, place(name, MADE.computeIfAbsent(name, this::newKey)));
        }
    }

    private KeyFiles newKey(String name) {
        Process made =
                Processes.run(folder, List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", name));
        assertTrue(made.exitValue() == 0, "ssh-keygen could not create a key");
        try {
            return new KeyFiles(
                    Files.readString(folder.resolve(name)), Files.readString(folder.resolve(name + ".pub")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SshPrivateKey place(String name, KeyFiles made) {
        try {
            Path secret = folder.resolve(name);
            if (!Files.exists(secret)) {
                // ssh-keygen signs with no key that others may read.
                Files.createFile(
                        secret, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                Files.writeString(secret, made.secret());
                Files.writeString(folder.resolve(name + ".pub"), made.open());
            }
            return SshPrivateKey.parse(made.secret()).orThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public SshPrivateKey key(String name) {
        return keys.get(name);
    }

    /** An S3 backend with these arguments. */
    public static BackendSpec backend(Map<String, String> config) {
        BackendSpec spec = new BackendSpec();
        spec.type = "s3";
        spec.config = config.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> {
                    BackendArgument argument = new BackendArgument();
                    argument.name = entry.getKey();
                    argument.value = entry.getValue();
                    return argument;
                })
                .toList();
        return spec;
    }

    /** The private half of one of the shop's keys. */
    public static SshPrivateKey privateKey(String publicLine) {
        return MADE.values().stream()
                .map(files -> SshPrivateKey.parse(files.secret()).orThrow())
                .filter(key -> publicLine.startsWith(key.key().line()))
                .findFirst()
                .orElseThrow();
    }

    public Path keyFile(String name) {
        return folder.resolve(name);
    }

    /** Unsigned; ada and ben may sign settings. */
    public ApproverRoster roster(long version) {
        RosterSpec spec = new RosterSpec();
        spec.version = version;
        spec.profile = RosterProfile.Standard;
        spec.people = List.of(person("ada"), person("ben"));
        AgentSpec agent = new AgentSpec();
        agent.account = AGENT;
        agent.owners = List.of("ben");
        agent.emails = List.of("claude@agents.shop.example");
        spec.agents = List.of(agent);
        spec.settingsSigners = List.of("ada", "ben");
        ApproverRoster roster = new ApproverRoster();
        roster.getMetadata().setName("people");
        roster.setSpec(spec);
        adjust.accept(roster);
        return roster;
    }

    private PersonSpec person(String name) {
        PersonKey key = new PersonKey();
        key.publicKey = keys.get(name).key().line();
        key.added = LONG_AGO;
        PersonSpec person = new PersonSpec();
        person.name = name;
        person.emails = List.of(name + "@shop.example");
        person.keys = List.of(key);
        return person;
    }

    /** Unsigned. */
    public ChangeRepository repository(long version, String attestor) {
        RepositorySpec spec = new RepositorySpec();
        spec.version = version;
        spec.url = "https://git.shop.example/infra.git";
        spec.baseBranch = "main";
        spec.operatorKey = keys.get("ada").key().line();
        spec.attestorKey = keys.get(attestor).key().line();
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(spec);
        adjust.accept(repository);
        return repository;
    }

    /** Unsigned. */
    public ChangePolicy policy(long version) {
        PolicySpec spec = new PolicySpec();
        spec.version = version;
        spec.roundHours = 24;
        SignedRelease release = new SignedRelease();
        release.image = RELEASE.image();
        release.rules = RELEASE.rules();
        spec.releases = List.of(release);
        FreezeSpec sale = new FreezeSpec();
        sale.from = "2026-11-20T13:00:00Z";
        sale.until = "2026-11-20T16:00:00+01:00";
        sale.reason = "the sale";
        spec.freezes = List.of(sale);
        ChangePolicy policy = new ChangePolicy();
        policy.getMetadata().setName("default");
        policy.setSpec(spec);
        adjust.accept(policy);
        return policy;
    }

    /** The policy with a rule by which nobody is asked about up to two new or updated things of {@code terraform_data}. */
    public ChangePolicy standing(long version, String until, int uses) {
        StandingRuleSpec rule = new StandingRuleSpec();
        rule.name = "small-things";
        rule.until = until;
        rule.types = List.of("terraform_data");
        rule.effects = List.of(HarmlessEffect.Create, HarmlessEffect.Update);
        rule.attributes = List.of("input");
        rule.atMost = 2;
        rule.uses = uses;
        ChangePolicy policy = policy(version);
        policy.getSpec().standing = List.of(rule);
        return policy;
    }

    /** Unsigned; the folder {@code shop} of the repository, for the agent. */
    public InfrastructureStack stack(long version) {
        StackSpec spec = new StackSpec();
        spec.version = version;
        spec.repository = "infra";
        spec.path = "shop";
        spec.stage = Stage.Production;
        spec.requesters = List.of(AGENT);
        spec.policies = List.of("default");
        spec.engine = new EngineSpec();
        spec.engine.name = EngineName.OpenTofu;
        spec.engine.version = "1.11.14";
        spec.engine.image =
                "registry.example/opentofu@sha256:" + digest("an engine").hex();
        spec.engine.sha256 = digest("a binary").hex();
        spec.accounts = new AccountsSpec();
        spec.accounts.plan = STACK;
        spec.accounts.apply = STACK;
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(STACK);
        stack.setSpec(spec);
        adjust.accept(stack);
        return stack;
    }

    /** Unsigned. */
    public DeletionGuard guard(long version, String... addresses) {
        GuardSpec spec = new GuardSpec();
        spec.version = version;
        spec.stack = STACK;
        spec.addresses = List.of(addresses);
        DeletionGuard guard = new DeletionGuard();
        guard.getMetadata().setName("shop-data");
        guard.setSpec(spec);
        return guard;
    }

    /** The object with these people's signatures. */
    public <T extends HasMetadata> T signed(T object, String... people) {
        byte[] canonical = new CanonicalSettings().document(object).canonical();
        List<String> signatures = new ArrayList<>();
        for (String person : people) {
            signatures.add(keys.get(person).sign(canonical, SettingsDocument.NAMESPACE));
        }
        switch (object) {
            case ApproverRoster roster -> roster.getSpec().signatures = signatures;
            case ChangeRepository repository -> repository.getSpec().signatures = signatures;
            case ChangePolicy policy -> policy.getSpec().signatures = signatures;
            case InfrastructureStack stack -> stack.getSpec().signatures = signatures;
            case DeletionGuard guard -> guard.getSpec().signatures = signatures;
            default -> throw new IllegalArgumentException(object.getKind());
        }
        return object;
    }

    public Fact settings(HasMetadata object, String... people) {
        return new SettingsRecorded(new CanonicalSettings().document(signed(object, people)));
    }

    /** The fingerprint that an installation pins. */
    public Sha256 root() {
        return new CanonicalSettings().document(roster(1)).fingerprint();
    }

    /** Roster, repository, policy and stack, as they are recorded first. */
    public List<Fact> founding() {
        return List.of(
                settings(roster(1), "ada", "ben"),
                settings(repository(1, "attestor"), "ada", "ben"),
                settings(policy(1), "ada", "ben"),
                settings(stack(1), "ada", "ben"));
    }

    /** What Settings-SHA256 is under {@link #founding}, with this policy in force. */
    private Sha256 settingsInForce(ChangePolicy policy) {
        CanonicalSettings texts = new CanonicalSettings();
        return SettingsDigest.of(
                List.of(texts.document(stack(1)), texts.document(repository(1, "attestor")), texts.document(policy)));
    }

    /** The first round of the usual change, at another tier and under another policy. */
    public ApprovalStatement template(Tier tier, ChangePolicy policy) {
        ApprovalStatement usual = template(1);
        ApprovalStatement.Pins pins = usual.pins();
        return new ApprovalStatement(
                usual.subject(),
                usual.round(),
                tier,
                new ApprovalStatement.Pins(
                        pins.plan(), pins.review(), pins.inputs(), settingsInForce(policy), pins.ledger()),
                usual.state(),
                usual.actions(),
                usual.expires(),
                usual.answers());
    }

    /** Of another change on the same stack, under another policy. */
    public ApprovalStatement template(String change, String uid, ChangePolicy policy) {
        ApprovalStatement other = template(change, uid, 1);
        ApprovalStatement usual = template(Tier.NORMAL, policy);
        return new ApprovalStatement(
                other.subject(),
                1,
                usual.tier(),
                usual.pins(),
                usual.state(),
                usual.actions(),
                usual.expires(),
                usual.answers());
    }

    public ApprovalStatement template(int round) {
        return template("more-memory", "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61", round);
    }

    /** Of another change on the same stack. */
    public ApprovalStatement template(String change, String uid, int round) {
        return new ApprovalStatement(
                new ApprovalStatement.Subject(
                        "agents", change, uid, "https://git.shop.example/infra.git", "refs/heads/main", changeCommit),
                round,
                Tier.NORMAL,
                new ApprovalStatement.Pins(
                        digest("plan"), Sha256.of(REVIEW), digest("inputs"), settingsInForce(policy(1)), digest("led")),
                new ApprovalStatement.State.None(),
                new ApprovalStatement.Actions(0, 1, 0, 0, 0),
                Instant.parse("2026-11-22T18:00:00Z"),
                0);
    }

    private static Sha256 digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    public VoteContext poll(int round) {
        return poll(template(round));
    }

    private static VoteContext poll(ApprovalStatement template) {
        return new VoteContext(template, PREVIEW, STACK, new Origin(AGENT, Set.of("claude@agents.shop.example")));
    }

    /** A signed tag as git would make it. */
    public SignedTag tag(String person, String decision, int round) {
        return tag(person, decision, template(round));
    }

    private SignedTag tag(String person, String decision, ApprovalStatement template) {
        String name = template.tagPrefix().substring("refs/tags/".length()) + person + "/1";
        String text = "object " + PREVIEW + "\ntype commit\ntag " + name + "\ntagger " + person + " <" + person
                + "@shop.example> 0 +0000\n\n"
                + new String(template.render(), StandardCharsets.US_ASCII)
                        .replace("Decision:", "Decision: " + decision);
        byte[] signed = text.getBytes(StandardCharsets.ISO_8859_1);
        return new SignedTag(
                "refs/tags/" + name,
                (text + keys.get(person).sign(signed, "git")).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** A vote that was verified. */
    public VoteRecorded vote(String person, String decision, int round) {
        return vote(person, decision, template(round));
    }

    /** A vote that was verified, on any change. */
    public VoteRecorded vote(String person, String decision, ApprovalStatement template) {
        SignedTag tag = tag(person, decision, template);
        Roster roster = new CanonicalSettings().roster(roster(1)).orThrow();
        RoundFacts facts = new RoundFacts(
                template.round(),
                template.pins().plan(),
                template.pins().inputs(),
                template.pins().settings(),
                template.state());
        return switch (new VoteVerifier(poll(template), roster).verify(tag, facts, NOW)) {
            case VoteCheck.Sound sound -> VoteRecorded.of(sound.vote(), poll(template), tag);
            case VoteCheck.Unsound unsound ->
                throw new IllegalStateException(unsound.finding().message());
        };
    }

    public Fact approved(int round, long order, String... approvers) {
        return approved(template(round), order, approvers);
    }

    /** The order of a change about which nobody was asked. */
    public Fact covered(ApprovalStatement template, long order, AutoApproval cover) {
        return new PlanApproved(
                template,
                PREVIEW,
                new PlanApproved.Place(STACK, order),
                new PlanApproved.Tally(Quorum.nobody(), List.of(), Optional.of(cover)),
                Enclosed.of(REVIEW));
    }

    /** The order of any change. */
    public Fact approved(ApprovalStatement template, long order, String... approvers) {
        return new PlanApproved(
                template,
                PREVIEW,
                new PlanApproved.Place(STACK, order),
                new PlanApproved.Tally(new Quorum(approvers.length, approvers.length, false), List.of(approvers)),
                Enclosed.of(REVIEW));
    }
}
