package dev.holdpoint.reconcile.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.forge.Forge;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command in a comment on a pull request. No command approves or applies. */
public record CommentCommand(long id, long author, Request request) {
    private static final String WORD = "/" + Forge.STATUS_NAME;
    private static final int MAX_LINE = 40_000;
    private static final int MAX_ADDRESSES = 64;
    private static final int MAX_ADDRESS = 512;
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{7,40}");
    private static final Pattern EXPECT = Pattern.compile("(?i)-expect=(delete|replace|forget):([0-9]{1,5})");

    /** An instance key may contain blanks. */
    private static final Pattern ARGUMENT = Pattern.compile("(?:[^\\s\\h\"]|\"(?:[^\"\\\\]|\\\\.)*+\"|\")++");

    /** What the comment asks for. */
    public sealed interface Request {}

    /**
     * @param commit the commit that the commenter allows to be planned
     * @param expected the most resources that may be destroyed, replaced or forgotten
     */
    public record Plan(
            Optional<String> commit,
            List<String> replace,
            Map<EffectName, Integer> expected,
            boolean decommission,
            PlanScope scope)
            implements Request {}

    /** @param commits the change commits whose capabilities may run in a plan, one per stack and each named in full */
    public record Allow(List<String> commits) implements Request {}

    public record Why() implements Request {}

    public record Help() implements Request {}

    public record Withdraw() implements Request {}

    /** Withdraws the commenter's earlier "Request changes" for good. It needs no key. */
    public record Unreject(Instant written) implements Request {}

    /** @param written when the comment was, by the forge's clock */
    public record Stop(boolean kill, Instant written) implements Request {
        /** Whether the change's apply is queued or running, and was ordered before this comment. */
        public boolean isFor(InfrastructureChange change) {
            ChangeStatus status = change.getStatus();
            return status != null
                    && (status.phase == Phase.Approved || status.phase == Phase.Applying)
                    && !written.isBefore(Instant.parse(status.approval.grantedAt));
        }
    }

    /** @param word the text that was not understood; may be empty */
    public record Invalid(CommandProblem problem, String word) implements Request {}

    /** Only the first line counts, so a quoted or documented command does nothing. */
    public static Optional<CommentCommand> of(Forge.UserComment comment) {
        String line =
                comment.text().replace("\uFEFF", "").strip().lines().findFirst().orElse("");
        if (!line.regionMatches(true, 0, WORD, 0, WORD.length())) {
            return Optional.empty();
        }
        List<String> words = ARGUMENT.matcher(Excerpt.marked(line, MAX_LINE))
                .results()
                .map(MatchResult::group)
                .toList();
        if (!words.getFirst().equalsIgnoreCase(WORD)) {
            return Optional.empty();
        }
        // Anyone who can write to the repository can edit a comment, and it keeps its author.
        Request request = comment.edited()
                ? new Invalid(CommandProblem.EDITED, "")
                : request(words.subList(1, words.size()), comment.created());
        return Optional.of(new CommentCommand(comment.id(), comment.author(), request));
    }

    private static Request request(List<String> words, Instant written) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        return switch (verb.toLowerCase(Locale.ROOT)) {
            case "plan" -> plan(words.subList(1, words.size()));
            case "allow" ->
                new Allow(words.stream()
                        .skip(1)
                        .takeWhile(word -> word.matches("[0-9a-f]{40}"))
                        .toList());
            // Any further words are the person's reason, and must not delay a stop.
            case "stop" -> new Stop(words.size() > 1 && words.get(1).matches("--?kill"), written);
            case "unreject" -> new Unreject(written);
            case "why" -> new Why();
            case "", "help", "-h", "-help", "--help" -> new Help();
            case "withdraw", "cancel" -> new Withdraw();
            case "apply", "approve" -> new Invalid(CommandProblem.NO_APPROVAL, "");
            default -> new Invalid(CommandProblem.UNKNOWN, verb);
        };
    }

    private static Request plan(List<String> arguments) {
        Optional<String> commit = Optional.empty();
        List<String> replace = new ArrayList<>();
        Map<EffectName, Integer> expected = new EnumMap<>(EffectName.class);
        boolean decommission = false;
        List<String> targets = new ArrayList<>();
        PlanScope.Refresh refresh = PlanScope.Refresh.NORMAL;
        for (String typed : arguments) {
            String argument = typed.startsWith("--") ? typed.substring(1) : typed;
            Matcher expect = EXPECT.matcher(argument);
            if (argument.startsWith("-replace=")) {
                replace.add(unquoted(argument.substring("-replace=".length())));
                if (replace.size() > MAX_ADDRESSES || replace.getLast().length() > MAX_ADDRESS) {
                    return new Invalid(CommandProblem.TOO_MANY, "");
                }
            } else if (argument.startsWith("-target=")) {
                targets.add(unquoted(argument.substring("-target=".length())));
                if (targets.size() > PlanScope.MAX_TARGETS || targets.getLast().length() > MAX_ADDRESS) {
                    return new Invalid(CommandProblem.TOO_MANY, "");
                }
            } else if (argument.matches("-refresh(-only|=false)") && refresh == PlanScope.Refresh.NORMAL) {
                refresh = argument.endsWith("only") ? PlanScope.Refresh.ONLY : PlanScope.Refresh.SKIP;
            } else if (expect.matches()) {
                expected.put(effect(expect.group(1)), Integer.parseInt(expect.group(2)));
            } else if (argument.equals("-decommission")) {
                decommission = true;
            } else if (COMMIT.matcher(argument).matches() && commit.isEmpty()) {
                commit = Optional.of(argument);
            } else if (!typed.equals("--")) { // A bare "--" is accepted: Atlantis puts it before the engine's flags.
                return new Invalid(CommandProblem.UNKNOWN, typed);
            }
        }
        return new Plan(
                commit, replace.stream().distinct().toList(), expected, decommission, new PlanScope(targets, refresh));
    }

    /** People copy addresses from a shell, with its quotes. */
    private static String unquoted(String address) {
        return address.replaceFirst("^(['\"])(.*)\\1$", "$2");
    }

    private static EffectName effect(String word) {
        return Stream.of(EffectName.values())
                .filter(name -> name.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow();
    }
}
