package dev.holdpoint.cli.route;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.OrderHistory;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.LiftHistory;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsFiles;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.settings.proposal.SignerText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Drafts, signs and delivers settings by pull request. It needs Git and no cluster. */
public final class PullRequestRoute implements SettingsRoute {
    private static final String CATCH_UP = "Add the settings in force";

    private final LedgerSettings ledger;
    private final UserTerminal terminal;
    private final Duration timeout;
    private final SettingsBranches branches;
    private final SettingsCheckout checkout;

    /** Starts from the base branch. */
    public PullRequestRoute(LedgerSettings ledger, UserTerminal terminal, Duration timeout) {
        this(ledger, terminal, timeout, ledger.base());
    }

    /** Starts from this commit. */
    public PullRequestRoute(LedgerSettings ledger, UserTerminal terminal, Duration timeout, String commit) {
        this.ledger = ledger;
        this.terminal = terminal;
        this.timeout = timeout;
        this.branches = new SettingsBranches(ledger);
        this.checkout = new SettingsCheckout(ledger, commit);
    }

    public LedgerSettings ledger() {
        return ledger;
    }

    @Override
    public SettingsSet current() {
        return ledger.inForce();
    }

    @Override
    public boolean isInForce(HasMetadata object) {
        return current().has(object);
    }

    @Override
    public boolean hasUsed(DeletionGuard guard, GuardLift lift) {
        return LiftHistory.unused(new OrderHistory(ledger.history(), guard.getSpec().stack, "", Instant.MAX), guard)
                .stream()
                .noneMatch(it -> it.address().equals(lift.address));
    }

    /** The file gets this object, whatever the base branch has: anyone may have edited that. */
    @Override
    public DocumentEditor editor(HasMetadata object) {
        return checkout.tree
                .put(SettingsSet.version(object) == 0 ? new CanonicalSettings().unsigned(object, 1) : object)
                .boundTo(ledger.root());
    }

    /** Copies a file with its comments, unless the folder has one of its documents. */
    public void addFile(String path, String text, List<HasMetadata> documents) {
        if (documents.stream().allMatch(it -> checkout.tree.find(it).isEmpty())) {
            checkout.tree.add(path, text);
        }
    }

    @Override
    public String howToEdit(DocumentEditor editor) {
        return "in a pull request that edits " + LocalPaths.withSlashes(editor.file());
    }

    @Override
    public void confirmLoss(List<String> subjects, String digest, boolean digestGiven) {
        new SigningPrompt(terminal).type(subjects);
    }

    @Override
    public List<String> howToFinish(String command, String nextStep) {
        return List.of("Once it is in force, " + nextStep + ".");
    }

    @Override
    public boolean isUnderWay(String title) {
        Optional<Long> open = branches.drafted(title).flatMap(branches::number);
        open.ifPresent(number -> {
            terminal.say("This edit has a pull request already: " + branches.page(number));
            terminal.say("To start again, delete its branch. To sign it, or to wait until it is in force, run:");
            terminal.say("  holdpoint settings approve " + number);
        });
        return open.isPresent();
    }

    /** The edits so far, if they can come into force. */
    SettingsProposal drafted() {
        SettingsProposal proposal = valid(SettingsProposal.between(current(), checkout.files, checkout.edited()));
        if (proposal.edits().isEmpty()) {
            throw new UserError(
                    Exit.HUMANS,
                    "the base branch has this edit already, or has its document twice; `holdpoint settings approve` says which");
        }
        return proposal;
    }

    public static SettingsProposal valid(SettingsProposal proposal) {
        if (!proposal.problems().isEmpty()) {
            throw UserError.refused("these settings cannot come into force:"
                    + proposal.problems().stream()
                            .map(it -> "\n  " + Sentences.visible(it))
                            .collect(Collectors.joining()));
        }
        return proposal;
    }

    /** Shows the edits, asks, and signs exactly those. Returns false if the user had signed them all. */
    public boolean sign(SettingsProposal proposal, Optional<Path> key) {

        List<DocumentEditor> editors = proposal.edits().stream()
                .filter(edit -> edit.missing().isPresent())
                .map(this::toSign)
                .toList();
        Optional<UserKey> own = editors.stream()
                .findFirst()
                .map(it -> it.key(key, terminal.user().environment()));
        proposal.edits().forEach(new TrustedCode(ledger, terminal)::show);
        SignerText.ofEdits(proposal).forEach(terminal::say);
        List<DocumentEditor> unsigned =
                editors.stream().filter(it -> !it.isSignedBy(own.orElseThrow())).toList();
        if (unsigned.isEmpty()) {
            return false;
        }
        new SigningPrompt(terminal).confirm(proposal);
        DocumentEditor.signAll(unsigned, own.orElseThrow());
        terminal.say("Signed with " + own.orElseThrow().file() + ".");
        return true;
    }

