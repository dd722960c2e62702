package dev.holdpoint.planted.forge.gitea;

/** Planted: one forge knows another one. */
public final class KnowsGitHub {
    public dev.holdpoint.planted.forge.github.OtherForge other;
}
