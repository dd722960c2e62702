package dev.holdpoint.core.scan;

/**
 * How a stack's configuration is loaded.
 *
 * @param root folder of the root module; empty for the repository's root
 * @param openTofu whether OpenTofu reads it, which has endings of its own
 * @param json reads the JSON form; core has no JSON reader
 * @param modules from outside the tree that the stack lists
 * @param variables that the stack sets
 * @param capabilities as the stack sets them
 */
public record Loading(
        String root,
        boolean openTofu,
        SensitiveLiterals.JsonForm json,
        SharedModules modules,
        VariableSources variables,
        CapabilitySettings capabilities) {

    /** For a stack without capabilities. */
    public Loading(
            String root,
            boolean openTofu,
            SensitiveLiterals.JsonForm json,
            SharedModules modules,
            VariableSources variables) {
        this(root, openTofu, json, modules, variables, CapabilitySettings.OFF);
    }

    /** For a stack that sets no variables. */
    public Loading(String root, boolean openTofu, SensitiveLiterals.JsonForm json, SharedModules modules) {
        this(root, openTofu, json, modules, VariableSources.NONE);
    }
}
