package dev.holdpoint.review.engine;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.ports.state.StateHead;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An opened plan file. It is hostile input, and it is what apply executes: configuration, prior state, lock file and
 * backend are those inside it and not those beside it. So it is opened strictly: known names, once each, both directories
 * of the archive alike, within limits, our backend with no setting of its own.
 *
 * <p>{@link PlanFileContents} reads from it what the rule {@code plan-forged} compares with Git and the registered state.
 */
public final class PlanFile {
    /** Most bytes of a plan file. */
    public static final int MAX_FILE = 128 << 20;

    /** Two states of the largest size and a plan; a role that judges it has 300 MB. */
    private static final long MAX_UNPACKED = 160L << 20;

    private static final int MAX_ENTRIES = 10_000;
    private static final String PLAN = "tfplan";
    private static final String STATE = "tfstate";
    private static final String PREVIOUS_STATE = "tfstate-prev";
    private static final String MODULES = "tfconfig/modules.json";
    private static final String MODULE = "tfconfig/m-";
    private static final String LOCK = ".terraform.lock.hcl";
    private static final List<String> REQUIRED = List.of(PLAN, STATE, PREVIOUS_STATE, MODULES);
    private static final int BACKEND_FIELD = 13;
    private static final int ENGINE_VERSION_FIELD = 14;
    private static final int TARGETS_FIELD = 5;
    /** OpenTofu alone has it. */
    private static final int EXCLUDES_FIELD = 6;

    /** {@code ui_mode}; the same number in both engines. */
    private static final int MODE_FIELD = 17;

    private static final int DESTROY = 1;
    private static final int REFRESH_ONLY = 2;

    private final byte[] bytes;
    private final Map<String, byte[]> entries;
    private final StateHead prior;
    private final String engineVersion;
    private final PlanScope scope;
    private final boolean destroys;
    private final PlanOutline outline;

    private PlanFile(
            byte[] bytes,
            Map<String, byte[]> entries,
            StateHead prior,
            String engineVersion,
            PlanScope scope,
            boolean destroys,
            PlanOutline outline) {
        this.bytes = bytes;
        this.entries = Collections.unmodifiableMap(entries);
        this.prior = prior;
        this.engineVersion = engineVersion;
        this.scope = scope;
        this.destroys = destroys;
        this.outline = outline;
    }

    /** What became of opening it. */
    public sealed interface Opening {
        /** It has the shape of a plan file of ours. */
        record Opened(PlanFile plan) implements Opening {}

        /**
         * It has not.
         *
         * @param why words about its shape that hold none of its content
         */
        record Refused(String why) implements Opening {}
    }

    /** Opens a plan file that one of our runs made. */
    public static Opening open(byte[] file) {
        try {
            return new Opening.Opened(read(file, true));
        } catch (InvalidPlanFile e) {
            return new Opening.Refused("this is no plan file of ours: " + e.getMessage());
        }
    }

    /** Opens a plan file that was made anywhere, with any backend; to judge it, never to apply it. */
    static Opening openForeign(byte[] file) {
        try {
            return new Opening.Opened(read(file, false));
        } catch (InvalidPlanFile e) {
            return new Opening.Refused("this is no plan file: " + e.getMessage());
        }
    }

    private static PlanFile read(byte[] file, boolean ours) throws InvalidPlanFile {
        if (file.length > MAX_FILE) {
            throw new InvalidPlanFile("it has more than " + MAX_FILE + " bytes");
        }
        Map<String, byte[]> entries =
                StrictZip.read(file, new StrictZip.Limits(MAX_ENTRIES, MAX_UNPACKED, PlanFile::isKnown));
        for (String name : REQUIRED) {
            if (!entries.containsKey(name)) {
                throw new InvalidPlanFile("it has no " + name);
            }
        }
        WireMessage plan = WireMessage.read(entries.get(PLAN));
        if (ours) {
            NullBackend.check(plan.only(BACKEND_FIELD, "backend"));
        }
        String version = new String(plan.only(ENGINE_VERSION_FIELD, "engine version"), StandardCharsets.UTF_8);
        if (!version.matches("[0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4}")) {
            throw new InvalidPlanFile("it names no released engine version");
        }
        StateHead prior =
                StateHead.read(entries.get(STATE)).orElseThrow(() -> new InvalidPlanFile("its prior state is none"));
        if (StateHead.read(entries.get(PREVIOUS_STATE)).isEmpty()) {
            throw new InvalidPlanFile("its previous state is none");
        }

        boolean destroys = plan.number(MODE_FIELD) == DESTROY;
        return new PlanFile(file, entries, prior, version, scope(plan), destroys, PlanMessage.outline(plan));
    }

    private static PlanScope scope(WireMessage plan) throws InvalidPlanFile {
        List<String> targets = new ArrayList<>();
        plan.all(TARGETS_FIELD).forEach(target -> targets.add(new String(target, StandardCharsets.UTF_8)));
        if (plan.has(EXCLUDES_FIELD)) {
            // Not an address, so that it equals no change's targets.
            targets.add("(excludes)");
        }
        return new PlanScope(
                targets, plan.number(MODE_FIELD) == REFRESH_ONLY ? PlanScope.Refresh.ONLY : PlanScope.Refresh.NORMAL);
    }

    public PlanScope scope() {
        return scope;
    }

    private static boolean isKnown(String name) {
        return REQUIRED.contains(name) || name.equals(LOCK) || isModuleFile(name);
    }

    /** {@code tfconfig/m-<module>/<file>}: the snapshot of a module holds the files of one folder. */
    private static boolean isModuleFile(String name) {
        return name.startsWith(MODULE)
                && RepoPath.problem(name).isEmpty()
                && new RepoPath(name).segments().size() == 3;
    }

    /** The file as it was handed over. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Its name. */
    public Sha256 digest() {
        return Sha256.of(bytes);
    }

    /** Lineage and serial of the state that the plan was made from; both void when there was none. */
    public StateHead prior() {
        return prior;
    }

    /** Version of the engine that says it made the plan. */
    public String engineVersion() {
        return engineVersion;
    }

    /** Whether it was made with targets or excludes. */
    public boolean targeted() {
        return !scope.targets().isEmpty();
    }

    /** Whether it was made to destroy all that there is, as {@code plan -destroy} does. */
    public boolean destroys() {
        return destroys;
    }

    /** What it does to which resource. */
    public PlanOutline outline() {
        return outline;
    }

    /** All entries by name, in the order of the archive. */
    public Map<String, byte[]> entries() {
        return new LinkedHashMap<>(entries);
    }

    /** The prior state, refreshed by the plan. */
    public byte[] state() {
        return entries.get(STATE).clone();
    }

    /** The state as the backend gave it. */
    public byte[] previousState() {
        return entries.get(PREVIOUS_STATE).clone();
    }

    /** {@code modules.json}: which folder each module key stands for. */
    public byte[] modules() {
        return entries.get(MODULES).clone();
    }

    /** The configuration inside: module key and file name, as {@code child/main.tf}; {@code /main.tf} in the root. */
    public SortedMap<String, byte[]> configuration() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        entries.forEach((name, content) -> {
            if (name.startsWith(MODULE)) {
                files.put(name.substring(MODULE.length()), content);
            }
        });
        return files;
    }
}
