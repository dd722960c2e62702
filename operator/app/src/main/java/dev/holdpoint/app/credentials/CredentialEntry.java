package dev.holdpoint.app.credentials;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.settings.TextEncoding;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The keys of one repository in one version of a role's Git Secret: {@code url}, {@code username} and so on, or the same keys
 * with {@code NAME.} before them. An entry never falls back on another entry's keys. No message quotes a secret value.
 */
public final class CredentialEntry {
    private static final String URL = "url";
    private static final String FORGE_URL = "forge-url";
    private static final String READER = "reader-";
    private static final String APP_ID = "github-app-id";
    private static final String APP_INSTALLATION = "github-app-installation-id";
    private static final String APP_KEY = "github-app-private-key";
    private static final String DOCS = " (docs/install/forges.md#credentials)";

    private final String secret;
    private final Map<String, byte[]> keys;
    private final SecretDecryption decryption;
    private final String prefix;

    /** A GitHub App's settings. */
    record App(String id, Optional<Long> installation, String privateKey) {
        @Override
        public String toString() {
            return "GitHub App " + id;
        }
    }

    private CredentialEntry(String secret, Map<String, byte[]> keys, SecretDecryption decryption, String prefix) {
        this.secret = secret;
        this.keys = keys;
        this.decryption = decryption;
        this.prefix = prefix;
    }

    /**
     * One entry for each URL key, sorted by name.
     *
     * @param secret the Secret's name, for messages
     */
    public static List<CredentialEntry> all(String secret, Map<String, byte[]> keys, SecretDecryption decryption) {
        return keys.keySet().stream()
                .filter(key -> key.equals(URL) || key.endsWith("." + URL))
                .sorted()
                .map(key ->
                        new CredentialEntry(secret, keys, decryption, key.substring(0, key.length() - URL.length())))
                .toList();
    }

    /** The credential for modules, registries and mirrors whose keys start with this name. */
    static ModuleLogin forDownloads(String secret, Map<String, byte[]> keys, SecretDecryption decryption, String name) {
        CredentialEntry entry = new CredentialEntry(secret, keys, decryption, name + ".modules-");
        String docs = " (docs/stacks/modules.md#private-modules)";
        if (!entry.has("prefix") || !entry.has("token")) {
            throw new Stalled("the stack names the download credential " + name + "; add the keys " + name
                    + ".modules-prefix and " + name + ".modules-token" + decryption.ending() + " to the Secret "
                    + secret + docs);
        }
        String prefix = entry.plain("prefix");
        String token = entry.confidential("token");
        if (!prefix.matches("https://[a-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?")) {
            throw new Stalled(entry.place("prefix")
                    + " is not like https://host/path, with the host in lower case; correct it" + docs);
        }
        if (!token.matches("[!-~]+")) {
            throw new Stalled(entry.place("token") + " is not one word of ASCII; correct it" + docs);
        }
        return new ModuleLogin(prefix, entry.has("username") ? entry.plain("username") : ModuleLogin.USUAL_USER, token);
    }

    String urlKey() {
        return prefix + URL;
    }

    /** Empty if the value is not text, so that such an entry matches no repository. */
    public String url() {
        return TextEncoding.decode(keys.get(urlKey())) instanceof Parsed.Ok<String>(var text) ? text.strip() : "";
    }

    /** The URL for messages, without a password that someone put into it. */
    String shownUrl() {
        return url().replaceFirst("(?s)^([a-z]+://)?.*@", "$1...@")
                .lines()
                .findFirst()
                .orElse("");
    }

    /** An App replaces the role's user name, password and token. */
    Optional<App> app() {
        if (!has(APP_ID) && !has(APP_KEY)) {
            return Optional.empty();
        }
        if (!url().startsWith("https://")) {
            throw new Stalled("a GitHub App needs an https URL in " + place(URL) + DOCS);
        }
        return Optional.of(new App(plain(APP_ID), installation(), confidential(APP_KEY)));
    }

    private Optional<Long> installation() {
        if (!has(APP_INSTALLATION)) {
            return Optional.empty();
        }
        String id = plain(APP_INSTALLATION);
        if (!id.matches("[0-9]{1,18}")) {
            throw new Stalled(place(APP_INSTALLATION) + " is not a number; correct it, or remove the key" + DOCS);
        }
        return Optional.of(Long.parseLong(id));
    }

    /** The role's own login, for an entry without an App. */
    public GitLogin login() {
        return login("");
    }

    /** The login of apply runs; empty if an App's read-only token serves them. The operator's own login never does. */
    Optional<GitLogin> reader() {
        boolean app = app().isPresent();
        if (!has(READER + "username") && !has(READER + secretKey())) {
            if (app) {
                return Optional.empty();
            }
            throw new Stalled(
                    "applies have nothing to read " + shownUrl() + " with: put " + prefix + READER
                            + "username and " + prefix + READER + secretKey() + decryption.ending()
                            + " into the Secret "
                            + secret
                            + ", of a user who can read this one repository and push nothing (docs/install/install-by-hand.md, step 4)");
        }
        GitLogin reader = login(READER);
        boolean own = (!app && reader.secret().equals(login().secret()))
                || (has("token") && reader.secret().equals(confidential("token")));
        if (own) {
            throw new Stalled(place(READER + secretKey()) + " is the operator's own, which can push: give"
                    + " applies one that can only read (docs/install/install-by-hand.md, step 4)");
        }
        return Optional.of(reader);
    }

