package dev.holdpoint.core.plan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The {@code .terraform.lock.hcl} of a root module as it is in Git. A change may have written it. */
public sealed interface CommittedLock {
    /** The file's name. */
    String NAME = ".terraform.lock.hcl";

    /** A lock file with a hundred providers has a tenth of this. */
    int MAX_BYTES = 2 << 20;

    /** @param entries empty when there is no file */
    record Read(List<Entry> entries) implements CommittedLock {}

    /** @param line from 1; 0 for the whole file */
    record Invalid(int line, String why) implements CommittedLock {}

    /**
     * One {@code provider} block.
     *
     * @param address in lower case, with its host
     * @param hashes {@code h1:} and {@code zh:} hashes of any platform
     */
    record Entry(String address, String version, List<String> hashes, int line) {}

    /** The file's path from the root of the repository. */
    static String path(String root) {
        return root.isEmpty() ? NAME : root + "/" + NAME;
    }

    /** @param root folder of the root module; empty for the root of the repository */
    static CommittedLock of(Tree tree, String root) {
        byte[] file = tree.files().get(new RepoPath(path(root)));
        if (file == null) {
            return new Read(List.of());
        }
        if (file.length > MAX_BYTES) {
            return new Invalid(0, "it is larger than " + MAX_BYTES + " bytes");
        }
        return switch (HclReader.read(text(file))) {
            case HclReading.Bad(var at, var why) -> new Invalid(at.line(), why);
            case HclReading.Read(var body) -> entries(body);
        };
    }

    /** The engine never reads this file, so it may have any encoding that Windows tools write. */
    private static String text(byte[] file) {
        boolean utf16 = file.length > 1 && (file[0] & 0xfe) == 0xfe && (file[1] & 0xfe) == 0xfe;
        String text = new String(file, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static CommittedLock entries(Body body) {
        List<Entry> entries = new ArrayList<>();
        Set<String> addresses = new HashSet<>();
        for (Block block : body.blocks("provider")) {
            String address = block.label(0).toLowerCase(Locale.ROOT);
            if (!ProviderLock.Entry.isAddress(address)) {
                return new Invalid(block.line(), "a provider must be named HOST/NAMESPACE/TYPE");
            }
            Optional<String> version =
                    block.body().attribute("version").map(Attribute::value).flatMap(Expr::literal);
            if (version.filter(VersionRange::isExact).isEmpty()) {
                return new Invalid(block.line(), address + " needs one exact version, such as \"5.100.0\"");
            }
            if (!addresses.add(address)) {
                return new Invalid(block.line(), address + " is listed twice");
            }
            List<String> hashes = block.body().attribute("hashes").stream()
                    .flatMap(list -> list.value().children().stream())
                    .flatMap(hash -> hash.literal().stream())
                    .toList();
            entries.add(new Entry(address, version.get(), hashes, block.line()));
        }
        return new Read(List.copyOf(entries));
    }
}
