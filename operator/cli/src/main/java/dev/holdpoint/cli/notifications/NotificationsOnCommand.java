package dev.holdpoint.cli.notifications;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.ports.notifications.NotificationTarget;
import dev.holdpoint.settings.TextEncoding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code notifications on}: stores the webhook in the operator's Secret, and tests it. */
@Command(
        name = "on",
        description = {
            "Stores a webhook's URL in the operator's Secret, and has the operator send a test message. Asks for the URL,"
                    + " or reads it from standard input. Replaces all earlier notification settings.",
            DeliveryCheck.EXIT_CODES
        })
final class NotificationsOnCommand extends CliCommand {
    private static final int MAX_INPUT = 16 << 10;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private DeliveryCheck check = new DeliveryCheck();

    @Option(names = "--url-file", paramLabel = "FILE", description = "read the webhook's URL from this file")
    private Path urlFile;

    @Option(names = "--format", paramLabel = "slack|json", description = "default: ${DEFAULT-VALUE}")
    private String format = "slack";

    @Option(names = "--console-url", paramLabel = "URL", description = "the console's address, for links")
    private String console;

    /** The usual error for an unexpected argument would print the URL. */
    @Parameters(hidden = true)
    private List<String> arguments = List.of();

    @Override
    protected int run() {
        if (!arguments.isEmpty()) {
            throw UserError.badInput(
                    "the webhook's URL is a secret, so it is not an argument; run this again without it, or use --url-file");
        }
        Map<String, String> keys = new HashMap<>();
        keys.put(
                NotificationTarget.FORMAT,
                valid("--format", NotificationTarget.Format.parse(format))
                        .name()
                        .toLowerCase(Locale.ROOT));
        if (console != null) {
            keys.put(NotificationTarget.CONSOLE, valid("--console-url", NotificationTarget.parseConsole(console)));
        }
        try (KubernetesClient client = cluster.client()) {
            NotificationSecret secret = new NotificationSecret(client);
            secret.requirePlainKeys();
            keys.put(
                    NotificationTarget.URL,
                    valid("the webhook's URL", NotificationTarget.parseUrl(readUrl()))
                            .toString());
            String test = secret.replace(keys);
            terminal.say("Stored in the Secret " + NotificationTarget.SECRET + ".");
            return check.await(client, test, terminal);
        }
    }

    private String readUrl() {
        if (urlFile != null) {
            return SettingsReader.text(urlFile);
        }
        return terminal.isInteractive()
                ? terminal.secret("Webhook URL (not shown): ").orElse("")
                : standardInput();
    }

    private static String standardInput() {
        try {
            return valid("standard input is not text:", TextEncoding.decode(System.in.readNBytes(MAX_INPUT)));
        } catch (IOException e) {
            throw UserError.badInput("cannot read standard input; use --url-file");
        }
    }

    private static <T> T valid(String place, Parsed<T> parsed) {
        return parsed.orThrow(reason -> UserError.badInput(place + " " + reason));
    }
}
