package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The shop with people who push to {@code main}, and an operator that opens changes for those commits. */
public final class BaseBranchShop {
    private final ShopWorld world;
    private final ControllerWiring watching;
    private ShopAtWork roles;
    private final Set<String> known = new HashSet<>();
    private long stackVersion = 1;

    public BaseBranchShop(ShopWorld world, ShopAtWork roles) {
        this.world = world;
        this.roles = roles;
        this.watching = roles.controller();
    }

    /** New roles for the next change to plan. Scripted runs of all changes have the same Job names, which the roles remember. */
    public ShopAtWork restart() {
        roles = new ShopAtWork(world);
        return roles;
    }

    /** For {@code Shop.adjust}. */
    public static void withTrigger(HasMetadata settings) {
        if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().triggers = List.of(StackTrigger.BaseBranch);
        }
    }

    /** Records an earlier apply of the head of {@code main}. Returns that commit. */
    public String recordApply() {
        String head = world.git.atServer("rev-parse", "main");
        world.shop.changeCommit = head;
        ApprovalStatement template = world.shop.template("earlier", "uid-of-earlier", 1);
        PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, 1);
        world.git.append(
                world.shop.vote("ada", "approve", template),
                world.shop.approved(template, 1, "ada"),
                new PodIntended(place, "earlier-pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/earlier", "uid-of-earlier", 1),
                        Optional.of(new ChangeEnded.Order(place, template.pins().plan())),
                        Optional.empty(),
                        Optional.of(head),
                        "applied"));
        return head;
    }

    /** Runs Git in people's clone, as {@code AUTHOR@shop.example} unless the author is an address. */
    public String git(String author, String... arguments) {
        String email = author.contains("@") ? author : author + "@shop.example";
        List<String> words = new ArrayList<>(List.of("git", "-c", "user.name=x", "-c", "user.email=" + email));
        words.addAll(List.of(arguments));
        return Processes.must(world.clone, words.toArray(String[]::new)).strip();
    }

    /** Commits one file and returns the commit. */
    public String commit(String author, String path, String content, String message) {
        try {
            Path file = world.clone.resolve(path);
            Files.createDirectories(file.getParent());
            Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        git(author, "add", "-A");
        git(author, "commit", "-q", "-m", message);
        return git(author, "rev-parse", "HEAD");
    }

    /** Commits one file on top of {@code main}, pushes it and returns the commit. */
    public String push(String author, String path, String content) {
        git(author, "pull", "-q", "--ff-only", "origin", "main");
        String commit = commit(author, path, content, "Edit " + path);
        push();
        return commit;
    }

    public void push() {
        git("ada", "push", "-q", "origin", "+HEAD:main");
    }

    /** Signs, records and installs the next version of the stack. */
    public void signStack(Consumer<StackSpec> edit) {
        InfrastructureStack stack = world.shop.stack(++stackVersion);
        edit.accept(stack.getSpec());
        sign(stack);
    }

    /** Signs, records and installs a later version of a settings object. */
    public void sign(HasMetadata settings) {
        world.git.append(world.shop.settings(settings, "ada", "ben"));
        settings.setMetadata(world.kube.client().resource(settings).require().getMetadata());
        world.kube.client().resource(settings).update();
        watching.settingsMoved();
    }

    /** Lets the operator look at the base branch; returns the changes that it has opened since the last call. */
    public List<InfrastructureChange> watch() {
        watching.baseBranches().run();
        List<InfrastructureChange> opened = new ArrayList<>();
        world.changes().each(change -> {
            if (change.getSpec().source.unapplied != null
                    && known.add(change.getMetadata().getUid())) {
                opened.add(change);
            }
        });
        return opened;
    }

    /** The one change that the operator opens now. The roles work on it from here on. */
    public InfrastructureChange opened() {
        List<InfrastructureChange> opened = watch();
        assertThat(opened).hasSize(1);
        follow(opened.getFirst());
        return opened.getFirst();
    }

    /** Turns the roles to another change, which has no runs yet. */
    public void follow(InfrastructureChange change) {
        world.runs.sights.clear();
        world.runs.pods.clear();
        roles.follow(change);
    }

    public Phase phase() {
        return roles.change().getStatus().phase;
    }

    /** The published REVIEW.md. */
    public String review() {
        InfrastructureChange change = roles.change();
        return world.git.atServer(
                "show", RoundDerivation.branch(change) + ":" + RoundDerivation.folder(change) + "REVIEW.md");
    }

    /** Takes the approved change through the apply gate, with an engine that succeeds, and has the operator merge it. */
    public void applyAndMerge() {
        roles.name(ShopAtWork.POD);
        ApplyGate gate =
                roles.gate(roles.with(world.ports().plans(), world.ports().stateStore()), roles.assignment(), () -> {});
        assertThat(gate.open(ShopAtWork.RENDERED)).isInstanceOf(ApplyGate.Opening.Go.class);
        gate.finish(new ApplyOutcome.Applied(0, 0));
        world.runs.pods.clear();
        world.runs.sights.remove(RunKind.APPLY);
        roles.control();
    }
}