    /** Drops the signatures of an earlier text. */
    private DocumentEditor toSign(SettingsEdit edit) {
        return editor(
                edit.signers().isEmpty()
                        ? new CanonicalSettings().unsigned(edit.after(), SettingsSet.version(edit.after()))
                        : edit.after());
    }

    @Override
    public boolean deliver(String title, List<DocumentEditor> editors) {
        return editors.stream().allMatch(it -> isInForce(it.object())) || open(title);
    }

    /** Opens the pull request of the edits so far. Returns true once they are in force. */
    public boolean open(String title) {
        SettingsProposal proposal = drafted();

        proposal.edits().stream()
                .flatMap(edit -> checkout.files.find(edit.after()).stream()
                        .map(SettingsFiles.Located::object)
                        .filter(it -> SettingsSet.version(it) >= SettingsSet.version(edit.after())
                                && !SettingsSet.same(it, edit.after())))
                .forEach(it -> terminal.say(
                        "Note: this replaces an edit of " + SettingsSet.key(it) + " that is merged and not in force."));
        String commit = checkout.commit(title);
        String branch = branches.open(title, commit);
        if (ledger.repository().forge == null) {
            terminal.say("Pushed the branch " + branch
                    + ". Merge it. Each further signer then runs `holdpoint settings approve`.");
            return false;
        }
        long number = new Poller(Duration.ofSeconds(1), timeout)
                .find(() -> branches.number(commit))
                .orElseThrow(() -> UserError.unavailable(
                        "the branch " + branch + " is pushed, but Holdpoint has not opened its pull request after "
                                + timeout.toSeconds()
                                + " s. Open it yourself, or have an administrator run `holdpoint doctor`"));
        return follow(proposal, number);
    }

    /** Pushes the signatures to an open pull request, and returns the folder with them. */
    public SettingsFiles push(String branch) {
        String commit = checkout.commit("Sign the settings");
        branches.push(commit, branch);
        return ledger.files(commit);
    }

    /** Says who must act on a pull request. If nobody, waits until its edits are in force, and returns true. */
    public boolean follow(SettingsProposal proposal, long number) {
        terminal.say("Pull request: " + branches.page(number));
        if (!proposal.missing().isEmpty()) {
            terminal.say(String.join("; ", proposal.missing()) + ". Each signer runs this in a clone:");
            terminal.say("  holdpoint settings approve " + number);
            return false;
        }
        if (proposal.waits()) {
            terminal.say("No signature is missing. Merge the pull request; it comes into force 24 hours later.");
            return false;
        }
        if (proposal.onlyObserves()) {
            terminal.say(
                    "No signature is missing. Merge the pull request yourself, because Holdpoint only observes. It then comes into force.");
            return false;
        }
        terminal.say("No signature is missing. Waiting for Holdpoint to merge it, under the branch's rules ...");
        terminal.say("If those require a review, ask for it now. Holdpoint also merges if you stop waiting.");
        if (!ledger.awaitMerged(
                proposal.edits().stream().map(SettingsEdit::after).toList(), timeout)) {
            terminal.say(
                    "It is not merged yet. Holdpoint's comment says what it needs, such as a review or a check. To wait again, run:");
            terminal.say("  holdpoint settings approve " + number);
            return false;
        }
        proposal.edits().forEach(edit -> terminal.say(edit.document().id() + " is in force."));
        return true;
    }

    /** Proposes the settings in force that the repository lacks, with the comments of a local folder. Returns what it did. */
    public String catchUp(Path local) {
        if (ledger.deliverable().stream().noneMatch(checkout.files::isBehind)) {
            return "the settings in force are in " + ledger.folder();
        }
        if (branches.drafted(CATCH_UP).isEmpty()) {
            SettingsSet wanted = new SettingsSet(ledger.deliverable());
            for (SettingsBuffer file : SettingsBuffer.readAll(local)) {
                List<HasMetadata> documents = file.objects();
                if (documents.stream().allMatch(wanted::has)) {
                    addFile(LocalPaths.withSlashes(local.relativize(file.file())), file.text(), documents);
                }
            }
            checkout.tree.catchUp(ledger.deliverable());
            branches.open(CATCH_UP, checkout.commit(CATCH_UP));
        }
        return "a "
                + (ledger.repository().forge == null ? "branch below " + RefNames.SETTINGS_BRANCHES : "pull request")
                + " adds the settings in force to " + ledger.folder() + ", where you edit them from now on";
    }

    @Override
    public boolean delaysWeakening() {
        return true;
    }
}
