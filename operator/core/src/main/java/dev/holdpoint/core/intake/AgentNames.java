package dev.holdpoint.core.intake;

/** The Kubernetes user names of agents. */
public final class AgentNames {
    /** An agent's user name is this, followed by the name of its service account. */
    public static final String ACCOUNT = "system:serviceaccount:holdpoint-agents:";

    /** Begins the user name of a cluster login that acts as an agent. Admission policy A1 confines it like the agent. */
    public static final String LOGIN = "holdpoint-agent:";

    private static final String SUFFIX = "-agent";
    private static final int LONGEST = 63;

    private AgentNames() {}

    /** Whether an agent's service account can have this name. */
    public static boolean isValid(String name) {
        return name.length() <= LONGEST && name.matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?") && !name.equals("default");
    }

    /** The usual name of a person's own agent. */
    public static String ownedBy(String person) {
        return person.substring(0, Math.min(person.length(), LONGEST - SUFFIX.length()))
                        .replace('.', '-')
                + SUFFIX;
    }
}
