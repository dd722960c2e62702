package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.catalog.Quantity;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Guesses from an attribute's name which value of a flag is the safe one, or whether a smaller number is worse. It
 * covers attributes that the catalog does not list. Being a guess, it can require approval but never refuses a plan.
 */
public enum NameHeuristic {
    /** On is good: {@code encryption_enabled}, {@code require_ssl}. */
    GUARDS,
    /** On is bad: {@code privileged}, {@code public_network_access_enabled}. */
    OPENS,
    /** More is better: {@code retention_days}. */
    KEEPS,
    /** The same in Kafka's words, where -1 is for ever: {@code retention.ms}. Elsewhere it may mean none. */
    KEEPS_MESSAGES,
    /** That it is there is good, as the address of a login is. */
    STAYS,
    /** Newer is better: {@code min_tls_version}. */
    MODERN,
    /** Any other word is news: whoever stands in {@code name_servers} answers for all that is called by a name. */
    LEADS,
    /** Kafka's {@code cleanup.policy}. */
    CLEANS,
    NOTHING;

    private static final Set<String> ON = Set.of("true", "on", "enabled", "enable", "active", "allow", "1");
    private static final Set<String> OFF = Set.of(
            "false",
            "off",
            "disabled",
            "disable",
            "inactive",
            "none",
            "audit",
            "evaluate",
            "ignore",
            "optional",
            "decrypted",
            "free",
            "flexible",
            "allowed",
            "privileged");

    /** Labels and annotations by which programs know who may come in, and what a pod may do to its node. */
    private static final Pattern ACTING = Pattern.compile(
            "pod-security\\.kubernetes\\.io/enforce$|/(auth-(url|type|tls-secret)|whitelist-source-range|[^/]+-internal)$");

    /** How long, or how many, something is kept. */
    private static final Pattern KEPT =
            Pattern.compile("(^|_)(retention|retain|retained|keep|restore_window|max_versions)(_|$)");

    /** Of how long somebody looks at numbers, nothing that was lost comes back. */
    private static final Pattern NUMBERS = Pattern.compile("insights|metric|alive");

    /** Of these the name before says what is meant. */
    private static final Pattern COUNTS =
            Pattern.compile("count|days|value|hours|weeks|months|duration|period|minutes|seconds|ms|bytes");

    private static final Pattern HUMP = Pattern.compile("([a-z0-9])([A-Z])");

    private static final Pattern NAME_SERVERS = Pattern.compile("name_?servers?");

    /** Whether Kafka keeps the newest message of each key, or those of the last days: each deletes what the other kept. */
    private static final String CLEANUP = "cleanup_policy";

    /** A chart that no longer brings the definition of a kind deletes it, and Kubernetes every object of that kind. */
    private static final Pattern DEFINITIONS = Pattern.compile("_install_crds?$|^crds?_(install|create)$");

    private static final Pattern KAFKA = Pattern.compile("retention\\.(ms|bytes|minutes|hours)$");

    private static final Value ENDLESS = new Value.Text("-1");

    /** What lets more in, or past a check, when it is on. */
    private static final Pattern OPENING =
            Pattern.compile("public(?!_ip_address_id|_key)|anonymous|legacy|insecure|plain_?text|non_ssl"
                    + "|unencrypted|shared_(access_)?key|local_(user|account|auth)|password_auth|admin_enabled|is_admin|super_?user|(run|execute)_command|no_password"
                    + "|sftp|(^|_)ftp|privileged|privilege_escalation|host_(pid|network|ipc)$|bypass|exportable|replication$|_option$"
                    + "|http_enabled|serial_port|allow_(any|all|force|deletion)|allows_(force|deletion)");

    /** What stops something, or skips it, when it is on. */
    private static final Pattern AGAINST =
            Pattern.compile("(^|_)(disabled?|block|deny|prevent|restrict|ignore|reject|prohibit)(_|$)");

    /** Stands for something that ends or is passed by when it is on. */
    private static final Pattern STOPPING = Pattern.compile(
            "(^|_)(disabled?|suspend(ed)?|paused|archived|prune|skip_.+|force_(destroy|delete)|destroy_all.*)$|^disable_");

    private static final Pattern SWITCH =
            Pattern.compile("(^|_)(enabled?|enforced?|enforcement|required?|requires?|active|protected|masked"
                    + "|encrypt(ed|ion)?|protection|auth|authentication|ssl|tls|waf|firewall|audit|backups?|persistence|state|status|mode)$"
                    + "|^(enforce|require|requires|prevent|reject|restrict|encrypt|protect|retain|verify|enable)_"
                    + "|^(validation_failure_action|failure_policy|security_level)$");

