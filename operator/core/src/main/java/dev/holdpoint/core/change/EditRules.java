package dev.holdpoint.core.change;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Checks which files a change may edit, and reports all violations rather than the first. */
public final class EditRules {
    /** Of systems that run what a repository says when somebody pushes, and of those that run plans for it. */
    private static final List<String> CI_FOLDERS = List.of(
            ".github",
            ".gitea",
            ".forgejo",
            ".gitlab",
            ".circleci",
            ".buildkite",
            ".woodpecker",
            ".drone",
            ".tekton",
            ".semaphore",
            ".teamcity",
            ".builds",
            ".harness",
            ".spacelift",
            ".terrateam");

    /** In lower case; one that ends with .yml stands for .yaml as well. */
    private static final List<String> CI_FILES = List.of(
            ".gitlab-ci.yml",
            ".travis.yml",
            ".drone.yml",
            ".drone.jsonnet",
            ".drone.star",
            ".woodpecker.yml",
            ".cirrus.yml",
            ".cirrus.star",
            ".build.yml",
            "jenkinsfile",
            "azure-pipelines.yml",
            "bitbucket-pipelines.yml",
            "buildspec.yml",
            "cloudbuild.yml",
            "cloudbuild.json",
            "codefresh.yml",
            "atlantis.yml",
            "digger.yml",
            "appveyor.yml",
            ".appveyor.yml",
            "codeowners");

    private static final int PRINTABLE = 120;

    private EditRules() {}

    /** Judges the files that a change touches, for a stack without shared folders. */
    public static List<EditFinding> judge(Map<String, Integer> touched, String stackPath) {
        return judge(touched, new EditScope(stackPath, List.of()));
    }

    /**
     * Judges the files that a change touches.
     *
     * @param touched raw paths with the mode that the file has after the edit, 0 when it is deleted
     */
    public static List<EditFinding> judge(Map<String, Integer> touched, EditScope scope) {
        List<EditFinding> findings = new ArrayList<>();
        if (touched.isEmpty()) {
            findings.add(
                    new EditFinding("edit-empty", "(none)", "the change edits no file.", "Push at least one edit."));
        }
        touched.forEach((raw, mode) -> judge(raw, mode, scope, findings));
        return List.copyOf(findings);
    }

    private static void judge(String raw, int mode, EditScope scope, List<EditFinding> findings) {
        String shown = printable(raw);
        String problem = RepoPath.problem(raw);
        if (!problem.isEmpty()) {
            findings.add(new EditFinding("edit-hostile-path", shown, problem + ".", "Rename the file."));
            return;
        }
        RepoPath path = new RepoPath(raw);
        String first = path.segments().getFirst().toLowerCase(Locale.ROOT);
        String last = path.segments().getLast().toLowerCase(Locale.ROOT);
        if (first.equals(".holdpoint")) {
            findings.add(new EditFinding(
                    "edit-reserved",
                    shown,
                    "the folder .holdpoint belongs to the operator.",
                    RepoPath.isSettings(raw)
                            ? "Edit settings in an ordinary pull request of their own."
                            : "Leave it alone."));
        } else if (isGitFile(path) && !CI_FOLDERS.contains(first) && !isCiFile(last)) {
            findings.add(new EditFinding(
                    "edit-git-files",
                    shown,
                    "files named .git* change how Git reads the tree.",
                    "Leave them to people."));
        } else if (CI_FOLDERS.contains(first) || isCiFile(last)) {
            findings.add(new EditFinding(
                    "edit-ci-files",
                    shown,
                    "files that run in CI are not infrastructure of this stack.",
                    "Ask a person to change CI."));
        }
        if (!scope.contains(path)) {
            findings.add(
                    new EditFinding(
                            "edit-outside-stack",
                            shown,
                            "the stack's folder is " + scope.stackPath()
                                    + (scope.sharedPaths().isEmpty()
                                            ? ""
                                            : ", and its shared folders are " + String.join(", ", scope.sharedPaths()))
                                    + ".",
                            "A new root module needs a stack first: a settings signer runs `holdpoint stack add`. For a shared module, ask a platform engineer"
                                    + " to list its folder in the stack's spec.sharedPaths. For another stack, open a separate change."));
        }
        if (mode != 0 && mode != TreeEntry.REGULAR && mode != TreeEntry.EXECUTABLE) {
            findings.add(new EditFinding(
                    "edit-not-a-file",
                    shown,
                    "it would be a symbolic link or a submodule (mode " + Integer.toOctalString(mode) + ").",
                    "Commit regular files only."));
        }
    }

