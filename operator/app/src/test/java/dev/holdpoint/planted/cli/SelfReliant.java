package dev.holdpoint.planted.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import picocli.CommandLine;

/** Planted: work code with its own error, printing, waiting, program and mapper. */
public final class SelfReliant extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public void work(CommandLine line) throws IOException, InterruptedException {
        line.getOut().println(new ObjectMapper().writeValueAsString(new ProcessBuilder("git").command()));
        Thread.sleep(1);
    }
}
