package dev.holdpoint.api;

/** The software that hosts a repository. */
public enum ForgeType {
    Gitea,
    Forgejo,
    GitHub,
    GitLab
}