    /** The role's token for the forge's API: the key {@code token} or, over https, the Git password. */
    String forgeToken() {
        if (has("token")) {
            return confidential("token");
        }
        if (isSsh()) {
            throw new Stalled("an SSH key cannot call the forge's API: add the key " + prefix + "token"
                    + decryption.ending() + " to the Secret " + secret + DOCS);
        }
        return login().secret();
    }

    /** The access key of a bucket. */
    public record BucketKey(String id, String secret) {
        @Override
        public String toString() {
            return "an access key";
        }
    }

    /** The key for state copies; empty if the entry has neither half of one. */
    public Optional<BucketKey> copiesKey() {
        return has("copies-access-key-id") || has("copies-secret-access-key")
                ? Optional.of(new BucketKey(plain("copies-access-key-id"), confidential("copies-secret-access-key")))
                : Optional.empty();
    }

    public String noCopiesKey() {
        return "the attestor has no credentials for the bucket: add the keys " + prefix + "copies-access-key-id and "
                + prefix + "copies-secret-access-key" + decryption.ending() + " to the Secret " + secret
                + ", or give its service account an AWS role (docs/operate/disaster-recovery.md)";
    }

    Optional<String> webhookSecret() {
        return has("webhook-secret") ? Optional.of(confidential("webhook-secret")) : Optional.empty();
    }

    /**
     * Refuses a forge that is not on the host that this entry names. The entry without a name is exempt unless it has a
     * {@code forge-url} or an App: existing installations rely on the signed {@code spec.forge.url} alone.
     *
     * @param root the forge's own URL
     */
    void checkForge(String root) {
        boolean named = has(FORGE_URL);
        if (prefix.isEmpty() && !named && app().isEmpty()) {
            return;
        }
        String stored = named ? plain(FORGE_URL) : url();
        if (!isSameServer(stored, root)) {
            throw new Stalled("spec.forge.url names " + root + ", but " + place(named ? FORGE_URL : URL)
                    + " names another host. If the token is for that forge, set the key " + prefix + FORGE_URL + " to "
                    + root + DOCS);
        }
    }

    /** The port of an ssh URL says nothing about the port of the forge. */
    private static boolean isSameServer(String stored, String root) {
        try {
            URI one = new URI(stored);
            URI forge = new URI(root);
            return one.getHost() != null
                    && one.getHost().equalsIgnoreCase(forge.getHost())
                    && (Objects.equals(one.getScheme(), "ssh") || httpsPort(one) == httpsPort(forge));
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static int httpsPort(URI uri) {
        return uri.getPort() < 0 ? 443 : uri.getPort();
    }

    boolean isSsh() {
        return url().startsWith("ssh://");
    }

    private GitLogin login(String whose) {
        String value = confidential(whose + secretKey());
        if (isSsh()) {
            // The reader's key is first used after an approval, which is late to learn that it has a passphrase.
            RoleFiles.key(value, place(whose + secretKey() + decryption.ending()));
        }
        return new GitLogin(url(), plain(whose + "username"), value);
    }

    /** Kubernetes uses the same names in its Secret types for SSH and basic authentication. */
    private String secretKey() {
        return isSsh() ? "ssh-privatekey" : "password";
    }

    private boolean has(String key) {
        return keys.containsKey(prefix + key) || keys.containsKey(prefix + key + decryption.ending());
    }

    private String plain(String key) {
        return text(key, stored(key));
    }

    private String confidential(String key) {
        String stored = key + decryption.ending();
        if (!stored.equals(key) && keys.containsKey(prefix + key)) {
            throw decryption.notEncrypted(place(key), prefix + key);
        }
        return text(stored, decryption.open(stored(stored), place(stored)));
    }

    private byte[] stored(String key) {
        byte[] value = keys.get(prefix + key);
        if (value == null) {
            throw new Stalled(
                    "the Secret " + secret + " has no key " + prefix + key + " for " + shownUrl() + "; add it" + DOCS);
        }
        return value;
    }

    private String text(String key, byte[] value) {
        String text = switch (TextEncoding.decode(value)) {
            case Parsed.Ok<String>(var decoded) -> decoded.replace("\r\n", "\n").strip();
            case Parsed.Bad<String>(var reason) -> throw new Stalled(place(key) + " is not text: " + reason);
        };
        if (text.isEmpty()) {
            throw new Stalled(place(key) + " is empty; give it a value" + DOCS);
        }
        return text;
    }

    private String place(String key) {
        return prefix + key + " in the Secret " + secret;
    }
}
