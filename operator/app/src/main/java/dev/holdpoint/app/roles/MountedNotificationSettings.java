package dev.holdpoint.app.roles;

import dev.holdpoint.app.credentials.MountedSecret;
import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.notifications.NotificationSettings;
import dev.holdpoint.ports.notifications.NotificationTarget;
import dev.holdpoint.settings.TextEncoding;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads the notification keys from the operator's mounted Secret, so that an edit needs no restart. */
final class MountedNotificationSettings implements NotificationSettings {
    private static final int MAX_TEST = 64;

    private final MountedSecret mounted;
    private final SecretDecryption decryption;

    MountedNotificationSettings(Path folder, SecretDecryption decryption) {
        this.mounted = new MountedSecret(folder);
        this.decryption = decryption;
    }

    @Override
    public Optional<NotificationTarget> target() {
        Map<String, byte[]> keys = mounted.read();
        String key = NotificationTarget.URL + decryption.ending();
        if (!decryption.ending().isEmpty() && keys.containsKey(NotificationTarget.URL)) {
            throw decryption.notEncrypted(place(NotificationTarget.URL), NotificationTarget.URL);
        }
        if (!keys.containsKey(key)) {
            return Optional.empty();
        }
        URI url = value(key, decryption.open(keys.get(key), place(key)), NotificationTarget::parseUrl);
        return Optional.of(new NotificationTarget(
                url,
                optional(keys, NotificationTarget.FORMAT, NotificationTarget.Format::parse)
                        .orElse(NotificationTarget.Format.SLACK),
                optional(keys, NotificationTarget.CONSOLE, NotificationTarget::parseConsole)));
    }

    @Override
    public Optional<String> test() {
        return Optional.ofNullable(mounted.read().get(NotificationTarget.TEST))
                .flatMap(bytes -> TextEncoding.decode(bytes).ok())
                .map(id -> Excerpt.of(id.strip(), MAX_TEST));
    }

    private static <T> Optional<T> optional(Map<String, byte[]> keys, String key, Function<String, Parsed<T>> parser) {
        return Optional.ofNullable(keys.get(key)).map(bytes -> value(key, bytes, parser));
    }

    private static <T> T value(String key, byte[] bytes, Function<String, Parsed<T>> parser) {
        Parsed<T> parsed = TextEncoding.decode(bytes)
                .ok()
                .map(parser)
                .orElseGet(() -> new Parsed.Bad<>("is not text; store it as UTF-8"));
        return switch (parsed) {
            case Parsed.Ok<T>(var value) -> value;
            case Parsed.Bad<T>(var reason) ->
                throw new Stalled(place(key) + " " + reason + " (docs/operate/notifications.md)");
        };
    }

    private static String place(String key) {
        return key + " in the Secret " + NotificationTarget.SECRET;
    }
}
