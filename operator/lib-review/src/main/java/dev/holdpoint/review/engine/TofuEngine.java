package dev.holdpoint.review.engine;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.scan.SecretVariables;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** OpenTofu, and Terraform, which takes the same arguments and speaks alike in all that is used here. */
public final class TofuEngine implements Engine {
    /** All settings come from the environment; see {@link NullBackend}. */
    static final String BACKEND = "terraform {\n  backend \"http\" {}\n}\n";

    private static final Pattern VERSION = Pattern.compile("1\\.([0-9]{1,4})");

    @Override
    public String backendOverride() {
        return BACKEND;
    }

    @Override
    public String cliConfig(Path mirror) {
        return "disable_checkpoint = true\n" + "provider_installation {\n  filesystem_mirror {\n    path = \"" + mirror
                + "\"\n  }\n}\n";
    }

    @Override
    public String requirements(ProviderLock lock) {
        StringBuilder text = new StringBuilder("terraform {\n  required_providers {\n");
        int number = 0;
        for (ProviderLock.Entry entry : lock.entries()) {
            text.append("    p").append(number++).append(" = { source = \"").append(entry.address());
            text.append("\", version = \"").append(entry.version()).append("\" }\n");
        }
        return text.append("  }\n}\n").toString();
    }

    @Override
    public Map<String, String> environment(Places places) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("PATH", "/usr/bin:/bin");
        environment.put("HOME", places.scratch().toString());
        environment.put("TMPDIR", places.scratch().toString());
        environment.put("LANG", "C.UTF-8");
        environment.put("CHECKPOINT_DISABLE", "1");
        environment.put("TF_IN_AUTOMATION", "1");
        environment.put("TF_INPUT", "0");
        environment.put("TF_DATA_DIR", places.data().toString());
        environment.put("TF_CLI_CONFIG_FILE", places.cliConfig().toString());
        environment.put("TF_HTTP_ADDRESS", places.state().toString());
        environment.put("TF_HTTP_LOCK_ADDRESS", places.state().toString());
        environment.put("TF_HTTP_UNLOCK_ADDRESS", places.state().toString());
        environment.put("TF_HTTP_USERNAME", STATE_USER);
        environment.put("TF_HTTP_PASSWORD", places.password());
        return environment;
    }

    @Override
    public Options options(Assignment assignment, Optional<Path> secretFile) {
        // The last value wins, so no file in the tree can override a variable of the stack.
        List<String> variables = new ArrayList<>();
        assignment.inputs().varFiles().forEach(file -> variables.add("-var-file=" + file));
        new TreeMap<>(assignment.inputs().variables())
                .forEach((name, value) -> variables.add("-var=" + name + "=" + value));
        secretFile.ifPresent(file -> variables.add("-var-file=" + file));

        List<String> init = new ArrayList<>(variables);
        init.addFirst(isAtLeast(assignment, 9, 7) ? "-json" : "-no-color");
        List<String> plan = new ArrayList<>(variables);
        plan.addAll(assignment.inputs().planFlags());
        // Engines with ephemeral variables need those again at apply; older ones refuse variables with a saved plan.
        return new Options(init, plan, isAtLeast(assignment, 10, 11) ? variables : List.of());
    }

    /** Whether the engine is version 1.x or later, with each engine's own x. */
    private static boolean isAtLeast(Assignment assignment, int terraformMinor, int openTofuMinor) {
        Matcher version = VERSION.matcher(assignment.engineVersion());
        int minor = assignment.engine().equals("Terraform") ? terraformMinor : openTofuMinor;
        return !version.lookingAt() || Integer.parseInt(version.group(1)) >= minor;
    }

    @Override
    public byte[] variableFile(Assignment assignment, Map<String, String> values) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(values).forEach(json::put);
        structuredVariables(assignment)
                .filter(values::containsKey)
                .forEach(name -> SecretVariables.json(values.get(name))
                        .ifPresent(value -> json.putRawValue(name, new RawValue(value))));
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Stream<String> structuredVariables(Assignment assignment) {
        String folder = assignment.stackPath().isEmpty() ? "" : assignment.stackPath() + "/";
        Pattern inRoot = Pattern.compile(Pattern.quote(folder) + "[^./][^/]*\\.(tf|tofu)(\\.json)?");
        return assignment.files().entrySet().stream()
                .filter(file -> inRoot.matcher(file.getKey()).matches())
                .flatMap(file -> ConfigurationParser.parse(
                        file.getKey(),
                        new String(file.getValue(), StandardCharsets.UTF_8)
                                .replaceFirst("^\\x{FEFF}", "")
                                .replace("\r\n", "\n"))
                        .stream())
                .flatMap(SecretVariables::structured);
    }

    @Override
    public List<String> init(Options options) {
        return command("init", options.init(), "-input=false");
    }

    @Override
    public List<String> initWithoutBackend(Options options) {
        return command("init", options.init(), "-input=false", "-backend=false");
    }

    @Override
    public Map<String, String> backendEnvironment(Map<String, String> usual, Path data, StateBackend backend) {
        Map<String, String> environment = new HashMap<>(usual);
        // These are for the sidecar, and a team's HTTP backend would get its password.
        environment.keySet().removeIf(name -> name.startsWith("TF_HTTP_"));
        environment.put("TF_DATA_DIR", data.toString());
        backend.selectedWorkspace().ifPresent(name -> environment.put("TF_WORKSPACE", name));
        return environment;
    }

    @Override
    public List<String> initBackend(Map<String, String> secretArguments) {
        List<String> arguments = new ArrayList<>();
        secretArguments.forEach((name, value) -> arguments.add("-backend-config=" + name + "=" + value));
        return command("init", arguments, "-no-color", "-input=false", "-lock=false");
    }

    @Override
    public List<String> pullState() {
        return List.of("state", "pull", "-no-color");
    }

    @Override
    public List<String> plan(Path planFile, Options options) {
        return command("plan", options.plan(), "-json", "-input=false", "-out=" + planFile);
    }

    @Override
    public List<String> show(Path planFile) {
        return List.of("show", "-json", planFile.toString());
    }

    @Override
    public List<String> apply(Path planFile, Options options) {
        return command("apply", options.apply(), "-json", "-input=false", planFile.toString());
    }

    private static List<String> command(String name, List<String> options, String... rest) {
        List<String> words = new ArrayList<>(List.of(name));
        words.addAll(options);
        words.addAll(List.of(rest));
        return words;
    }

    @Override
    public EngineReport read(InputStream events, Context context) throws IOException {
        return EngineEvents.read(events, context);
    }

    @Override
    public ApplyProgress progress(InputStream events, Context context, boolean ended) throws IOException {
        return ProgressEvents.read(events, context, ended);
    }

    @Override
    public List<Diagnostic> errors(String printed, Context context) {
        return PlainErrors.read(printed).stream()
                .map(new Diagnostics(context)::redact)
                .toList();
    }

    @Override
    public String logText(String line) {
        return EngineLogText.of(line);
    }

    @Override
    public Set<String> secrets(byte[] state) {
        return StateJson.read(state) instanceof StateReading.Sound(var sound) ? sound.secrets() : Set.of();
    }

    @Override
    public Set<String> managed(byte[] state) {
        return switch (StateJson.read(state)) {
            case StateReading.Sound(var sound) -> sound.managed();
            case StateReading.Unreadable unreadable -> Set.of();
        };
    }
}
