package dev.holdpoint.devtools.postgres;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs PostgreSQL's server programs as a user that they accept: they refuse root.
 *
 * @param prefix the words before each program
 * @param programs the folder of the programs, which that user can reach
 * @param folder where that user can write
 */
record PostgresUser(List<String> prefix, Path programs, Path folder) {
    private static final String NOBODY = "65534";

    static PostgresUser of(PostgresPackage postgres, Path folder, Daemons daemons) {
        Path programs = postgres.install();
        if (!Command.of("id", "-u").run().strip().equals("0")) {
            return new PostgresUser(List.of(), programs, folder);
        }
        // In a user namespace, the server is another user that can still enter root's cache.
        PostgresUser mapped =
                new PostgresUser(List.of("unshare", "--map-user=" + NOBODY, "--map-group=" + NOBODY), programs, folder);
        return Command.of(mapped.words("postgres", "--version")).attempt().ok()
                ? mapped
                : nobody(postgres, daemons.temporaryFolder());
    }

    /** Docker's default profile denies user namespaces. Root's cache is private, so the programs are installed outside it. */
    private static PostgresUser nobody(PostgresPackage postgres, Path folder) {
        Path programs = postgres.installIn(folder.resolve("postgresql"));
        Command.of("chown", "-hR", NOBODY + ":" + NOBODY, folder.toString()).run();
        return new PostgresUser(
                List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"), programs, folder);
    }

    List<String> words(String program, String... arguments) {
        List<String> words = new ArrayList<>(prefix);
        words.add(programs.resolve(program).toString());
        words.addAll(List.of(arguments));
        return words;
    }
}
