package dev.holdpoint.reconcile;

import dev.holdpoint.testing.GitShop;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A real engine's plan file for a stack without a state, with the configuration that a branch of the shop has. */
public final class ShopPlanFile {
    private static final String ROOT = "tfconfig/m-/";
    private static final String MODULES = "tfconfig/modules.json";

    private ShopPlanFile() {}

    /**
     * What a plan run on this branch hands over.
     *
     * @param plan name of a plan below {@code engine}
     */
    public static byte[] of(GitShop git, String branch, String plan) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (var engine = ShopPlanFile.class.getResourceAsStream("/engine/" + plan + ".tfplan");
                ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(engine.readAllBytes()));
                ZipOutputStream out = new ZipOutputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (entry.getName().equals(MODULES)) {
                    add(out, MODULES, modules(git, in.readAllBytes()));
                } else if (!entry.getName().equals(ROOT + "main.tf")) {
                    add(out, entry.getName(), in.readAllBytes());
                }
            }
            for (String path :
                    git.atServer("ls-tree", "--name-only", branch, "shop/").split("\n")) {
                if (path.endsWith(".tf")) {
                    String text = git.atServer("show", branch + ":" + path) + "\n";
                    add(out, ROOT + path.substring("shop/".length()), text.getBytes(StandardCharsets.UTF_8));
                }
            }
            if (sharesNet(git)) {
                String text = git.atServer("show", "modules/net:main.tf") + "\n";
                add(out, "tfconfig/m-net/main.tf", text.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    /** As OpenTofu 1.11.14 lists a module that {@code init} found in {@code modules.json}. */
    private static byte[] modules(GitShop git, byte[] own) {
        String list = new String(own, StandardCharsets.UTF_8);
        return sharesNet(git)
                ? list.replaceFirst(
                                "\\s*]\\s*$",
                                ", {\"Key\": \"net\", \"Source\": \"" + SharedModuleTest.SOURCE
                                        + "\", \"Dir\": \".holdpoint/modules/net\"}]")
                        .getBytes(StandardCharsets.UTF_8)
                : own;
    }

    private static boolean sharesNet(GitShop git) {
        return !git.atServer("for-each-ref", "refs/heads/modules/net").isEmpty();
    }

    private static void add(ZipOutputStream out, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        out.putNextEntry(entry);
        out.write(content);
    }
}
