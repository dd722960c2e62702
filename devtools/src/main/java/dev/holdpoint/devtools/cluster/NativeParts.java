package dev.holdpoint.devtools.cluster;

import java.nio.file.Path;

/** What the parts of one native cluster share. */
public record NativeParts(Path state, Site site, Authority authority, Daemons daemons, GoTools tools) {}
