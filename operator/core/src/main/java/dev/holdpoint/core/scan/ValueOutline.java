package dev.holdpoint.core.scan;

import dev.holdpoint.core.text.Frozen;
import java.util.List;
import java.util.Map;

/**
 * How the configuration puts a value together from constants and attributes of resources. An attribute is only ever copied or
 * interpolated: the result of any other computation on it is {@link Special#UNKNOWN}.
 */
public sealed interface ValueOutline {
    enum Special implements ValueOutline {
        NULL,
        UNKNOWN
    }

    /** A string, or a number or boolean as a template prints it. */
    record Literal(String text) implements ValueOutline {}

    /** A template. */
    record Joined(List<ValueOutline> parts) implements ValueOutline {
        public Joined {
            parts = List.copyOf(parts);
        }
    }

    /** A list, or the nested blocks of one type. */
    record Items(List<ValueOutline> items) implements ValueOutline {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** An object or a block. */
    record Members(Map<String, ValueOutline> members) implements ValueOutline {
        public Members {
            members = Frozen.map(members);
        }
    }

    /** The result of {@code jsonencode}. */
    record Encoded(ValueOutline value) implements ValueOutline {}

    /** A text in which {@code replace} substitutes a placeholder. */
    record Replaced(ValueOutline text, String placeholder) implements ValueOutline {}

    /**
     * An attribute of a resource or data source.
     *
     * @param module the start of addresses there, without instance keys
     * @param key in brackets; empty if there is none, and {@link #OWN_KEY} for that of the block with the expression
     */
    record Reference(String module, String resource, String key, String attribute) implements ValueOutline {
        public static final String OWN_KEY = "[*]";
    }

    /** The text of a data source that renders a policy, with that data source's arguments and blocks. */
    record Document(Reference source, ValueOutline body) implements ValueOutline {}
}
