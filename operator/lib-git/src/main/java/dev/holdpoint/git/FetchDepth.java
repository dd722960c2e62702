package dev.holdpoint.git;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.Transport;

/** How much of each ref's history one fetch brings. */
interface FetchDepth {

    FetchConnection open(Transport transport, RefScope scope) throws IOException;

    /** Whether refs that are already here are fetched again, for more of their history. */
    boolean deepens();

    /**
     * @param listed the object ids of all refs at the remote, by name
     * @param missing the refs to fetch; may be empty
     */
    void fetch(FetchConnection connection, Map<String, String> listed, Collection<Ref> missing) throws IOException;

    /** All commits that are not in the history of a commit in the store. */
    record Full() implements FetchDepth {

        @Override
        public FetchConnection open(Transport transport, RefScope scope) throws IOException {
            return transport.openFetch(scope.specs());
        }

        @Override
        public boolean deepens() {
            return false;
        }

        @Override
        public void fetch(FetchConnection connection, Map<String, String> listed, Collection<Ref> missing)
                throws IOException {
            if (!missing.isEmpty()) {
                connection.fetch(NullProgressMonitor.INSTANCE, missing, Set.of(), null);
            }
        }
    }
}
