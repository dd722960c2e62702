package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.AgentCredential;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.hook.HookScope;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.workstation.Login;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports when a coding agent would run without the hook, or with its person's identity. */
public final class AgentFindings {
    private final Login login;
    private final Optional<Path> project;
    private final ConfigFiles files;

    AgentFindings(Login login, Optional<Path> project) {
        this.login = login;
        this.project = project;
        this.files = new ConfigFiles(project.orElse(login.home()));
    }

    /** For the user's installed agents, and the current folder. */
    public static List<Finding> ofWorkstation(Login login) {
        List<CodingAgent> agents = AgentFiles.installed(login);
        return agents.isEmpty()
                ? List.of(Finding.well("no known coding agent is installed"))
                : new AgentFindings(login, HookScope.projectAround(Path.of(".")).or(AgentFiles::checkout)).of(agents);
    }

    List<Finding> of(List<CodingAgent> agents) {
        List<Finding> all = new ArrayList<>();
        agents.forEach(agent -> all.add(checked("the hook of " + agent, () -> hook(agent))));
        project.filter(folder -> HookScope.projectAround(folder).isEmpty())
                .ifPresent(folder -> all.add(Finding.warning(
                        "the hook in your own settings ignores " + folder
                                + ", because AGENTS.md has no Holdpoint section there",
                        "if that repository uses Holdpoint, run `holdpoint agent setup` in it, and commit the files")));
        all.add(checked("the agents' credential", this::credential));
        return all;
    }

    private static Finding checked(String subject, Supplier<Finding> check) {
        try {
            return check.get();
        } catch (UserError e) {
            return Finding.ill(subject + " was not checked: " + e.getMessage(), "correct the file");
        }
    }

    private Finding credential() {
        return new AgentCredential(login.environment())
                .find(project.orElse(login.home()))
                .map(file -> Files.isReadable(file)
                        ? Finding.well("agents use the kubeconfig " + file)
                        : Finding.ill(
                                "the agents' kubeconfig " + file + " cannot be read", AgentCredential.HOW_TO_RECORD))
                .orElse(Finding.ill(
                        "no credential is recorded for agents, so they propose with your kubeconfig",
                        AgentCredential.HOW_TO_RECORD));
    }

    private Finding hook(CodingAgent agent) {
        AgentFiles user = AgentFiles.ofUser(agent, login);
        List<AgentFiles> places = project.isPresent() ? List.of(user, AgentFiles.ofProject(agent)) : List.of(user);
        List<AgentFiles> hooked =
                places.stream().filter(place -> !entries(place).isEmpty()).toList();
        String install = "run " + setup(user) + ", also in each CI job";
        if (hooked.isEmpty()) {
            return Finding.ill(agent + " has no hook", install);
        }
        return Stream.concat(
                        hooked.stream().flatMap(this::missingProgram),
                        places.stream().flatMap(this::turnedOff))
                .findFirst()
                .or(() ->
                        hooked.contains(user) ? untrusted(user) : Optional.of(Finding.ill(agent + gap(agent), install)))
                .orElse(Finding.well(agent + " has the hook in all folders of a repository that uses Holdpoint"));
    }

    /** When the hook in a project's settings is not enough. */
    private static String gap(CodingAgent agent) {
        return switch (agent) {
            case CLAUDE -> " has no hook when it starts in a subfolder";
            case CODEX -> " has no hook in a checkout until you trust it, and then the hook under /hooks";
            case COPILOT -> " has no hook in a checkout until you trust it";
            case CURSOR -> " may have no hook when it opens a subfolder";
            case GEMINI -> " has no hook when it starts in a subfolder, or in a checkout that you have not trusted";
        };
    }

    private Stream<Finding> missingProgram(AgentFiles place) {
        return entries(place).stream()
                .flatMap(entry -> entry.program().stream())
                .filter(program -> HoldpointProgram.isMissing(program, Programs.of(login.environment())))
                .map(program -> Finding.ill(
                        place.agent() + " can run no command: the hook in " + place.hooks() + " starts `" + program
                                + "`, which is missing",
                        "put the Holdpoint CLI on the PATH, and run " + setup(place)));
    }

    private Stream<Finding> turnedOff(AgentFiles place) {
        Stream<String> off = switch (place.agent()) {
            case CLAUDE -> disablingAll(place.hooks(), place.file("settings.local.json"));
            case COPILOT ->
                disablingAll(place.hooks(), place.file(place.user() ? "settings.json" : "copilot/settings.json"));
            case GEMINI ->
                Stream.of(place.hooks())
                        .filter(name ->
                                !files.json(name).at("/hooksConfig/enabled").asBoolean(true)
                                        || files.json(name)
                                                .at("/hooksConfig/disabled")
                                                .toString()
                                                .contains(" hook gemini"))
                        .map(name -> "hooksConfig in " + name);
            case CODEX ->
                Stream.of(place.file("config.toml"))
                        .filter(name -> files.text(name)
                                .lines()
                                .anyMatch(line -> line.matches("\\s*(features\\.)?(codex_)?hooks *= *false.*")))
                        .map(name -> "hooks = false in " + name);
            case CURSOR -> Stream.empty();
        };
        return off.map(
                setting -> Finding.ill(place.agent() + " skips the hook because of " + setting, "remove that setting"));
    }

    private Stream<String> disablingAll(String... names) {
        return Stream.of(names)
                .filter(name -> files.json(name).at("/disableAllHooks").asBoolean())
                .map(name -> "disableAllHooks in " + name);
    }

    private Optional<Finding> untrusted(AgentFiles user) {
        AgentTrust trust = new AgentTrust(files, login);
        return switch (user.agent()) {
            case CODEX ->
                entries(user).stream().anyMatch(entry -> trust.codexTrusts(user, files.json(user.hooks()), entry))
                        ? Optional.empty()
                        : Optional.of(Finding.ill(
                                "codex skips the hook in " + user.hooks() + " until you trust it",
                                "type /hooks in Codex; in CI, start it with --dangerously-bypass-hook-trust"));
            case GEMINI ->
                project.filter(folder -> !trust.geminiTrusts(folder))
                        .map(folder -> Finding.ill(
                                "gemini loads no hook in " + folder + " until you trust that folder",
                                "trust it when Gemini asks; in CI, set GEMINI_CLI_TRUST_WORKSPACE=true"));
            case CLAUDE, COPILOT, CURSOR -> Optional.empty();
        };
    }

    private List<HookEntry> entries(AgentFiles place) {
        return HookEntry.in(files.json(place.hooks()), place);
    }

    private static String setup(AgentFiles place) {
        String options = "--for " + place.agent() + (place.user() ? " --user" : "");
        return "`holdpoint agent setup " + options + "`";
    }
}
