package dev.holdpoint.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Reads the addresses of both engines: names joined by dots, instance keys in brackets, as in
 * {@code module.a["x"].aws_subnet.b[0]}.
 */
public final class Address {
    /** The type whose template's resources have addresses below its own, as in {@code aws_cloudformation_stack.a.aws_sqs_queue.Jobs}. */
    public static final String TEMPLATE_STACK = "aws_cloudformation_stack";

    private static final String MODULE = "module.";

    private Address() {}

    /** Without instance keys: as it stands in the configuration. */
    public static String configured(String address) {
        return walk(address, key -> "");
    }

    /** Without the thing's own instance key: one address for all instances in this instance of its module. */
    public static String block(String address) {
        int i = 0;
        while (i < address.length()) {
            if (address.charAt(i) == '[') {
                int end = keyEnd(address, i + 1);
                if (end >= address.length() - 1) {
                    return address.substring(0, i);
                }
                i = end;
            }
            i++;
        }
        return address;
    }

    /** Every string key replaced, with its quotes and brackets; numbers stay. */
    public static String withKeys(String address, UnaryOperator<String> replace) {
        return walk(
                address,
                key -> key.startsWith("\"")
                        ? "[\"" + replace.apply(key.substring(1, Math.max(1, key.length() - 1))) + "\"]"
                        : "[" + key + "]");
    }

    /** The string keys, without quotes. */
    public static Set<String> keys(String address) {
        Set<String> keys = new TreeSet<>();
        walk(address, key -> {
            if (key.startsWith("\"")) {
                keys.add(key.substring(1, Math.max(1, key.length() - 1)));
            }
            return "";
        });
        return keys;
    }

    /** The module that it is in, without instance keys; empty for the root. */
    public static String module(String address) {
        String plain = configured(address);
        int end = modulesEnd(plain);
        return end < 0 ? plain : plain.substring(0, Math.max(0, end - 1));
    }

    /** The parts between the dots, each with its instance key: {@code module}, {@code a["x.y"]}, {@code aws_vpc}, {@code b[0]}. */
    public static List<String> steps(String address) {
        List<String> steps = new ArrayList<>();
        int start = 0;
        int i = 0;
        while (i < address.length()) {
            if (address.charAt(i) == '.') {
                steps.add(address.substring(start, i));
                start = i + 1;
            }
            i = address.charAt(i) == '[' ? keyEnd(address, i + 1) : i + 1;
        }
        steps.add(address.substring(start));
        return steps;
    }

    /** The steps of a managed resource's module, with their instance keys. */
    public static List<String> moduleInstance(String address) {
        List<String> steps = steps(address);
        return steps.subList(0, Math.max(0, steps.size() - 2));
    }

    /** The type of the managed thing at an address; empty where the address has none. */
    public static String type(String address) {
        return ownType(stack(address)
                .map(stack -> address.substring(stack.length() + 1))
                .orElse(address));
    }

    /** The address of the CloudFormation stack whose template has this resource; empty for any other resource. */
    public static Optional<String> stack(String address) {
        if (!address.contains(TEMPLATE_STACK) || !ownType(address).equals(TEMPLATE_STACK)) {
            return Optional.empty();
        }
        List<String> steps = steps(address);
        String stack = String.join(".", steps.subList(0, Math.max(0, steps.size() - 2)));
        return Optional.of(stack).filter(it -> ownType(it).equals(TEMPLATE_STACK));
    }

    private static String ownType(String address) {
        String plain = configured(address);
        int start = modulesEnd(plain);
        int dot = start < 0 ? -1 : plain.indexOf('.', start);
        return dot < 0 ? "" : plain.substring(start, dot);
    }

    /** Index of what follows the module calls; -1 where the address is that of a module. */
    private static int modulesEnd(String plain) {
        int i = 0;
        while (plain.startsWith(MODULE, i)) {
            int dot = plain.indexOf('.', i + MODULE.length());
            if (dot < 0) {
                return -1;
            }
            i = dot + 1;
        }
        return i;
    }

    private static String walk(String address, UnaryOperator<String> replace) {
        int open = address.indexOf('[');
        if (open < 0) {
            return address;
        }
        StringBuilder out = new StringBuilder();
        int i = 0;
        while (open >= 0) {
            int end = keyEnd(address, open + 1);
            out.append(address, i, open).append(replace.apply(address.substring(open + 1, end)));
            i = Math.min(address.length(), end + 1);
            open = address.indexOf('[', i);
        }
        return out.append(address, i, address.length()).toString();
    }

    /** Index of the bracket that closes the key, or the length where none does. */
    private static int keyEnd(String address, int from) {
        boolean quoted = false;
        for (int i = from; i < address.length(); i++) {
            char c = address.charAt(i);
            if (quoted && c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ']' && !quoted) {
                return i;
            }
        }
        return address.length();
    }
}
