package dev.holdpoint.cli.adopt;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the arguments and the environment that an Atlantis workflow gives to the engine. No step is run. */
final class AtlantisWorkflow {
    private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\")++");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final Pattern FLAG = Pattern.compile("(?s)--?(var-file|var|backend-config)(?:[= ](.*))?");
    private static final Pattern ENGINE = Pattern.compile("(terraform|tofu|terragrunt)\\S*(\\s.*)?", Pattern.DOTALL);

    private static final Pattern PLANS = Pattern.compile("(terraform|tofu|terragrunt)\\S*\\s(.*\\s)?plan\\b");
    private static final Pattern SELECTS =
            Pattern.compile("(?:workspace\\s+(?:select|new)\\s+(?:-\\S+\\s+)*|\\bTF_WORKSPACE=)([^\\s;&|]+)");
    /** The flags that change what is planned. */
    private static final Pattern DROPPED =
            Pattern.compile("(?s)-(-?(?:target|exclude|replace|destroy|refresh-only|refresh|state|chdir))(=.*)?");

    private final Deployment deployment;
    private final String projectWorkspace;
    private boolean builtInPlan;
    private boolean enginePlans;
    private boolean selectsWorkspace;

    AtlantisWorkflow(Deployment deployment) {
        this.deployment = deployment;
        this.projectWorkspace = deployment.workspace.orElseThrow();
    }

    /** Only the built-in plan step selects the project's workspace and passes {@code env/WORKSPACE.tfvars}. */
    boolean hasBuiltInPlan() {
        return builtInPlan;
    }

    private void checkWorkspace() {
        if (builtInPlan || selectsWorkspace || projectWorkspace.equals("default")) {
            return;
        }
        if (enginePlans) {
            deployment.workspace = Optional.of("default");
            deployment.notes.add(
                    "The Atlantis workflow selects no workspace, so the project's workspace only names a lock. The stack uses the default workspace.");
        } else {
            deployment.notes.add(
                    "The Atlantis workflow plans in a script. If that script selects no workspace, remove workspace from the stack.");
        }
    }

    private void select(Optional<String> workspace) {
        selectsWorkspace = true;
        workspace
                .map(this::word)
                .filter(name -> !isComputed(name))
                .ifPresentOrElse(
                        name -> deployment.workspace = Optional.of(name),
                        () -> deployment.notes.add(
                                "The Atlantis workflow computes its workspace. Check that it is the stack's workspace."));
    }

    void read(YamlValue workflow) {
        List<YamlValue> steps = workflow.get("plan").get("steps").items();
        builtInPlan = steps.isEmpty()
                || steps.stream()
                        .anyMatch(step -> step.isMapping()
                                ? step.lineOf("plan") > 0
                                : step.oneOrMore().contains("plan"));
        steps.stream().filter(YamlValue::isMapping).forEach(this::step);
        checkWorkspace();
        workflow.get("apply").get("steps").items().stream()
                .filter(YamlValue::isMapping)
                .forEach(step -> command(step).ifPresent(this::noteIfCustom));
    }

    private void step(YamlValue step) {
        for (String builtIn : List.of("init", "plan")) {
            // Atlantis joins the arguments and gives them to a shell.
            arguments(String.join(" ", step.get(builtIn).get("extra_args").texts()));
        }
        command(step).ifPresent(command -> {
            arguments(command);
            enginePlans |= PLANS.matcher(command).find();
            SELECTS.matcher(command).results().findFirst().ifPresent(found -> select(Optional.of(found.group(1))));
            noteIfCustom(command);
        });
        YamlValue env = step.get("env");
        env.get("name")
                .text()
                .ifPresent(name -> environment(name, env.get("value").text()));
        if (step.get("multienv").isPresent()) {
            deployment.notes.add("The Atlantis workflow has a multienv step. Give its variables to the stack by hand.");
        }
    }

    private static Optional<String> command(YamlValue step) {
        YamlValue run = step.get("run");
        return (run.isMapping() ? run.get("command") : run).text();
    }

    private void noteIfCustom(String command) {
        if (!ENGINE.matcher(command.strip()).matches()) {
            deployment.notes.add(
                    "The Atlantis workflow has custom run steps, which Holdpoint does not run. Move checks to CI.");
        }
    }

    private void environment(String name, Optional<String> value) {
        if (name.startsWith("TF_VAR_")) {
            variable(name.substring("TF_VAR_".length()), value);
        } else if (name.equals("TF_WORKSPACE")) {
            select(value);
        } else if (name.startsWith("TF_CLI_ARGS")) {
            value.ifPresent(this::arguments);
        } else if (!name.matches("(?s)(TF|TG|TERRAGRUNT|ATLANTIS)_.*")) {
            deployment.environmentNames.add(name);
        }
    }

    private void arguments(String line) {
        Iterator<String> words =
                WORD.matcher(line).results().map(word -> word(word.group())).iterator();
        while (words.hasNext()) {
            String word = words.next();
            Matcher dropped = DROPPED.matcher(word);
            if (dropped.matches() && !word.equals("-refresh=true")) {
                deployment.notes.add(
                        "The Atlantis workflow passes -" + dropped.group(1) + ", which is not carried over.");
            }
            Matcher flag = FLAG.matcher(word);
            if (flag.matches() && (flag.group(2) != null || words.hasNext())) {
                argument(flag.group(1), flag.group(2) == null ? words.next() : flag.group(2));
            }
        }
    }

    private String word(String quoted) {
        String word = QUOTED.matcher(quoted).replaceAll("$1$2");
        Map<String, String> known = Map.of(
                "WORKSPACE",
                projectWorkspace,
                "PROJECT_NAME",
                deployment.project,
                "REPO_REL_DIR",
                RepoPaths.shown(deployment.path),
                "DIR",
                ".");
        for (var variable : known.entrySet()) {
            word = word.replaceAll(
                    "\\$(\\{" + variable.getKey() + "}|" + variable.getKey() + "\\b)",
                    Matcher.quoteReplacement(variable.getValue()));
        }
        return word;
    }

    private void argument(String flag, String value) {
        switch (flag) {
            case "backend-config" -> deployment.backendConfig.add(value);
            case "var" -> {
                String[] pair = value.split("=", 2);
                if (pair.length == 2) {
                    variable(pair[0], Optional.of(pair[1]));
                }
            }
            default ->
                RepoPaths.resolve(deployment.path, value)
                        .filter(file -> !isComputed(file))
                        .ifPresentOrElse(
                                file -> {
                                    deployment.varFiles.remove(file);
                                    deployment.varFiles.add(file);
                                },
                                () -> deployment.notes.add(
                                        "Atlantis passes the variable file " + value
                                                + ", which is not a file of the repository. Give its values to the stack by hand."));
        }
    }

    private void variable(String name, Optional<String> value) {
        value.filter(text -> !isComputed(text))
                .ifPresentOrElse(
                        text -> deployment.variables.put(name, text), () -> deployment.computedVariables.add(name));
    }

    private static boolean isComputed(String word) {
        return word.contains("$") || word.contains("`");
    }
}