    /** Ignore rules and placeholders for empty folders do not change what a commit contains. */
    private static boolean isGitFile(RepoPath path) {
        List<String> names = path.segments();
        int harmless = List.of(".gitignore", ".gitkeep").contains(names.getLast()) ? 1 : 0;
        return names.subList(0, names.size() - harmless).stream()
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith(".git"));
    }

    private static boolean isCiFile(String name) {
        return CI_FILES.contains(name.endsWith(".yaml") ? name.substring(0, name.length() - 4) + "yml" : name);
    }

    /**
     * Names that some file systems cannot keep apart, over the whole tree of the stack after the edit: files, the folders
     * above them, and a file where a folder of that name stands.
     */
    public static List<EditFinding> collisions(Collection<String> rawPaths) {
        Map<String, String> files = new HashMap<>();
        Map<String, String> folders = new HashMap<>();
        List<EditFinding> findings = new ArrayList<>();
        for (String raw : rawPaths.stream().sorted().toList()) {
            String other = files.putIfAbsent(fold(raw), raw);
            if (other != null) {
                findings.add(collision(raw, other));
            }
            for (int slash = raw.indexOf('/'); slash > 0; slash = raw.indexOf('/', slash + 1)) {
                String folder = raw.substring(0, slash);
                String twin = folders.putIfAbsent(fold(folder), folder);
                if (twin != null && !twin.equals(folder)) {
                    findings.add(collision(raw, twin + "/"));
                }
            }
        }
        files.forEach((folded, raw) -> {
            if (folders.containsKey(folded)) {
                findings.add(collision(raw, folders.get(folded) + "/"));
            }
        });
        return findings;
    }

    private static String fold(String raw) {
        return Normalizer.normalize(raw, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }

    private static EditFinding collision(String raw, String other) {
        return new EditFinding(
                "edit-case-collision",
                printable(raw),
                "some file systems cannot keep it apart from " + printable(other) + ".",
                "Rename one of them.");
    }

    /**
     * Text that people read otherwise than machines do ("Trojan Source", CVE-2021-42574): bidi and control characters, and
     * text with a byte that makes Git call it binary and show nothing of it.
     */
    public static List<EditFinding> content(String raw, byte[] content) {
        Optional<String> text = text(content);
        if (text.isEmpty() || text.get().indexOf(0) >= 0) {
            return isMostlyReadable(content)
                    ? List.of(new EditFinding(
                            "edit-hidden-text",
                            printable(raw),
                            "it is text, but for bytes that make tools take it for binary and show nothing of it.",
                            "Save it as UTF-8 without zero bytes."))
                    : List.of();
        }
        if (text.get().chars().noneMatch(EditRules::hides)) {
            return List.of();
        }
        return List.of(new EditFinding(
                "edit-hidden-text",
                printable(raw),
                "it contains control or direction characters, which make reviewers see other text than the engine reads.",
                "Remove them; write \\u escapes where the value needs them."));
    }

    private static Optional<String> text(byte[] content) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /**
     * Of archives and pictures some 40 % of the bytes are such, of programs up to 70 %. Zeros do not count: UTF-16 has one
     * beside each letter, and a script may be followed by as many as it likes.
     */
    private static boolean isMostlyReadable(byte[] content) {
        long readable = 0;
        long zeros = 0;
        for (byte b : content) {
            zeros += b == 0 ? 1 : 0;
            readable += (b >= ' ' && b < 0x7f) || b == '\n' || b == '\r' || b == '\t' ? 1 : 0;
        }
        return readable > 0 && readable * 10 >= (content.length - zeros) * 9;
    }

    private static boolean hides(int c) {
        return (c < ' ' && c != '\n' && c != '\r' && c != '\t' && c != '\f')
                || (c >= 0x7f && c <= 0x9f)
                || (c >= 0x202a && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069)
                || c == 0x200e
                || c == 0x200f
                || c == 0x061c;
    }

    /** A file beyond what is ever read of a tree. */
    public static EditFinding tooLarge(String raw) {
        return new EditFinding(
                "edit-too-large",
                printable(raw),
                "it has more than " + Tree.MAX_FILE + " bytes.",
                "Keep large files out of the stack's folder.");
    }

    /** Hostile names are shown, but never as themselves. */
    public static String printable(String raw) {
        StringBuilder out = new StringBuilder();
        raw.codePoints().limit(PRINTABLE).forEach(c -> {
            if (c >= ' ' && c < 0x7f) {
                out.appendCodePoint(c);
            } else {
                out.append("\\u{").append(Integer.toHexString(c)).append('}');
            }
        });
        return out.toString();
    }
}
