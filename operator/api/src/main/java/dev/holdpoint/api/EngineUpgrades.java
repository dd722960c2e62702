package dev.holdpoint.api;

/** Whether the configuration may select a newer engine release than the signed one. */
public enum EngineUpgrades {
    Deny,
    Allow
}
