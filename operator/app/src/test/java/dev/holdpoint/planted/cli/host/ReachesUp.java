package dev.holdpoint.planted.cli.host;

import dev.holdpoint.planted.cli.folder.OwnEditor;

/** Planted: the lowest package of the CLI knows a higher one. */
public record ReachesUp(OwnEditor editor) {}
