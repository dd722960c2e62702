package dev.holdpoint.app.review;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.List;

/** How a {@link Review} ends: outputs, the picture, the requester's words and the way to approve. Each has a bound of its own. */
final class ReviewClosing {
    private static final int LONGEST_CLAIM = 6_000;
    private static final int LONGEST_FENCE = 8_000;

    private final Dossier dossier;
    private final Page page = new Page(Review.LIMIT);

    private ReviewClosing(Dossier dossier) {
        this.dossier = dossier;
    }

    /** @param touched in the order in which the picture is to have them */
    static String of(Dossier dossier, List<Weighed> touched) {
        ReviewClosing closing = new ReviewClosing(dossier);
        closing.outputs();
        if (!touched.isEmpty()) {
            closing.page.add("\n## The plan as a picture\n\n").add(Graph.of(touched, dossier.redactor()));
        }
        dossier.subject().ifPresent(closing::words);
        dossier.subject().ifPresent(closing::approve);
        return closing.page.toString();
    }

    private void outputs() {
        if (!dossier.plan().outputs().isEmpty()) {
            List<String> items = dossier.plan().outputs().stream()
                    .map(output -> "- " + SafeText.code(dossier.redactor().string(output.name())) + ": "
                            + output.effect().word() + "\n")
                    .toList();
            page.add("\n**Outputs** (values are never shown)\n\n").items(items, 2_000, "outputs");
        }
    }

    private void words(Subject subject) {
        page.add("\n## What the requester says\n\n");
        page.add("A claim by " + SafeText.code(subject.requester())
                + ", not checked by anybody; what the plan does stands above.\n\n");
        String claim = dossier.redactor().string(subject.title() + "\n\n" + subject.reasoning());
        String shown = claim.length() <= LONGEST_CLAIM
                ? claim
                : Excerpt.marked(claim, LONGEST_CLAIM) + "\n(" + LONGEST_CLAIM + " of " + claim.length()
                        + " characters shown)";
        String fenced = SafeText.fenced(shown);
        page.add(
                fenced.length() <= LONGEST_FENCE
                        ? fenced
                        : SafeText.fenced("(" + claim.length()
                                + " characters, most of which cannot be seen; read them in the change itself)"));
    }

    private void approve(Subject subject) {
        boolean covered = dossier.standing().isPresent();
        if (dossier.verdict() instanceof Verdict.Refused || (dossier.quorum().required() == 0 && !covered)) {
            return;
        }
        String id = subject.namespace() + "/" + subject.name();
        String tag = "holdpoint/" + id + "/r" + subject.round() + "/<you>/1";
        page.add("\n## How to approve\n\n")
                .add(
                        covered
                                ? "People are needed only where the standing rule ends, or is used up, before this is applied."
                                        + " Who says no in time is heard all the same.\n\n"
                                : "")
                .add("In a clone of this repository, with your name on the roster in place of `<you>`:\n\n")
                .add("```sh\nholdpoint approve " + id + " --as <you>\n```\n\n")
                .add("or with git alone, which is told once that you sign with an SSH key, and with which:\n\n")
                .add("```sh\n")
                .add("git config gpg.format ssh\n")
                .add("git config user.signingkey ~/.ssh/id_ed25519.pub\n")
                .add("```\n\n")
                .add("```sh\n")
                .add("git fetch origin " + subject.branch() + "\n")
                .add("git show FETCH_HEAD:.holdpoint/changes/" + id + "/APPROVE.txt > vote.txt\n")
                .add(
                        "# in vote.txt, change the line \"Decision:\" to \"Decision: approve\" (or reject) and nothing else\n")
                .add("git tag -s --cleanup=verbatim -F vote.txt '" + tag + "' FETCH_HEAD\n")
                .add("git push origin 'refs/tags/" + tag + "'\n")
                .add("```\n\n")
                .add("To say no: `holdpoint reject " + id + " --as <you>`. A new round voids every vote.\n");
    }
}
