package dev.holdpoint.cli.init;

import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the output short: a long list is printed as a summary, and goes to a file of the folder in full. */
final class InitReport {
    private static final int WIDTH = 118;
    private static final int MAX_LINES = 5;

    private final InitContext context;
    private final List<String> details = new ArrayList<>();

    InitReport(InitContext context) {
        this.context = context;
    }

    /** Prints the lines if there are no more than {@code most}, or if the user asked for details; else the summary. */
    void fold(List<String> lines, int most, List<String> summary) {
        details.addAll(lines);
        (context.options().details || lines.size() <= most ? lines : summary).forEach(context::say);
    }

    /** The same for a list below a title, with a summary of one paragraph. */
    void list(String title, List<String> items, String summary) {
        if (!items.isEmpty()) {
            fold(
                    Stream.concat(Stream.of("", title), items.stream().map(item -> "  " + item))
                            .toList(),
                    MAX_LINES,
                    paragraph(summary));
        }
    }

    /** After an empty line. */
    static List<String> paragraph(String text) {
        return Stream.concat(Stream.of(""), CommandText.wrap(text, WIDTH).stream())
                .toList();
    }

    /** For a person who is about to confirm, and so has no file yet. */
    void offerDetails() {
        if (!context.options().details && !context.options().yes) {
            context.say("");
            context.say("To read the details before you sign, run this with --details.");
        }
    }

    /** Adds the file of this run. Each run that adds stacks has its own, so no earlier one is replaced. */
    Path addTo(NewFiles files, InstallFolder folder) {
        Path file = folder.root().resolve("init-report.txt");
        for (int run = 2; Files.exists(file, LinkOption.NOFOLLOW_LINKS); run++) {
            file = folder.root().resolve("init-report-" + run + ".txt");
        }
        files.add(Map.of(
                file,
                details.stream()
                        .map(line -> Sentences.visible(line).stripTrailing() + "\n")
                        .collect(Collectors.joining(
                                "",
                                "What `holdpoint init` found when it wrote these stacks. Nothing reads this file, and you may delete it.\n",
                                ""))));
        return file;
    }
}