    /** Whose end makes something slower or dearer, and takes nothing from anybody. */
    private static final Pattern COMFORT =
            Pattern.compile("ipv6|http_?[23]|cach|gzip|compress|brotli|scal|upgrade|minor_version|accelerat|insights"
                    + "|metric|trac|xray|telemetry|profil|debug|preview|beta|web_?socket|forwarding|dns|burst|spot|preempt|affinity|always_on|sticki|service_links|managed_tags"
                    + "|exporter|monitor|application_routing|cross_zone|maintenance|wait|notif");

    /** By the last of the names in a path; where that one says little, by the one before it as well. */
    public static NameHeuristic of(String path) {
        if (isActing(path)) {
            return STAYS;
        }
        String name = name(path);
        String parent = path.indexOf('.') < 0 ? "" : name(path.substring(0, path.lastIndexOf('.')));
        boolean counts = COUNTS.matcher(name).matches();
        if ((KEPT.matcher(name).find() || (counts && KEPT.matcher(parent).find()))
                && !NUMBERS.matcher(name).find()) {
            return KAFKA.matcher(path).find() ? KEEPS_MESSAGES : KEEPS;
        }
        if (TlsVersion.isSetBy(name)) {
            return MODERN;
        }
        if (NAME_SERVERS.matcher(name).matches() || NAME_SERVERS.matcher(parent).matches()) {
            return LEADS;
        }
        String both = parent + "_" + name;
        if (both.endsWith(CLEANUP)) {
            return CLEANS;
        }
        if (DEFINITIONS.matcher(both).find()) {
            return GUARDS;
        }
        if (OPENING.matcher(name).find()) {
            return AGAINST.matcher(name).find() ? GUARDS : OPENS;
        }
        if (STOPPING.matcher(name).find()) {
            return OPENS;
        }
        boolean comfort = COMFORT.matcher(name).find()
                || (name.equals("enabled") && COMFORT.matcher(parent).find());
        return SWITCH.matcher(name).find() && !comfort ? GUARDS : NOTHING;
    }

    /** Whether it is one of those that {@link #STAYS} is for. */
    static boolean isActing(String path) {
        return path.indexOf('/') >= 0 && ACTING.matcher(path).find();
    }

    /** Whether what stands there lets go of what stood there. */
    public boolean lowers(List<Value> before, List<Value> after) {
        return switch (this) {
            case GUARDS -> others(OFF, after) < others(OFF, before) && count(OFF, after) > count(OFF, before);
            case OPENS -> count(ON, after) > count(ON, before) && count(OFF, after) < count(OFF, before);
            case KEEPS -> GUARDS.lowers(before, after) || new SafeSide.Rising(1, false).lowers(before, after);
            case KEEPS_MESSAGES -> !isEndless(after) && (isEndless(before) || KEEPS.lowers(before, after));
            case STAYS -> others(OFF, after) < others(OFF, before);
            case MODERN -> TlsVersion.falls(before, after);
            case LEADS -> {
                Set<Value> old = Frozen.set(before);
                yield after.stream().anyMatch(one -> one.plain().isPresent() && !old.contains(one));
            }
            case CLEANS -> CleanupPolicy.loss(before, after).isPresent();
            case NOTHING -> false;
        };
    }

    /** Whether it may let go of a default that nobody sees. */
    public boolean mayLower(List<Value> set) {
        return switch (this) {
            case GUARDS, STAYS -> count(OFF, set) > 0;
            case OPENS -> count(ON, set) > 0;
            case KEEPS -> count(OFF, set) > 0 || set.stream().anyMatch(NameHeuristic::isNumber);
            case KEEPS_MESSAGES -> !isEndless(set);
            case LEADS -> true;
            case CLEANS -> lowers(List.of(), set);
            case MODERN, NOTHING -> false;
        };
    }

    private static boolean isNumber(Value value) {
        return value.plain().flatMap(Quantity::of).isPresent();
    }

    private static boolean isEndless(List<Value> values) {
        return values.size() == 1 && values.getFirst().plain().equals(ENDLESS.plain());
    }

    private static long count(Set<String> words, List<Value> values) {
        return values.stream()
                .filter(value -> value.plain()
                        .filter(text -> words.contains(text.toLowerCase(Locale.ROOT)))
                        .isPresent())
                .count();
    }

    private static long others(Set<String> words, List<Value> values) {
        return values.stream().filter(value -> value.plain().isPresent()).count() - count(words, values);
    }

    /** Of {@code spec.validationFailureAction} the last name, as the other providers would write it. */
    private static String name(String path) {
        return snake(path.substring(path.lastIndexOf('.') + 1));
    }

    public static String snake(String words) {
        String small = words.toLowerCase(Locale.ROOT);
        return (small.equals(words)
                        ? small
                        : HUMP.matcher(words).replaceAll("$1_$2").toLowerCase(Locale.ROOT))
                .replace('-', '_');
    }
}
