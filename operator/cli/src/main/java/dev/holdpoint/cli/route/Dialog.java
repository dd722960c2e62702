package dev.holdpoint.cli.route;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.settings.SettingsInput;
import dev.holdpoint.review.text.Sentences;
import picocli.CommandLine.Model.CommandSpec;

/** The terminal of one command. All text is made visible, because others have written most of it. */
public record Dialog(CommandSpec spec, UserSession user) {
    public void say(String line) {
        spec.commandLine().getOut().println(Sentences.visible(line));
        spec.commandLine().getOut().flush();
    }

    /** Empty if there is nobody to ask. */
    public String ask(String question) {
        return user.ask(spec, Sentences.visible(question));
    }

    public SettingsInput input() {
        return new SettingsInput(spec);
    }

    public static UserError wrong(String why) {
        return new UserError(Exit.BAD_INPUT, Sentences.visible(why));
    }
}
