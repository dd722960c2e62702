package dev.holdpoint.review.derive;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.ProviderCache;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A provider cache in memory in which every provider has the same versions, and a stack that downloads two providers. */
public final class PublishedProviders implements ProviderCache {
    public static final String AWS = "registry.opentofu.org/hashicorp/aws";
    public static final String LOCK = "live/.terraform.lock.hcl";

    private static final List<String> VERSIONS = List.of("5.9.0", "5.100.0", "6.1.0", "6.2.0", "7.0.0");

    public final Map<String, List<String>> used = new HashMap<>();
    public Optional<RuntimeException> failure = Optional.empty();

    @Override
    public List<String> versions(ProviderDownloads from, String address) {
        return VERSIONS;
    }

    @Override
    public Optional<Hashes> fetch(ProviderDownloads from, String address, String version) {
        if (failure.isPresent()) {
            throw failure.get();
        }
        return VERSIONS.contains(version) ? Optional.of(hashes(address, version)) : Optional.empty();
    }

    @Override
    public Optional<Hashes> fetchPinned(ProviderDownloads from, String address, String version) {
        return fetch(from, address, version);
    }

    @Override
    public void used(String stack, List<String> h1s) {
        used.put(stack, h1s);
    }

    public static Hashes hashes(String address, String version) {
        Sha256 digest = Sha256.of((address + version).getBytes(StandardCharsets.UTF_8));
        return new Hashes("h1:" + Base64.getEncoder().encodeToString(digest.bytes()), "zh:" + digest.hex());
    }

    /** In the folder {@code live}; allows hashicorp/aws below 7 and any hashicorp/random. */
    public static StackSpec stack() {
        StackSpec stack = new StackSpec();
        stack.path = "live";
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.OpenTofu;
        stack.providerDownloads = new ProviderDownloads();
        stack.providers = new ArrayList<>(List.of(new ProviderSpec(), new ProviderSpec()));
        stack.providers.get(0).source = "hashicorp/aws";
        stack.providers.get(0).version = "< 7";
        stack.providers.get(1).source = "hashicorp/random";
        return stack;
    }

    /** A lock file as the engines write it. */
    public static String lockFile(String address, String version, String... hashes) {
        StringBuilder text = new StringBuilder("# This file is maintained automatically by \"tofu init\".\n\n");
        text.append("provider \"%s\" {\n  version     = \"%s\"\n".formatted(address, version));
        text.append("  constraints = \">= 5.0.0\"\n  hashes = [\n");
        for (String hash : hashes) {
            text.append("    \"").append(hash).append("\",\n");
        }
        return text.append("  ]\n}\n").toString();
    }

    public static Tree tree(Map<String, String> files) {
        return treeOf(files.entrySet().stream()
                .map(file -> file(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8)))
                .toList());
    }

    static TreeEntry file(String path, byte[] content) {
        return new TreeEntry(path, TreeEntry.REGULAR, content);
    }

    static Tree treeOf(List<TreeEntry> files) {
        return ((Tree.Reading.Sound) Tree.read(files)).tree();
    }
}
