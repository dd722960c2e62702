package dev.holdpoint.cli.emergency;

import dev.holdpoint.core.scan.eval.UnitValue;
import java.util.Map;
import java.util.TreeMap;

/** A file with an S3 backend whose only login is a profile. As an override, it replaces the whole block with its profile, role or keys. */
final class BackendFile {
    static final String OVERRIDE = "holdpoint_backend_override.tf";
    static final String ENDPOINTS = "endpoints.";

    private BackendFile() {}

    static String of(Map<String, String> config, String profile) {
        Map<String, String> all = new TreeMap<>(config);
        all.put("profile", profile);
        StringBuilder arguments = new StringBuilder();
        StringBuilder endpoints = new StringBuilder();
        all.forEach((name, value) -> (name.startsWith(ENDPOINTS) ? endpoints : arguments)
                .append("    " + name.replace(ENDPOINTS, "") + " = "
                        + UnitValue.of(value).hcl() + "\n"));
        return "terraform {\n  backend \"s3\" {\n" + arguments
                + (endpoints.isEmpty() ? "" : "    endpoints = {\n" + endpoints + "    }\n") + "  }\n}\n";
    }
}
