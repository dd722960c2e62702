package dev.holdpoint.cli.folder;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The root module that {@code init} wrote for the roles of one AWS account. */
public record AwsModule(Path root) {
    private static final Pattern ACCOUNT = Pattern.compile("allowed_account_ids\\s*=\\s*\\[\\s*\"([0-9]{12})\"");

    /** Sorted by name, so the first account's module is first. */
    public static List<AwsModule> all(InstallFolder folder) {
        if (!Files.isDirectory(folder.root())) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder.root())) {
            return children.filter(it -> it.getFileName().toString().startsWith("aws-roles") && Files.isDirectory(it))
                    .sorted()
                    .map(AwsModule::new)
                    .toList();
        } catch (IOException e) {
            throw UserError.badInput("cannot list " + folder.root() + ": " + e.getMessage());
        }
    }

    /** Empty if the user has removed it from {@code main.tf}. */
    public Optional<String> account() {
        return Optional.of(root.resolve("main.tf"))
                .filter(Files::exists)
                .flatMap(main ->
                        ACCOUNT.matcher(SettingsReader.text(main)).results().findFirst())
                .map(found -> found.group(1));
    }

    public boolean hasEmergencyRole() {
        return Files.exists(root.resolve("emergency.tf"));
    }

    public Path stackFile(String stack) {
        return root.resolve("stack-" + stack + ".tf");
    }

    /** The names of the stacks that have a file. */
    public List<String> stacks() {
        return Stream.ofNullable(root.toFile().list())
                .flatMap(Stream::of)
                .flatMap(AwsModule::stackOf)
                .toList();
    }

    /** The stack whose roles are in a file of this name; empty for any other file. */
    public static Stream<String> stackOf(String file) {
        return Stream.of(file)
                .filter(name -> name.matches("stack-[^.]+\\.tf"))
                .map(name -> name.substring("stack-".length(), name.length() - ".tf".length()));
    }

    /** The module's local state; empty if it was never applied here, or has a backend. */
    public Optional<String> localState() {
        return Optional.of(root.resolve("terraform.tfstate"))
                .filter(state -> state.toFile().length() > 0)
                .map(SettingsReader::text);
    }

    /** The second part of an ARN in this region. */
    public static String partition(String region) {
        return region.startsWith("cn-") ? "aws-cn" : region.startsWith("us-gov-") ? "aws-us-gov" : "aws";
    }

    /** The text of one of the module's files, with its placeholders. */
    public static String template(String name) {
        try (InputStream text = AwsModule.class.getResourceAsStream("/aws-roles/" + name + ".template")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The command with which an administrator applies the module. */
    public String applyCommand(String engine) {
        String program = engine + " -chdir=" + ShellWord.of(root.normalize());
        return program + " init && " + program + " apply";
    }
}
