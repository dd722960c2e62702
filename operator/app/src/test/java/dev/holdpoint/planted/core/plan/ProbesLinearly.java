package dev.holdpoint.planted.core.plan;

import java.util.List;
import java.util.Set;

final class ProbesLinearly {
    Set<String> held(List<String> addresses) {
        return Set.copyOf(addresses);
    }
}
