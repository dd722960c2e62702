package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.scan.AddedBlocks;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.review.text.Sentences;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a checkout with the changes that were proposed from it and applied since its last pull. Seen from the checkout's base commit,
 * dropping one of their edits is no edit, so a proposal would silently keep it.
 *
 * @param base the revision of the base branch, such as {@code origin/main}
 */
record AppliedProposals(WorkingTree tree, StateClient cluster, String namespace, String remote, String base) {
    /**
     * The files that one apply took from a proposal.
     *
     * @param merge empty until they are merged
     */
    private record Applied(InfrastructureChange proposal, List<FileEditSpec> files, Optional<String> merge) {}

    /** @throws UserError with the commands that make Git see the removal, if the checkout takes back an applied edit */
    void demandNoneTakenBack() {
        List<Applied> unpulled = unpulled();
        List<String> files = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (Applied applied : unpulled) {
            for (FileEditSpec file : applied.files()) {
                if (!isKept(applied, file)) {
                    files.add(Sentences.visible(file.path));
                    changes.add(ChangeIds.of(applied.proposal()).toString());
                }
            }
        }
        if (!files.isEmpty()) {
            throw UserError.refused("no change was opened, because the checkout takes back edits of "
                    + NameList.of(changes.stream().distinct().toList()) + " in "
                    + NameList.of(files.stream().distinct().toList()) + ". " + remedy(unpulled));
        }
    }

    private List<Applied> unpulled() {
        List<Applied> unpulled = new ArrayList<>();
        for (String name : tree.allProposed()) {
            Optional<InfrastructureChange> proposal = cluster.change(namespace, name);
            List<Applied> lacking = proposal.stream()
                    .flatMap(this::applies)
                    .filter(it -> it.merge()
                            .filter(merge -> tree.contains("HEAD", merge))
                            .isEmpty())
                    .toList();
            unpulled.addAll(lacking);
            if (lacking.isEmpty()
                    && proposal.filter(it -> !ChangeObservation.of(it).hasEnded())
                            .isEmpty()) {
                tree.forget(name);
            }
        }
        return unpulled;
    }

    /** A split change is applied by its members, each of which takes some of its files. */
    private Stream<Applied> applies(InfrastructureChange proposal) {
        List<FileEditSpec> files = ChangeOrigin.of(proposal).files();
        ChangeStatus status = proposal.getStatus();
        if (files.isEmpty() || status == null) {
            return Stream.empty();
        }
        Stream<InfrastructureChange> parts = status.members == null
                ? Stream.of(proposal)
                : status.members.stream()
                        .flatMap(member -> Optional.ofNullable(member.change).flatMap(ChangeId::parse).stream())
                        .flatMap(id -> cluster.change(id.namespace(), id.name()).stream());
        return parts.filter(part -> PlanScopes.isAppliedInFull(part)
                        || (ChangeState.phase(part) == Phase.Applying
                                && !part.getSpec().appliesInPart()))
                .map(part -> new Applied(
                        proposal,
                        files.stream().filter(file -> takes(part, file)).toList(),
                        Optional.ofNullable(part.getStatus().outcome).map(outcome -> outcome.merged)))
                .filter(applied -> !applied.files().isEmpty());
    }

    private static boolean takes(InfrastructureChange part, FileEditSpec file) {
        return !(ChangeOrigin.of(part) instanceof ChangeOrigin.PullRequest pull)
                || pull.paths().contains(file.path);
    }

    /** An edit is kept if merging it into the checkout's file changes nothing. A file that equals the base branch's hides nothing. */
    private boolean isKept(Applied applied, FileEditSpec file) {
        if (applied.merge().filter(merge -> tree.contains(base, merge)).isPresent() && tree.isSameIn(base, file.path)) {
            return true;
        }
        Optional<byte[]> now = tree.find(file.path);
        if (file.operation == EditOperation.Delete || now.isEmpty()) {
            return file.operation == EditOperation.Delete && now.isEmpty();
        }
        byte[] current = now.orElseThrow();
        byte[] proposed = file.content == null
                ? Base64.getDecoder().decode(file.contentBase64)
                : file.content.getBytes(StandardCharsets.UTF_8);
        if (Arrays.equals(proposed, current)) {
            return true;
        }
        byte[] ancestor = ChangeOrigin.of(applied.proposal())
                .baseCommit()
                .or(() -> tree.forkFrom(base))
                .flatMap(fork -> tree.contentAt(fork, file.path))
                .orElse(new byte[0]);
        // Git may merge an added block a second time if the lines next to it were edited since.
        return tree.mergeText(ancestor, current, proposed)
                .filter(merged -> Arrays.equals(merged, current))
                .or(() -> AddedBlocks.appliesTo(file.path)
                        ? AddedBlocks.merge(ancestor, current, proposed, tree::mergeText)
                        : Optional.empty())
                .filter(merged -> Arrays.equals(merged, current))
                .isPresent();
    }

    private String remedy(List<Applied> unpulled) {
        Optional<Applied> unmerged =
                unpulled.stream().filter(it -> it.merge().isEmpty()).findFirst();
        if (unmerged.isPresent()) {
            return "It is too late to revise them, and they are not merged yet. Wait for that, and propose again:\n  holdpoint wait "
                    + ChangeIds.of(unmerged.orElseThrow().proposal());
        }
        return "They are applied and merged, and the checkout lacks that merge, so Git would not see their removal.\n"
                + "To plan the removal, run this and propose again. It keeps your edits; resolve any conflict that Git reports.\n  "
                + String.join(" &&\n  ", commands(unpulled))
                + "\nTo keep the applied edits, put them back, or start from a new checkout of " + base + ".";
    }

    /** The checkout gets each merge into its history, and none of that merge's edits. */
    private List<String> commands(List<Applied> unpulled) {
        List<String> merges = unpulled.stream()
                .flatMap(it -> it.merge().stream())
                .distinct()
                .sorted((one, other) -> Boolean.compare(tree.contains(one, other), tree.contains(other, one)))
                .toList();
        boolean withoutCommits = tree.contains(merges.getFirst(), "HEAD");
        List<String> commands = new ArrayList<>(List.of("git fetch " + ShellWord.of(remote)));
        for (String merge : merges) {
            commands.add("git merge --autostash --no-edit " + merge + "~1");
            commands.add(
                    withoutCommits
                            ? "git reset -q " + merge
                            : "git merge --autostash -s ours -m 'Take back applied edits' " + merge);
        }
        return commands;
    }
}
